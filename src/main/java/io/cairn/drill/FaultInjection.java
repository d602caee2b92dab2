package io.cairn.drill;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Application;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scripts that cause the failure of a drill. Each undoes the failure on its own, even if Cairn
 * dies.
 */
record FaultInjection(Drill drill) {
  /** Delays the fault briefly, so that the step's reply still arrives. */
  private static final String SOON = "sleep 1; ";

  List<Step> steps() {
    NodeName node = drill.node();
    return switch (drill.failure()) {
      case POWER -> here("Cut the power of " + node, SOON + powerOff(node));
      case HANG ->
          here(
              "Hang the kernel of " + node,
              SOON + "echo 0 > /proc/sys/kernel/panic; echo c > /proc/sysrq-trigger");
      case LINK -> here("Cut the replication link", cut(drill.replicationAddresses()));
      case LAN -> here("Cut the SSH network between the nodes", cut(drill.lan()));
      case LINKS ->
          here("Cut all links between " + node + " and the others", cut(peers().toList()));
      case ISOLATE ->
          here(
              "Cut " + node + " off from its peer and the witness",
              cut(
                  Stream.concat(peers(), drill.witnessAddress().map(Object::toString).stream())
                      .toList()));
      // (drbdadm-8.4(8), detach --force: also where the disk does not answer)
      case DISK ->
          here(
              "Remove the backing disks on " + node,
              during(
                  each(drill.resources(), it -> "drbdadm detach --force " + it.name()),
                  each(drill.resources(), FaultInjection::attach)));
      case SERVICE ->
          here(
              "Kill the services, containers and VMs on " + node, signal("KILL", drill.services()));
      case FREEZE ->
          here("Send SIGSTOP to the services on " + node, signal("STOP", monitoredUnits()));
      case BMC -> blackout(node, drill.successors());
      case STANDBY -> blackout(drill.successors().getFirst(), List.of(node));
      case SECOND ->
          here(
              "Cut the replication link, and then the power of " + node,
              during(blocked("add", drill.replicationAddresses()), powerOff(node)));
      case REBOOT -> here("Reboot " + node, SOON + "systemctl reboot");
      case COROSYNC ->
          here("Kill Corosync on " + node, SOON + "systemctl kill --signal=KILL corosync.service");
      case ADDRESS ->
          here("Remove the floating IPs on " + node, each(drill.floatingIps(), this::remove));
      case NIC -> here("Take the client NIC of " + node + " down", SOON + nicDown());
      case BROKEN -> broken();
      case FULL -> here("Fill the file systems on " + node, fill());
      case WITNESS ->
          List.of(
              step(
                  drill.cluster().policy().witness().orElseThrow(),
                  "Stop the witness",
                  during("systemctl stop corosync-qnetd", "systemctl start corosync-qnetd")));
    };
  }

  /** Powers the node off, or resets it if there is no BMC to power it on again. */
  private String powerOff(NodeName node) {
    boolean isPoweredOn = drill.isAutomatic() && !drill.fenceAddresses(node).isEmpty();
    return "echo " + (isPoweredOn ? "o" : "b") + " > /proc/sysrq-trigger";
  }

  private List<Step> blackout(NodeName victim, List<NodeName> survivors) {
    List<String> devices = drill.fenceAddresses(victim);
    List<Step> steps = new ArrayList<>();
    for (NodeName survivor : devices.isEmpty() ? List.<NodeName>of() : survivors) {
      // after watchdog fencing, Pacemaker does not retry the BMC
      String powerOn = drill.hasWatchdog() ? "; stonith_admin --unfence " + victim : "";
      steps.add(step(survivor, "Block access to the BMC of " + victim, cut(devices) + powerOn));
    }
    steps.add(step(victim, "Cut the power of " + victim, "sleep 5; " + powerOff(victim)));
    return steps;
  }

