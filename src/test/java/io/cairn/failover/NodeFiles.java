package io.cairn.failover;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that Cairn's scripts keep on a node, by relative path. Equal sets are one object. */
final class NodeFiles {
  static final String MARK = "var/lib/cairn/holder/r0";
  static final String OLD_MARK = "var/lib/cairn/drbd/r0.old-mark";
  static final String MEMBER = "run/cairn/pacemaker/member";
  static final String WITNESS = "run/cairn/pacemaker/witness";
  private static final Pattern ALONE = Pattern.compile("(?<=alone 0000000)\\d");

  final int id;
  final Map<String, String> texts;

  /** The generation in the mark that lets the node start alone; 0 without one. */
  final int markedUuid;

  private final Map<Map<String, String>, NodeFiles> all;
  private final Map<Object, NodeFiles> derived = new HashMap<>();

  private NodeFiles(Map<String, String> texts, Map<Map<String, String>, NodeFiles> all) {
    this.id = all.size();
    this.texts = texts;
    this.all = all;
    Matcher alone = ALONE.matcher(texts.getOrDefault(MARK, ""));
    this.markedUuid = alone.find() ? Integer.parseInt(alone.group()) : 0;
  }

  static NodeFiles none() {
    return new NodeFiles(Map.of(), new HashMap<>()).of(Map.of());
  }

  NodeFiles of(Map<String, String> other) {
    return all.computeIfAbsent(Map.copyOf(other), copy -> new NodeFiles(copy, all));
  }

  boolean has(String path) {
    return texts.containsKey(path);
  }

  NodeFiles afterBoot() {
    return derive("boot", files -> files.keySet().removeIf(path -> path.startsWith("run/")));
  }

  /** {@link ScriptSandbox} shows the scripts the record of a closed connection instead. */
  NodeFiles withoutWitness() {
    return derive("witness", files -> files.remove(WITNESS));
  }

  /** The attribute cairn-failback-r0, as the node agent has published it. */
  String failback() {
    return texts.getOrDefault("run/cairn/pacemaker/attribute-cairn-failback-r0", "").strip();
  }

  boolean hasConnectedProof() {
    return "connected\n".equals(texts.get("run/cairn/pacemaker/current-r0"));
  }

  /** The clock has two values: what scripts write is "now", until the resource comes up again. */
  NodeFiles aged() {
    return derive("aged", files -> files.replaceAll((_, text) -> text.replace("now", "earlier")));
  }

  /** Without the copy of a mark that is gone or rewritten: no later mark can equal it. */
  NodeFiles normalized(int uuid) {
    return derive(
        uuid,
        files -> {
          if (!Objects.equals(files.get(MARK), files.get(OLD_MARK))) {
            files.remove(OLD_MARK);
          }
          files.replaceAll((_, text) -> ALONE.matcher(text).replaceAll(Integer.toString(uuid)));
        });
  }

  /** The result of a change on a full root file system, where every written file is empty. */
  NodeFiles truncatedSince(NodeFiles before) {
    return derive(
        before,
        files ->
            files.replaceAll(
                (path, text) ->
                    path.startsWith("run/") || text.equals(before.texts.get(path)) ? text : ""));
  }

  /** The files whose paths match. */
  NodeFiles only(Pattern paths) {
    return derive(paths, files -> files.keySet().removeIf(paths.asPredicate().negate()));
  }

  /** With one subset replaced by another. */
  NodeFiles replacing(NodeFiles before, NodeFiles after) {
    return derive(
        List.of(before, after),
        files -> {
          files.keySet().removeAll(before.texts.keySet());
          files.putAll(after.texts);
        });
  }

  private NodeFiles derive(Object key, Consumer<Map<String, String>> change) {
    return derived.computeIfAbsent(
        key,
        _ -> {
          Map<String, String> files = new HashMap<>(texts);
          change.accept(files);
          return of(files);
        });
  }
}
