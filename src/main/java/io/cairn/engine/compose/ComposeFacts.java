package io.cairn.engine.compose;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.graph.ComposeApp;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that one node reported about one application.
 *
 * @param settings those of the last version that has worked; empty without one, or if not mounted
 * @param files that version's digests and modes, by path
 * @param isUnproven whether the unit runs something other than that version
 * @param unmanaged the containers of its daemon that are not in the project, each with its state
 */
record ComposeFacts(
    String unitState,
    boolean isEnabled,
    ReadyState ready,
    boolean isMounted,
    List<String> settings,
    Map<String, String> files,
    boolean isUnproven,
    List<String> unmanaged) {
  ComposeFacts {
    settings = List.copyOf(settings);
    files = Map.copyOf(files);
    unmanaged = List.copyOf(unmanaged);
  }

  private static String name(ComposeApp layer) {
    return "compose:" + layer.name();
  }

  static Probe probe(ComposeFiles files) {
    ComposeApp layer = files.layer();
    String script =
        Script.of(
                """
                unit @unit@; printf 'unit %s\\nenabled %s\\n' "$active" "$enabled"
                ! mountpoint --quiet -- @mount@ || echo mounted
                [ ! -e @current@ ] || { sed 's/^/setting /' @current@/settings; sed 's/^/file /' @current@/manifest; }
                [ "$active" != active ] || [ @running@ -ef @current@ ] || echo unproven
                [ "$active" != active ] || @unmanaged@ 2> /dev/null | sed 's/^/unmanaged /'
                """)
            .with("unit", layer.unit())
            .withShell("unmanaged", files.call("unmanaged"))
            .with("mount", files.storage().mount())
            .with("current", files.root() + "/current")
            .with("running", "/run/cairn/compose/" + layer.name() + "/version")
            .text();
    return new Probe(
            name(layer), script + ReadyState.probe(files.call("check")), List.of(layer.unit()))
        .withPreview(ReadyState.preview(layer.name().text(), layer.unit()));
  }

  static ComposeFacts of(ComposeApp layer, NodeFacts facts) {
    return parse(facts.reply(name(layer)).map(Reply::out).orElse(""));
  }

  static ComposeFacts parse(String reply) {
    List<String> lines = reply.lines().toList();
    return new ComposeFacts(
        values(lines, "unit ").findFirst().orElse(""),
        lines.contains("enabled enabled"),
        ReadyState.parse(lines),
        lines.contains("mounted"),
        values(lines, "setting ").toList(),
        values(lines, "file ")
            .map(line -> line.split(" ", 3))
            .filter(words -> words.length == 3)
            .collect(
                Collectors.toMap(
                    words -> words[2], words -> words[0] + " " + words[1], (first, _) -> first)),
        lines.contains("unproven"),
        values(lines, "unmanaged ").sorted().toList());
  }

  private static Stream<String> values(List<String> lines, String prefix) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()));
  }

  static List<String> missingPackages(NodeFacts facts) {
    return ComposeFiles.PACKAGES.stream()
        .filter(name -> !facts.system().packages().containsKey(name))
        .toList();
  }

  boolean isUp() {
    return unitState.equals("active");
  }

  boolean hasVersion() {
    return !settings.isEmpty();
  }
}