  /**
   * Keeps the services from starting, by drop-ins in /run. They are removed once the active node is
   * back and has taken over.
   */
  private List<Step> broken() {
    String script =
        Script.resource(FaultInjection.class, "broken-start.sh")
            .withoutFinalNewline()
            .withShell("listUnits", each(monitoredUnits(), FaultInjection::workers))
            .withShell(
                "resource",
                drill
                    .cluster()
                    .lowestOf(drill.cluster().groupOf(drill.resources().getFirst()).last())
                    .name())
            .withShell("active", drill.node())
            .text();
    return List.of(
        step(drill.successors().getFirst(), "Keep the services from starting", script),
        step(
            drill.node(),
            "Cut the power of " + drill.node(),
            "sleep 15; " + powerOff(drill.node())));
  }

  /** Shell that prints the members of an umbrella unit, or else the unit itself. */
  private static String workers(String unit) {
    return "%s | grep . || echo %s".formatted(MemberUnits.of(Shell.quote(unit)), Shell.quote(unit));
  }

  // taking a link down deletes its routes
  private String nicDown() {
    List<String> nics =
        drill.floatingIps().stream()
            .flatMap(ip -> ip.sites().networkOn(drill.node()).stream())
            .map(name -> drill.cluster().network(name).linkOn(drill.node()).text())
            .distinct()
            .toList();
    return during(
        "ip route save > /run/cairn-drill-routes; "
            + each(nics, nic -> "ip link set dev " + nic + " down"),
        each(nics, nic -> "ip link set dev " + nic + " up")
            + "; sleep 5; ip route restore < /run/cairn-drill-routes; rm /run/cairn-drill-routes");
  }

  private String remove(Vip ip) {
    return "ip address delete "
        + ip.sites().addressOn(drill.node())
        + " dev "
        + ip.sites().deviceOn(drill.node(), drill.cluster());
  }

  // fallocate(1) writes no data: nothing is replicated, and a thin pool does not fill.
  // With noclobber it follows no symbolic link that the directory's owner has put there.
  private String fill() {
    Function<FileSystem, String> file = each -> Shell.quote(each.mount() + "/.cairn-drill-full");
    return during(
        each(
            drill.fileSystems(),
            each ->
                "rm -f %2$s; (set -C; fallocate --length $(($(stat --file-system --format='%%a * %%S' %1$s))) /dev/fd/3 3> %2$s)"
                    .formatted(Shell.quote(each.mount()), file.apply(each))),
        each(drill.fileSystems(), each -> "rm -f " + file.apply(each)));
  }

  private List<String> monitoredUnits() {
    return drill.monitored().stream().map(Application::unit).toList();
  }

  private Stream<String> peers() {
    return Stream.concat(drill.replicationAddresses().stream(), drill.lan().stream());
  }

  private static String signal(String name, List<String> units) {
    return each(
        units.stream().map(Shell::quote).toList(),
        unit ->
            "systemctl kill --signal=%s -- %s $(%s)".formatted(name, unit, MemberUnits.of(unit)));
  }

  private String cut(List<String> addresses) {
    return during(blocked("add", addresses), blocked("del", addresses));
  }

  private String during(String begin, String end) {
    return begin + "; sleep " + drill.failure().lasts().toSeconds() + "; " + end;
  }

  // blackhole routes (ip-route(8)): without replies, every connection fails in both directions
  private static String blocked(String verb, List<String> addresses) {
    return each(addresses, address -> "ip route " + verb + " blackhole " + Shell.quote(address));
  }

  /** Unlike drbdadm, the unit checks that external metadata describes the disk. */
  private static String attach(Drbd resource) {
    return resource.metadata().isPresent()
        ? "systemctl reload-or-restart " + Units.resourceUp(resource.name())
        : "drbdadm attach " + resource.name();
  }

  private static <T> String each(List<T> all, Function<T, String> command) {
    return all.stream().map(command).collect(Collectors.joining("; "));
  }

  private List<Step> here(String intent, String script) {
    return List.of(step(drill.node(), intent, script));
  }

  private Step step(NodeName on, String intent, String script) {
    return Step.node("drill", drill.failure().word(), on)
        .says(intent, "it is a drill")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(Command.exec("systemd-run", "--quiet", "--collect", "sh", "-c", script))
        .build();
  }
}
