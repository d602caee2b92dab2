package io.cairn.app;

import io.cairn.app.session.Session;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.proposal.DirectCable;
import io.cairn.proposal.ReplicationNetwork;
import io.cairn.shell.Printable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the test for a direct cable on the two servers of a session. */
record CableSearch(Session session, DirectCable cable) {
  Optional<ReplicationNetwork> run() {
    List<NodeName> nodes = List.copyOf(session.cluster().nodes().keySet());
    session.say("Looking for a direct cable: unused NICs are up for a minute at most.");
    try (Host first = session.another(nodes.getFirst());
        Host second = session.another(nodes.getLast())) {
      List<String> here = output(first, DirectCable.BEGIN).lines().toList();
      List<String> there = output(second, DirectCable.BEGIN).lines().toList();
      Optional<ReplicationNetwork> found =
          here.isEmpty() || there.isEmpty()
              ? Optional.empty()
              : cable.network(
                  output(first, DirectCable.ping(here)), output(second, DirectCable.ping(there)));
      List.of(first, second).forEach(host -> output(host, DirectCable.END));
      session.say(
          found.map(network -> "Found one, and chose " + network + ".").orElse("Found none."));
      return found;
    }
  }

  /** A failure only costs the proposal its cable. */
  private String output(Host host, String script) {
    return switch (host.query(script, Duration.ofMinutes(1), _ -> {})) {
      case ScriptOutcome.Ended(var reply) -> reply.ok() ? reply.out() : failed(reply.err());
      case ScriptOutcome.Lost lost -> failed(lost.why());
    };
  }

  private String failed(String why) {
    session.reporter().warn("the test for a direct cable failed: " + Printable.line(why.strip()));
    return "";
  }
}
