package io.cairn.engine.address;

import io.cairn.contract.Alerting;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.RouteHook;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.time.Duration;
import java.util.List;

/** The unit that runs a floating IP's {@code route}. Nothing waits for it or depends on it. */
record RouteUnit(Vip layer, NodeName node, Cluster cluster) {
  /** Begins the probe's line, which only a node with the script prints. */
  static final String LINE = "route ";

  String name() {
    return Units.own("route", layer.name());
  }

  private String addressUnit() {
    return AddressUnit.name(layer, cluster);
  }

  private String scriptPath() {
    return "/usr/local/lib/cairn/route-" + layer.name() + ".sh";
  }

  private String directory() {
    return "cairn-route-" + layer.name();
  }

  private String stateFile() {
    return "/run/" + directory() + "/state";
  }

  /** The link by which the address starts this unit. */
  private String link() {
    return Units.path(addressUnit()) + ".wants/" + name();
  }

  /**
   * A part of every floating IP's probe, so that a route is found after the file has dropped it.
   */
  String probe() {
    return """
    if [ -e %1$s ]; then echo "%3$s$(cat %2$s 2> /dev/null || { systemctl --quiet is-active -- %5$s && echo pending; } || echo stopped)"
    elif [ -e %4$s ]; then echo '%3$sdisabled'; fi"""
        .formatted(link(), stateFile(), LINE, scriptPath(), name());
  }

  List<ManagedFile> files(RouteHook route) {
    return List.of(script(route), unit());
  }

  ManagedFile script(RouteHook route) {
    return ManagedFile.whole(
        scriptPath(),
        Script.resource(RouteUnit.class, "route.sh")
            .with("address", layer.sites().addressOn(node).address().shortText())
            .with("node", node)
            .with("host", cluster.node(node).ssh().host())
            .with("run", route.run())
            .with("check", route.check())
            .with("timeout", route.timeout().toSeconds())
            .with("every", route.every().toSeconds())
            .with("state", stateFile())
            .text());
  }

  /**
   * Requisite= stops the unit before the address, and never starts the address (systemd,
   * src/core/unit-dependency-atom.c). With PartOf= it would be one of the {@code MemberUnits},
   * whose failure moves the resource. The state disappears with the runtime directory.
   */
  private ManagedFile unit() {
    return ManagedFile.whole(
        Units.path(name()),
        """
    [Unit]
    Description=Route of %1$s (Cairn)
    Requisite=%2$s
    After=%2$s
    StartLimitIntervalSec=0

    [Service]
    ExecStart=/bin/sh %3$s
    RuntimeDirectory=%4$s
    Restart=always
    RestartSec=60
    TimeoutStopSec=2

    [Install]
    WantedBy=%2$s
    """
            .formatted(layer.name(), addressUnit(), scriptPath(), directory()));
  }

  /** Until the unit is enabled again, a survey shows that a change is unfinished. */
  Command suspend() {
    return Command.script(
        "rm --force -- %s\nsystemctl stop -- %s 2> /dev/null || true".formatted(link(), name()));
  }

  Command restart() {
    return Command.script(
        """
    if systemctl --quiet is-active -- %1$s; then
      systemctl restart -- %2$s
      timeout 30 sh -c 'until [ -e %3$s ]; do sleep 0.2; done'
    fi"""
            .formatted(addressUnit(), name(), stateFile()));
  }

  List<Command> remove() {
    return List.of(
        suspend(), Command.exec("rm", "--force", "--", Units.path(name()), scriptPath()));
  }

  List<Alerting.Alert> alerts() {
    String read =
        "systemctl --quiet is-active -- %s || exit 0; read -r state reason < %s || state=stopped; "
            .formatted(addressUnit(), stateFile());
    String route = "the route of " + layer.name();
    return List.of(
        new Alerting.Alert(
            layer.name(),
            "critical",
            new Alerting.Notice("route-failed", route + " to " + node + " has failed"),
            new Alerting.Notice("route-recovered", route + " no longer fails on " + node),
            read
                + "case $state in routed | unknown) ;; *) echo \"Clients may not reach this node. State: $state${reason:+, $reason}.\" ;; esac",
            Duration.ofMinutes(2)),
        new Alerting.Alert(
            layer.name(),
            "warning",
            new Alerting.Notice("route-unknown", route + " cannot be checked"),
            new Alerting.Notice("route-known", route + " is no longer unknown on " + node),
            read
                + "[ $state != unknown ] || echo \"A failover may not reach the clients: $reason.\"",
            Duration.ofMinutes(10)));
  }
}
