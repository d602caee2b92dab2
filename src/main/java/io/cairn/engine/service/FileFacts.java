package io.cairn.engine.service;

import io.cairn.engine.fact.NodeFacts;
import io.cairn.engine.fact.Probe;
import io.cairn.graph.Layer;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.Sha256;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that one node reported about a service's {@code files}.
 *
 * @param files by declared path; a missing file has no entry
 * @param unplaceable by declared path, the reason why the node has no place for the file
 * @param recorded the declared paths that the node's {@link SecretRecord} has as secrets
 * @param owed the reload or restart that an interrupted apply left undone
 */
record FileFacts(
    Map<String, Found> files,
    Map<String, String> unplaceable,
    Set<String> recorded,
    boolean canReload,
    Optional<Activation> owed) {
  /** The shell function that expands the {@code *} of a declared path. */
  static final String RESOLVE = Script.resource(FileFacts.class, "resolve.sh").text();

  private static final String TEXT = "text:";

  /**
   * A file on the node.
   *
   * @param text empty if it is withheld or too large
   * @param isWithheld whether the text may contain a secret
   */
  record Found(
      ServiceFile.Permissions permissions,
      String digest,
      Optional<String> text,
      boolean isWithheld) {}

  /** The way in which a running service takes up its files. */
  enum Activation {
    RELOAD,
    RESTART;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Below /run: after a reboot the service has read its files anyway. */
  static String marker(Layer.Service layer) {
    return "/run/cairn/files/" + layer.unit() + ".owed";
  }

  private static String name(Layer.Service layer) {
    return "service-files:" + layer.name();
  }

  static Probe probe(Layer.Service layer) {
    return new Probe(
        name(layer),
        Script.resource(FileFacts.class, "read-files.sh")
            .withShell("resolve", RESOLVE)
            .with("unit", layer.unit())
            .with("record", SecretRecord.PATH)
            .with("marker", marker(layer))
            .withShell("largest", ServiceFile.LARGEST)
            .withShell(
                "files",
                layer.files().stream()
                    .map(
                        file ->
                            Shell.join(
                                List.of(
                                    "report", file.path(), file.isSecret() ? "secret" : "text")))
                    .collect(Collectors.joining("\n")))
            .text());
  }

  static FileFacts of(Layer.Service layer, NodeFacts facts) {
    Map<String, Found> files = new HashMap<>();
    Map<String, String> unplaceable = new HashMap<>();
    List<String> lines = facts.reply(name(layer)).map(Reply::out).orElse("").lines().toList();
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      if (words[0].equals("file") && words.length == 7) {
        files.put(words[1], found(words));
      } else if (words[0].equals("unplaceable") && words.length > 2) {
        unplaceable.put(words[1], line.split(" ", 3)[2]);
      }
    }
    return new FileFacts(
        files,
        unplaceable,
        layer.files().stream()
            .map(ServiceFile::path)
            .filter(path -> lines.contains("recorded " + path))
            .collect(Collectors.toSet()),
        lines.contains("CanReload=yes"),
        Stream.of(Activation.RESTART, Activation.RELOAD)
            .filter(kind -> lines.contains("owed " + kind.word()))
            .findFirst());
  }

  private static Found found(String[] words) {
    return new Found(
        new ServiceFile.Permissions(words[2], words[3], words[4]),
        words[5],
        Optional.of(words[6])
            .filter(word -> word.startsWith(TEXT))
            .map(word -> word.substring(TEXT.length()))
            .map(
                encoded ->
                    new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.UTF_8)),
        words[6].equals("withheld:"));
  }

  Optional<Found> found(ServiceFile file) {
    return Optional.ofNullable(files.get(file.path()));
  }

  /**
   * Whether the node lacks the declared text or permissions. A file of unknown text is left alone.
   */
  boolean differs(ServiceFile file) {
    return file.text().isPresent()
        && !(hasText(file) && found(file).orElseThrow().permissions().equals(file.permissions()));
  }

  boolean hasText(ServiceFile file) {
    return found(file).isPresent()
        && found(file).map(Found::digest).equals(file.text().map(Sha256::hex));
  }
}
