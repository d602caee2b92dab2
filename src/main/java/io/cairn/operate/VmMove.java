package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.drbd.command.NodeScript;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.firewall.FirewallEngine;
import io.cairn.engine.machine.LiveMigration;
import io.cairn.engine.machine.MigrationObstacles;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.plan.Plan;
import io.cairn.run.Runner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The choice between a live migration and a restart for a VM that moves, and the migration. */
public sealed interface VmMove {
  /** The VM keeps running. */
  record Live(LiveMigration migration) implements VmMove {
    Plan plan() {
      return migration.steps().stream()
          .map(step -> Plan.of(List.of(step)))
          .reduce(Plan.EMPTY, Plan::then);
    }

    /** Runs the migration. After a failure the nodes decide where the VM runs; this reports it. */
    Move.Outcome run(ClusterConnection site, Plan plan) {
      Runner.Report prepared = site.prepare(plan);
      long begun = System.nanoTime();
      Runner.Report report = prepared.isComplete() ? site.run(plan) : prepared;
      if (report.isComplete()) {
        return new Move.Outcome.Migrated(Duration.ofNanos(System.nanoTime() - begun));
      }
      Runner.Report cancelled =
          site.runThrough(
              Plan.of(
                  List.of(migration.cancel(migration.to()), migration.cancel(migration.from()))));
      return new Move.Outcome.NotMigrated(report, cancelled, migration.runningOn(site.glance()));
    }
  }

  /**
   * The VM is shut down, and started on the target.
   *
   * @param obstacle a clause that follows "because"
   */
  record Restart(VirtualMachine vm, String obstacle) implements VmMove {
    /** A sentence for the operator. */
    public String text() {
      return "%s is shut down for the move, because %s.".formatted(vm.name(), obstacle);
    }
  }

  /** The way in which the first VM over these resources moves; empty without a VM. */
  static Optional<VmMove> of(Context context, List<ResourceRelocation> shifts) {
    return shifts.stream()
        .flatMap(
            shift ->
                context.cluster().movingWith(shift.resource()).stream()
                    .filter(VirtualMachine.class::isInstance)
                    .map(vm -> of((VirtualMachine) vm, shift, context)))
        .findFirst();
  }

  private static VmMove of(VirtualMachine vm, ResourceRelocation shift, Context context) {
    Cluster cluster = context.cluster();
    return MigrationObstacles.declared(vm, shift.resource(), cluster)
        .or(
            () ->
                OmittedLayers.on(shift.from(), context)
                    .over(shift.resource().name().text())
                    .units()
                    .stream()
                    .findFirst()
                    .map(unit -> unit.words() + " moves too, and is not in the cluster file"))
        .or(() -> MigrationObstacles.observed(vm, shift.from(), shift.to(), context))
        .or(() -> unapplied(vm, shift, context).map(it -> it + "; 'cairn apply' corrects that"))
        .<VmMove>map(obstacle -> new Restart(vm, obstacle))
        .orElseGet(
            () ->
                new Live(
                    new LiveMigration(
                        vm,
                        shift.resource(),
                        shift.from(),
                        shift.to(),
                        new ReplicationLink(cluster, shift.resource())
                            .address(shift.to())
                            .orElseThrow(),
                        context)));
  }

  /** The first obstacle that an apply removes. Steps and errors of other layers are none. */
  private static Optional<String> unapplied(
      VirtualMachine vm, ResourceRelocation shift, Context context) {
    return MigrationObstacles.unapplied(vm, shift.from(), shift.to(), context)
        .or(() -> outdatedScript(shift.resource(), shift.from(), context))
        .or(() -> outdatedScript(shift.resource(), shift.to(), context))
        .or(
            () ->
                Optional.of(
                        "the firewall of %s does not allow TCP port %d"
                            .formatted(shift.to(), LiveMigration.PORT))
                    .filter(
                        _ -> FirewallEngine.isPending(LiveMigration.PORT, shift.to(), context)));
  }

  /** These scripts take part in a migration, and in the recovery from an interrupted one. */
  private static Optional<String> outdatedScript(Drbd resource, NodeName node, Context context) {
    NodeFacts facts = context.facts(node).orElseThrow();
    String outdated = " on " + node + " is not of this version of Cairn";
    if (facts.file(DrbdPaths.SCRIPT).found().filter(NodeScript::distrustsOldMark).isEmpty()) {
      return Optional.of(DrbdPaths.SCRIPT + outdated);
    }
    boolean lacksHandler =
        context.cluster().failover(resource) == Failover.AUTOMATIC
            && facts.file(FencePeer.SCRIPT).found().filter(FencePeer::knowsMigrations).isEmpty();
    return lacksHandler ? Optional.of(FencePeer.SCRIPT + outdated) : Optional.empty();
  }
}
