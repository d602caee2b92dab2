package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.DrbdShell;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Locks;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps that migrate a running KVM guest to the other node of its DRBD resource. The protocol
 * is in migrate.sh. The nodes need no login to each other: libvirt connects through a TLS tunnel
 * whose key exists only for this migration.
 *
 * @param address the replication address of the target
 */
public record LiveMigration(
    VirtualMachine vm,
    Drbd resource,
    NodeName from,
    NodeName to,
    IpAddress address,
    Context context) {
  /** The tunnel's TCP port. libvirt's own TLS port, 16514, may be in use. */
  public static final int PORT = 16_516;

  /** The steps, each to run after the one before. */
  public List<Step> steps() {
    return Stream.of(
            List.of(prepareTarget(), prepareSource(), copyKey()),
            vm.volumes().isDedicated() ? List.of(recordTables(), copyTables()) : List.<Step>of(),
            List.of(receive(), send(), takeOver()))
        .flatMap(List::stream)
        .toList();
  }

  /** Ends an unfinished migration on that node, and waits until its side has cleaned up. */
  public Step cancel(NodeName node) {
    return step("cancel-migration", node)
        .says("End the migration", "it has not completed")
        .runs(stopUnit(), reportUnresolved(), Command.exec("rm", "-rf", "--", directory()))
        .check(forbidsTwoPrimaries())
        .build();
  }

  /** The node on which the VM runs according to that survey, whether or not it has booted. */
  public Optional<NodeName> runningOn(Context now) {
    return Stream.of(from, to)
        .filter(
            node -> now.facts(node).filter(facts -> VmFacts.of(vm, facts).isRunning()).isPresent())
        .findFirst();
  }

  private Step prepareTarget() {
    return preparing(to, "Make a TLS key for the migration")
        .guard(new VmLifecycle(vm, to, context).isStopped())
        .runs(
            Command.script(
                """
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 1 \\
                  -subj /CN=cairn-migration -keyout - > %s 2> /dev/null"""
                    .formatted(key())))
        .build();
  }

  private Step prepareSource() {
    return preparing(from, "Prepare the migration")
        .guard(new VmLifecycle(vm, from, context).isRunning())
        .build();
  }

  private Step.Builder preparing(NodeName node, String intent) {
    return step("prepare-migration", node)
        .says(intent, "the VM moves while it runs")
        .guard(
            Guard.that(
                "no earlier migration is still ending",
                "! systemctl list-units --plain --no-legend 'cairn-migration-*' | grep ."))
        .runs(Command.exec("rm", "-rf", "--", directory()))
        .runs(Command.exec("install", "--directory", "--mode=0700", "--", directory()))
        .runs(Command.put(script()));
  }

  private Step copyKey() {
    return step("copy-key", from)
        .says("Copy the TLS key from " + to, "each node must know the other")
        .carries(to, Command.exec("cat", "--", key()), Command.script("cat > " + key()))
        .build();
  }

  private Step recordTables() {
    return step("record-tables", from)
        .says("Record the device-mapper tables of the volumes", "the target maps them without LVM")
        .runs(Command.exec("/bin/sh", script().path(), "tables"))
        .build();
  }

  private Step copyTables() {
    String tables = directory() + "/tables";
    return step("copy-tables", to)
        .says("Copy the tables from " + from, "this node is the target")
        .carries(from, Command.exec("cat", "--", tables), Command.script("cat > " + tables))
        .build();
  }

  private Step receive() {
    return step("receive", to)
        .says("Wait for the VM on TCP port " + PORT, "this node is the target")
        .runs(transientUnit("receive"))
        .build();
  }

  private Step send() {
    return step("migrate", from)
        .says(
            "Migrate the VM to %s, with both nodes primary meanwhile".formatted(to),
            "the VM pauses only while the nodes change roles")
        .effect(Effect.DISRUPTIVE)
        .guard(Guard.isPrimary(resource.name()))
        .runs(Command.script("begun=@$(date +%s)"), transientUnit("send"))
        .runs(
            Command.script(
                Script.resource(LiveMigration.class, "follow-migration.sh")
                    .withoutFinalNewline()
                    .with("unit", unit())
                    .with("name", vm.name())
                    .with("resumed", directory() + "/resumed")
                    .text()))
        .runs(stopUnit())
        .check(new VmLifecycle(vm, from, context).isStopped())
        .check(forbidsTwoPrimaries())
        .build();
  }

  private Step takeOver() {
    return step("take-over", to)
        .says("Start the systemd units of the VM", "the VM runs here now")
        .runs(stopUnit())
        .runs(new VmLifecycle(vm, to, context).isRunning().test())
        .runs(Command.exec("systemctl", "start", "--", Units.target(resource.name()), vmUnit()))
        .runs(
            VmProbes.ready(vm).map(test -> Command.script(ReadinessProbe.await(vm, test))).stream()
                .toList())
        .check(forbidsTwoPrimaries())
        .build();
  }

  private Step.Builder step(String verb, NodeName node) {
    return Step.layer(vm.name(), verb, node).mark(PlanSymbol.CHANGE);
  }

  /** Ordered after libvirt and DRBD, so that a shutdown of the node ends the migration first. */
  private Command transientUnit(String verb) {
    return Command.exec(
        "systemd-run",
        "--quiet",
        "--collect",
        "--unit=" + unit(),
        "--property=After=libvirtd.service cairn-drbd-%s.service".formatted(resource.name()),
        // socat does not act on SIGTERM while it is blocked in a write to a cut link
        "--property=KillSignal=SIGKILL",
        "--property=TimeoutStopSec=10min",
        "--property=ExecStopPost=/bin/sh %s end-%s".formatted(script().path(), verb),
        "/bin/sh",
        script().path(),
        verb);
  }

  /** Returns when the unit's ExecStopPost= has ended; fails for a unit that is already gone. */
  private Command stopUnit() {
    return Command.script("systemctl stop -- %s 2> /dev/null || true".formatted(unit()));
  }

  /** Fails with the instructions that migrate.sh has left, if it could not demote the target. */
  private Command reportUnresolved() {
    return Command.script(
        "! cat -- %s/unresolved >&2 2> /dev/null || exit 1".formatted(directory()));
  }

  private Guard forbidsTwoPrimaries() {
    return Guard.that(
        resource.name() + " allows only one primary",
        "! drbdsetup show %s | grep allow-two-primaries".formatted(resource.name()));
  }

  ManagedFile script() {
    String host = address.isIpv4() ? address.toString() : "[" + address + "]";
    Cluster cluster = context.cluster();
    Optional<Layer> boot =
        Optional.of(cluster.lowerLayers(vm).getFirst()).filter(_ -> vm.volumes().isDedicated());
    Optional<Layer> group = boot.map(volume -> cluster.lowerLayers(volume).getFirst());
    return ManagedFile.whole(
        directory() + "/migrate.sh",
        Script.resource(LiveMigration.class, "migrate.sh")
            .with("name", vm.name())
            .with("resource", resource.name())
            .with("directory", directory())
            .with("port", PORT)
            .with("marker", Units.holderMark(resource.name()))
            .with("unit", vmUnit())
            .with("group", group.map(layer -> layer.name().text()).orElse(""))
            .with("groupUnit", group.flatMap(layer -> Units.active(layer, cluster)).orElse(""))
            .with("boot", boot.map(volume -> mapping(group.orElseThrow(), volume)).orElse(""))
            .with("bootTarget", boot.map(_ -> DomainXml.target(vm.hardware().bus(), 0)).orElse(""))
            .with("lock", Locks.NODE)
            .withShell("masked", DrbdShell.MASKED)
            .withShell("writeMarker", DrbdShell.writeMarker(Units.holderMark(resource.name()), ""))
            .withShell("address", host)
            .withShell("listen", "pf=ip%d,bind=%s".formatted(address.isIpv4() ? 4 : 6, host))
            .text());
  }

  private static String mapping(Layer group, Layer volume) {
    return DeviceNames.mapped(group.name(), volume.name()).text().replaceFirst(".*/", "");
  }

  /** Named after the resource, because fence-peer.sh looks there. */
  private String directory() {
    return "/run/cairn/migration/" + resource.name();
  }

  private String key() {
    return directory() + "/key.pem";
  }

  private String unit() {
    return "cairn-migration-" + vm.name() + ".service";
  }

  private String vmUnit() {
    return VmUnit.name(vm, context.cluster());
  }
}
