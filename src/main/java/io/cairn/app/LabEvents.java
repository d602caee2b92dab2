package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.drill.SequenceEvent;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Below;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.ClusterConnection;
import io.cairn.provider.lab.BmcFault;
import io.cairn.provider.lab.DiskHealth;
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
    Lab lab, ClusterConnection site, Drbd resource, Path file, Consumer<String> progress) {
  private static final String CLUSTER_UNITS = "pacemaker.service corosync.service";

  /** A repaired disk may take some seconds to appear. A resource that is down stays down. */
  private static final String ATTACH =
      """
  for _ in $(seq 30); do
    case $(drbdadm dstate "$resource") in Diskless/* | Failed/* | Unconfigured) is_paired && drbdadm adjust "$resource" || sleep 2 ;; *) break ;; esac
  done""";

  /**
   * A boot removes the file too (tmpfiles.d(5)), since the node may be off when the repair is due.
   */
  private static final String FILL =
      """
  echo 'r! /cairn-drill-fill' > /etc/tmpfiles.d/cairn-drill.conf
  fallocate --length "$(df --output=avail --block-size=1 / | tail -n 1)" /cairn-drill-fill
  cat /dev/zero >> /cairn-drill-fill
  sync --file-system /""";

  private static final String FREE =
      "rm -f /cairn-drill-fill /etc/tmpfiles.d/cairn-drill.conf; " + PacemakerOperations.SAVE_CIB;

  private String attach(NodeName node) {
    String check =
        ExternalMetadata.of(resource, node, site.cluster())
            .map(it -> it.check().toShell())
            .orElse("true");
    return "resource=%s\nis_paired() { %s; }\n%s".formatted(resource.name(), check, ATTACH);
  }

  void cause(SequenceEvent event) {
    NodeName node = event.node();
    String name = resource.name().text();
    String unit = DrbdPaths.upUnit(resource.name());
    switch (event.kind()) {
      case POWER_OFF -> {
        lab.breakBmc(node, Set.of(BmcFault.BROKEN));
        lab.power(node, Power.OFF);
      }
      case POWER_ON -> {
        lab.switchOn(node);
        lab.breakBmc(node, Set.of());
      }
      case PAUSE -> lab.pause(node);
      case RESUME -> lab.resume(node);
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
      case FAIL_DISK -> {
        disk(node, DiskHealth.FAILING);
        site.tell(node, "drbdadm detach --force " + name, "");
      }
      case REPAIR_DISK -> {
        disk(node, DiskHealth.WORKING);
        site.tell(node, attach(node), "");
      }
      case STOP_DRBD ->
          site.tell(
              node,
              "case $(drbdadm role %s) in Secondary/*) systemctl stop %s ;; esac"
                  .formatted(name, unit),
              "");
      case START_DRBD -> site.tell(node, "systemctl start --no-block " + unit, "");
      case STOP_PACEMAKER -> site.tell(node, "timeout 120 systemctl stop " + CLUSTER_UNITS, "");
      case START_PACEMAKER -> site.tell(node, "systemctl start --no-block " + CLUSTER_UNITS, "");
      case FILL_ROOT -> site.tell(node, FILL, "");
      case FREE_ROOT -> site.tell(node, FREE, "");
      case APPLY -> cairn(event, "apply");
      case REJOIN -> cairn(event, "rejoin", node.text());
      case MOVE -> cairn(event, "move", name, node.text());
      case MAINTAIN -> cairn(event, "maintain", node.text());
      case MAINTAIN_DONE -> cairn(event, "maintain", node.text(), "--done");
      case FAILOVER -> cairn(event, "failover", name, node.text());
    }
  }

  /** Any other backing device is only detached, and so returns with the next boot. */
  private void disk(NodeName node, DiskHealth health) {
    if (site.cluster().below(resource, node) instanceof Below.OnDisk(var path)) {
      // the node may have been fenced
      lab.switchOn(node);
      lab.disk(node, path.text(), health);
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
