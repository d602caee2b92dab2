package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.drill.SequenceEvent;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.operate.ClusterConnection;
import io.cairn.provider.lab.BmcFault;
import io.cairn.provider.lab.Lab;
import io.cairn.provider.lab.Power;
import io.cairn.provider.lab.ethernet.LinkState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The events of a random drill, as actions in the lab. */
record LabEvents(
    Lab lab, ClusterConnection site, Layer.Drbd resource, Path file, Consumer<String> progress) {
  void cause(SequenceEvent event) {
    NodeName node = event.node();
    String name = resource.name().text();
    switch (event.kind()) {
      case POWER_OFF -> {
        lab.breakBmc(node, Set.of(BmcFault.BROKEN));
        lab.power(node, Power.OFF);
      }
      case POWER_ON -> {
        lab.switchOn(node);
        lab.breakBmc(node, Set.of());
      }
      case RESET -> {
        lab.power(node, Power.OFF);
        lab.switchOn(node);
      }
      case REBOOT -> site.tell(node, "systemctl reboot --no-block", "");
      case KILL_COROSYNC -> site.tell(node, "systemctl kill --signal=KILL corosync.service", "");
      case CUT -> lab.link(node, event.other(), new LinkState.Cut());
      case RECONNECT -> lab.link(node, event.other(), new LinkState.Up());
      case CUT_REPLICATION -> blackhole("add", event);
      case RECONNECT_REPLICATION -> blackhole("delete", event);
      case MOVE -> cairn(event, "move", name, node.text());
      case MAINTAIN -> cairn(event, "maintain", node.text());
      case MAINTAIN_DONE -> cairn(event, "maintain", node.text(), "--done");
      case FAILOVER -> cairn(event, "failover", name, node.text());
    }
  }

  /** Changes the blackhole route on both nodes, because a reboot removes it. */
  private void blackhole(String verb, SequenceEvent event) {
    blackhole(verb, event.node(), event.other());
    blackhole(verb, event.other(), event.node());
  }

  private void blackhole(String verb, NodeName on, NodeName to) {
    site.cluster()
        .node(to)
        .address()
        .ifPresent(address -> site.tell(on, "ip route " + verb + " blackhole " + address, ""));
  }

  /** Runs a command. It may be refused, or fail in an outage: only the service's state counts. */
  private void cairn(SequenceEvent event, String... words) {
    List<String> argv = new ArrayList<>(List.of(System.getProperty("cairn.launcher", "cairn")));
    argv.addAll(List.of(words));
    argv.addAll(List.of("--lab", "--yes", "--file", file.toString()));
    try {
      Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
      process.getOutputStream().close();
      Runnable follow =
          () ->
              process
                  .inputReader()
                  .lines()
                  .filter(line -> line.startsWith("cairn: "))
                  .forEach(line -> progress.accept("  " + line));
      if (event.overlap().isPresent() && event.kind() != SequenceEvent.Kind.FAILOVER) {
        Thread.ofPlatform().daemon().start(follow);
      } else {
        follow.run();
      }
    } catch (IOException e) {
      throw new UserException("could not run " + String.join(" ", argv) + ": " + e.getMessage(), e);
    }
  }
}
