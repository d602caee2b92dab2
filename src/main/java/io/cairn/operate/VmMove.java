package io.cairn.operate;

import io.cairn.engine.Context;
import io.cairn.engine.Health;
import io.cairn.engine.LayerState;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.machine.LiveMigration;
import io.cairn.engine.machine.MigrationObstacles;
import io.cairn.engine.step.Step;
import io.cairn.engine.step.Subject;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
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
    Move.Outcome run(ClusterConnection site) {
      Runner.Report prepared = site.prepare(plan());
      long begun = System.nanoTime();
      Runner.Report report = prepared.isComplete() ? site.run(plan()) : prepared;
      if (report.isComplete()) {
        return new Move.Outcome.Migrated(Duration.ofNanos(System.nanoTime() - begun));
      }
      Runner.Report cancelled =
          site.runThrough(
              Plan.of(
                  List.of(migration.cancel(migration.to()), migration.cancel(migration.from()))));
      Layer.Machine vm = migration.vm();
      Context now = site.glance();
      Optional<NodeName> running =
          now.engines().of(vm).states(now).stream()
              .filter(state -> state.layer().equals(vm.name()) && state.health() == Health.OK)
              .filter(LayerState::isInUse)
              .map(LayerState::node)
              .findFirst();
      return new Move.Outcome.NotMigrated(report, cancelled, running);
    }
  }

  /**
   * The VM is shut down, and started on the target.
   *
   * @param obstacle a clause that follows "because"
   */
  record Restart(Layer.Machine vm, String obstacle) implements VmMove {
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
                    .filter(Layer.Machine.class::isInstance)
                    .map(vm -> of((Layer.Machine) vm, shift, context)))
        .findFirst();
  }

  private static VmMove of(Layer.Machine vm, ResourceRelocation shift, Context context) {
    Cluster cluster = context.cluster();
    return MigrationObstacles.declared(vm, shift.resource(), cluster)
        .or(() -> MigrationObstacles.observed(vm, shift.from(), shift.to(), context))
        .or(() -> pendingChange(shift, context))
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

  /**
   * A migration needs the packages, firewall rules and scripts of this version of Cairn. It would
   * also hide that the VM still has to be restarted for a changed definition.
   */
  private static Optional<String> pendingChange(ResourceRelocation shift, Context context) {
    List<Layer> layers = context.cluster().upFrom(shift.resource());
    Planner.Result pending = Planner.plan(context);
    if (pending.isRefused()) {
      return Optional.of("'cairn plan' reports an error");
    }
    return pending.plan().steps().stream()
        .filter(step -> step.node().equals(shift.from()) || step.node().equals(shift.to()))
        .filter(
            step ->
                !(step.subject() instanceof Subject.OfLayer(var name))
                    || layers.stream().anyMatch(layer -> layer.name().equals(name)))
        .findFirst()
        .map(Step::id)
        .map("'cairn apply' has a step pending (%s)"::formatted);
  }
}
