package io.cairn.engine.luks;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The Tang server on a node (tang(8)). It has its own units, because Debian's take port 80. */
record TangServer(NodeName node, Context context) {
  static final int PORT = 7406;
  private static final String PROBE = "luks-tang:server";
  private static final String KEYS = "/var/lib/cairn-tang";
  private static final String SOCKET = "cairn-tang.socket";
  private static final List<ManagedFile> UNITS =
      List.of(
          ManagedFile.whole(
              Units.path(SOCKET),
              """
          [Unit]
          Description=Tang key server (Cairn)

          [Socket]
          ListenStream=%d
          Accept=yes

          [Install]
          WantedBy=sockets.target
          """
                  .formatted(PORT)),
          ManagedFile.whole(
              Units.path("cairn-tang@.service"),
              """
          [Unit]
          Description=Tang request (Cairn)
          CollectMode=inactive-or-failed

          [Service]
          ExecStart=/usr/libexec/tangd %s
          User=_tang
          StandardInput=socket
          StandardOutput=socket
          StandardError=journal
          RuntimeMaxSec=2min
          """
                  .formatted(KEYS)));

  // tangd would generate missing keys too, but does not sync them
  private static final Command GENERATE =
      Command.script(
          """
      if [ ! -d %1$s ]; then
        rm -rf %1$s.new
        install -d -m 0750 -o _tang -g _tang %1$s.new
        /usr/libexec/tangd-keygen %1$s.new
        chown -R _tang:_tang %1$s.new
        sync --file-system %1$s.new
        mv %1$s.new %1$s
      fi
      sync --file-system %1$s"""
              .formatted(KEYS));

  static List<Probe> probes() {
    Probe state =
        new Probe(
            PROBE,
            "unit %1$s; echo \"$enabled $active\"; [ ! -d %2$s ] || ls %2$s"
                .formatted(SOCKET, KEYS),
            List.of(SOCKET));
    return Stream.concat(Stream.of(state), UNITS.stream().map(ManagedFile::probe)).toList();
  }

  String url() {
    String host = context.cluster().node(node).hostForPeers();
    return "http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + PORT;
  }

  private Optional<List<String>> reply() {
    return context
        .facts(node)
        .flatMap(facts -> facts.reply(PROBE))
        .filter(Reply::ok)
        .map(reply -> reply.out().lines().toList());
  }

  /** Whether it is known not to advertise that key. tangd-keygen names a file by its key's ID. */
  boolean lacks(String key) {
    return reply().filter(lines -> !lines.contains(key + ".jwk")).isPresent();
  }

  /** Whether the node answers, and does not serve keys. */
  boolean isDown() {
    return reply()
        .filter(lines -> !lines.contains("enabled active") || lines.size() < 2)
        .isPresent();
  }

  /** The condition that the server answers for that layer. */
  Condition serves(Luks layer) {
    return LayerCondition.PREPARED.of(layer.name(), node);
  }

  Optional<Step> step() {
    return context
        .facts(node)
        .filter(facts -> isDown() || !UNITS.stream().allMatch(unit -> unit.isIn(facts)))
        .map(
            _ ->
                Step.node("tang", "serve", node)
                    .says(
                        "Set up the Tang key server on port " + PORT, "it does not run as declared")
                    .runs(GENERATE)
                    .runs(UNITS.stream().map(Command::put).toList())
                    .runs(
                        UnitCommands.enable(SOCKET),
                        UnitCommands.RELOAD,
                        Command.exec("systemctl", "restart", "--", SOCKET),
                        Command.exec("sync"))
                    .needs(NodeCondition.PACKAGES.on(node), NodeCondition.NETWORK.on(node))
                    .provides(
                        Luks.servedBy(node, context.cluster()).stream()
                            .map(this::serves)
                            .toArray(Condition[]::new))
                    .build());
  }
}
