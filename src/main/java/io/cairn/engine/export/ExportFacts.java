package io.cairn.engine.export;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that one node reported about one server.
 *
 * @param unitState systemd's ActiveState; empty if unknown
 * @param isOurs whether the unit was started with Cairn's configuration, not by its package
 * @param isStale whether the files or secrets have changed since the server loaded them
 * @param secrets the time at which each secret was set, by its key
 * @param foreign the administrator's own exports, as long as Cairn has not set up the server
 * @param sessions the iSCSI sessions, each as the layer and the initiator
 * @param nfsClients the addresses that are connected to the NFS server
 * @param denials the SMB shares that refused a test of write access, each with the reason
 * @param isUntested whether that test failed
 */
record ExportFacts(
    String unitState,
    boolean isEnabled,
    boolean isOurs,
    boolean isStale,
    ReadyState ready,
    Map<String, Long> secrets,
    List<String> foreign,
    List<String> sessions,
    List<String> nfsClients,
    Optional<String> obstacle,
    List<String> denials,
    boolean isUntested) {

  ExportFacts {
    secrets = Map.copyOf(secrets);
    foreign = List.copyOf(foreign);
    sessions = List.copyOf(sessions);
    nfsClients = List.copyOf(nfsClients);
    denials = List.copyOf(denials);
  }

  private static String probeName(ExportServer server) {
    return "export:" + server.name();
  }

  static List<Probe> probes(ExportServer server) {
    String script =
        Script.of(
                """
                unit @unit@; printf 'unit %s\\nenabled %s\\n' "$active" "$enabled"
                for file in @secrets@/*; do
                  [ ! -e "$file" ] || echo "secret ${file##*/} $(head -n 1 "$file")"
                done
                [ -e @script@ ] || { @foreign@
                } | sed 's/^/foreign /'
                @obstacles@ | sed 's/^/obstacle /'
                [ -e @applied@ ] || exit 0
                echo 'ours yes'
                sh @script@ is-loaded || echo 'stale yes'
                sh @script@ sessions
                @ready@
                [ "$active" != active ] || [ -n "$why" ] || sh @script@ denials || echo 'untested yes'
                """)
            .with("unit", server.unit())
            .with("secrets", server.secrets())
            .with("script", server.script())
            .with("applied", server.applied())
            .withShell("obstacles", server.protocol().obstacles())
            .withShell("foreign", server.protocol().foreignExports())
            .withShell("ready", ReadyState.probe(server.protocol().check()))
            .text();
    return Stream.concat(
            new ExportFiles(server).paths().stream().map(Probe::file),
            Stream.of(
                new Probe(probeName(server), script, List.of(server.unit()))
                    .withPreview(ReadyState.preview(server.unit(), server.unit()))))
        .toList();
  }

  static ExportFacts of(ExportServer server, NodeFacts facts) {
    List<String> lines = facts.reply(probeName(server)).map(Reply::out).orElse("").lines().toList();
    return new ExportFacts(
        values(lines, "unit").findFirst().orElse(""),
        lines.contains("enabled enabled"),
        lines.contains("ours yes"),
        lines.contains("stale yes"),
        ReadyState.parse(lines),
        values(lines, "secret")
            .filter(line -> line.matches("\\S+ [0-9]{1,18}"))
            .map(line -> line.split(" "))
            .collect(Collectors.toMap(words -> words[0], words -> Long.parseLong(words[1]))),
        values(lines, "foreign").toList(),
        values(lines, "session").toList(),
        values(lines, "client").toList(),
        values(lines, "obstacle").findFirst(),
        values(lines, "denied").toList(),
        lines.contains("untested yes"));
  }

  private static Stream<String> values(List<String> lines, String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1));
  }

  /** The initiators that are logged in to that target. */
  List<String> initiators(LayerName target) {
    return values(sessions, target.text()).toList();
  }

  /** The reason why a client may be unable to write to that export. */
  Optional<String> denial(LayerName export) {
    return isUntested
        ? Optional.of("write access could not be tested")
        : values(denials, export.text()).findFirst();
  }

  boolean isActive() {
    return unitState.equals("active") || unitState.equals("reloading");
  }

  boolean isServing() {
    return isActive() && isOurs;
  }
}
