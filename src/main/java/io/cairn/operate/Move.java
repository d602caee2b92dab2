package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.MemoryShortage;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.contract.step.Subject;
import io.cairn.contract.timeout.TimedStop;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.pacemaker.ManualTakeover;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.Guest;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.plan.TakeoverObstacles;
import io.cairn.run.RunEvent;
import io.cairn.run.Runner;
import io.cairn.run.StepResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The planned move of a DRBD resource, with everything over it, to another of its nodes. */
public final class Move {
  private Move() {}

  /** The result of planning, before anything is changed. */
  public sealed interface Feasibility
      permits Feasibility.Possible, Feasibility.AlreadyThere, Refusal {
    /**
     * A feasible operation, with its plan.
     *
     * @param vm empty if no VM moves, or if the operator asked for a restart
     * @param doubts sentences about findings that do not prevent the move
     */
    record Possible(
        Drbd base,
        NodeName from,
        NodeName to,
        List<ResourceRelocation> shifts,
        Plan plan,
        Optional<VmMove> vm,
        List<String> doubts,
        Optional<MemoryShortage> shortage)
        implements Feasibility {
      public Possible {
        shifts = List.copyOf(shifts);
        doubts = List.copyOf(doubts);
      }

      /** The sentences to show before the move. */
      public List<String> notices() {
        return Stream.of(
                doubts.stream(),
                shortage.map(MemoryShortage::notice).stream(),
                restartNotice().stream())
            .flatMap(each -> each)
            .toList();
      }

      /** The sentence that says why a VM is not migrated live. */
      public Optional<String> restartNotice() {
        return vm.filter(VmMove.Restart.class::isInstance)
            .map(restart -> ((VmMove.Restart) restart).text());
      }
    }

    /** The result when the resource is already active on that node. */
    record AlreadyThere(Drbd base, NodeName node) implements Feasibility {}
  }

  /** The result of the operation. */
  public sealed interface Outcome {
    /** A completed move; the downtime is the time from the first stop to the last start. */
    record Moved(Duration downtime) implements Outcome {}

    /** A completed live migration. */
    record Migrated(Duration took) implements Outcome {}

    /**
     * A live migration that failed or was stopped.
     *
     * @param running the node on which the VM is known to run afterwards
     */
    record NotMigrated(Runner.Report failed, Runner.Report cancelled, Optional<NodeName> running)
        implements Outcome {}

    /** A move that ended before it stopped anything, perhaps because the active node was lost. */
    record NotBegun(Runner.Report failed) implements Outcome {}

    /** A failed move that was rolled back. */
    record WentBack(Runner.Report failed, Duration downtime) implements Outcome {}

    /** A move that was rolled back, because that workload did not shut down in time. */
    record Spared(Runner.Report failed, LayerName layer, NodeName node) implements Outcome {}

    /** A failed move whose rollback failed too. */
    record Stranded(Runner.Report failed, Runner.Report back) implements Outcome {}
  }

  /**
   * The operator's choices.
   *
   * @param isLive whether a VM is migrated live, unless something prevents that
   * @param kills whether a workload that exceeds its stop timeout is killed; otherwise the move
   *     fails
   */
  public record Mode(boolean isLive, boolean kills) {
    public static final Mode LIVE = new Mode(/* isLive= */ true, /* kills= */ false);
    public static final Mode OFFLINE = new Mode(/* isLive= */ false, /* kills= */ false);
  }

  /** Plans the move of the layer to that node. */
  public static Feasibility plan(Context context, Layer layer, NodeName to, Mode mode) {
    Cluster cluster = context.cluster();
    Optional<Drbd> found = cluster.mobility(layer).resource();
    if (found.isEmpty()) {
      return new Refusal(
          layer.name() + " is not over a replicated layer, so its data exists on one node only.",
          "Put a layer of type drbd below it in the cluster file.");
    }
    Drbd base = found.get();
    if (!cluster.nodesOf(base).contains(to)) {
      return new Refusal(
          base.name() + " has no replica on " + to + ".",
          "It can move between " + names(cluster, base));
    }
    if (base.isShared()) {
      return new Refusal(
          base.name() + " is active on both of its nodes: there is nothing to move.",
          "To take a node out of service temporarily: cairn maintain NODE");
    }
    DrbdGroup group = cluster.groupOf(base);
    for (Drbd member : group.members()) {
      List<NodeName> active = ResourceRelocation.primaries(context, member);
      if (active.size() != 1) {
        return new Refusal(
            member.name()
                + (active.isEmpty() ? " is not primary on any node." : " is primary on " + active),
            "See 'cairn status'; 'cairn apply' starts stopped layers.");
      }
    }
    List<ResourceRelocation> shifts = ResourceRelocation.to(context, base, to);
    if (shifts.isEmpty()) {
      return new Feasibility.AlreadyThere(base, to);
    }
    // in a split group, the named resource may be on the target already
    Drbd moving = group.hasSeveral() ? shifts.getFirst().resource() : base;
    Optional<MemoryShortage> shortage =
        new MemoryBudget(to, context).moveObstacle(resources(shifts));
    if (shortage.isPresent()) {
      return withoutMemory(shortage.get());
    }
    return checked(
        context, moving, ResourceRelocation.primaries(context, moving).getFirst(), shifts, mode);
  }

  /** The refusal of a move after which a running guest would stay off. */
  public static Refusal withoutMemory(MemoryShortage shortage) {
    return new Refusal(
        "%s would not start: the move needs %s."
            .formatted(shortage.off().getFirst().name(), shortage.demand()),
        "Stop a guest first, with 'cairn stop NAME'. Or set 'memory: { overcommit: SIZE }', and apply.");
  }

  /** The node to which Pacemaker returns the layer when it is moved away from there. */
  public static Optional<NodeName> failsBackTo(Context context, Layer layer) {
    Cluster cluster = context.cluster();
    return cluster
        .mobility(layer)
        .resource()
        .filter(base -> failsBack(cluster, base))
        .flatMap(
            base ->
                Optional.of(base.prefer().orElse(cluster.nodesOf(base).getFirst()))
                    .filter(ResourceRelocation.primaries(context, base)::contains));
  }

  /** Whether Pacemaker brings the resource back to its preferred node. */
  public static boolean failsBack(Cluster cluster, Drbd resource) {
    return cluster.policy().failback()
        && !resource.isShared()
        && cluster.failover(resource) == io.cairn.graph.policy.Failover.AUTOMATIC;
  }

  private static String names(Cluster cluster, Layer layer) {
    return String.join(" and ", cluster.nodesOf(layer).stream().map(NodeName::text).toList()) + ".";
  }

  private static Feasibility checked(
      Context context, Drbd base, NodeName from, List<ResourceRelocation> shifts, Mode mode) {
    TakeoverObstacles obstacles = TakeoverObstacles.of(context);
    for (ResourceRelocation shift : shifts) {
      if (context.isInStandby(shift.to())) {
        return new Refusal(
            shift.to() + " is in standby: Pacemaker would stop the resource there.",
            "When the maintenance is finished: cairn maintain " + shift.to() + " --done");
      }
      if (PacemakerOperations.isOutsideCluster(shift.to(), context)
          || new ManualTakeover(context, shift.to()).isUnknown()) {
        return new Refusal(
            shift.to()
                + " is not an online member of the Pacemaker cluster: nothing would monitor the resource there.",
            "If the node has just booted, wait until it has joined. Otherwise 'cairn apply' starts Pacemaker.");
      }
      Optional<Finding> obstacle =
          obstacles
              .proved(shift.resource(), shift.to())
              .or(() -> PacemakerOperations.moveObstacle(shift.resource(), shift.to(), context))
              .or(
                  () ->
                      new OmittedUnits(shift.resource(), context)
                          .missing(shift.from(), shift.to()));
      if (obstacle.isPresent()) {
        return impossible(obstacle.get());
      }
      Optional<LayerState> target = state(context, shift.resource(), shift.to());
      if (target.isEmpty() || target.get().health() != Health.OK) {
        return new Refusal(
            shift.resource().name()
                + " on "
                + shift.to()
                + " is not ready to take over: "
                + target.map(state -> state.role() + ", " + state.detail()).orElse("state unknown"),
            "Wait until 'cairn status' shows it in sync, or fix the problem that it reports.");
      }
      // the target notices a lost connection seconds later
      if (target.get().replica().isPresent()
          && state(context, shift.resource(), shift.from())
              .flatMap(LayerState::replica)
              .filter(source -> !source.isConnected())
              .isPresent()) {
        return new Refusal(
            shift.resource().name() + " on " + shift.from() + " has lost its peer.",
            "Wait until 'cairn status' shows it in sync.");
      }
    }
    NodeName to = shifts.getFirst().to();
    Optional<VmMove> vm = mode.isLive() ? VmMove.of(context, shifts) : Optional.empty();
    Plan plan =
        vm.orElse(null) instanceof VmMove.Live live
            ? live.plan()
            : ResourceRelocation.flush(context, shifts)
                .then(ResourceRelocation.walk(mode.kills() ? context : context.sparing(), shifts));
    Plan guarded =
        PacemakerOperations.isStillMember(to, context)
            .map(guard -> guardFirstStep(plan, to, guard))
            .orElse(plan);
    return context
        .obstacle(ResourceRelocation.walk(context, shifts).steps())
        .map(Move::impossible)
        .orElseGet(
            () ->
                new Feasibility.Possible(
                    base,
                    from,
                    to,
                    shifts,
                    guarded,
                    vm,
                    obstacles.warnings(base, to).toList(),
                    new MemoryBudget(to, context).with(resources(shifts))));
  }

  private static List<Drbd> resources(List<ResourceRelocation> shifts) {
    return shifts.stream().map(ResourceRelocation::resource).toList();
  }

  private static Feasibility impossible(Finding found) {
    return new Refusal(
        "%s: %s. %s".formatted(found.code(), found.seen(), found.why()), found.correction());
  }

  private static Plan guardFirstStep(Plan plan, NodeName node, Guard guard) {
    List<Step> steps = new ArrayList<>(plan.steps());
    plan.steps().stream()
        .filter(step -> step.node().equals(node))
        .findFirst()
        .ifPresent(first -> steps.set(steps.indexOf(first), first.guardedBy(guard)));
    return new Plan(steps, plan.after());
  }

  private static Optional<LayerState> state(Context context, Drbd resource, NodeName node) {
    return context.engines().of(resource).states(context).stream()
        .filter(state -> state.layer().equals(resource.name()) && state.node().equals(node))
        .findFirst();
  }

  /** Runs the move, and rolls it back if a step fails or the operator stops it. */
  public static Outcome run(ClusterConnection site, Feasibility.Possible move) {
    if (move.vm().orElse(null) instanceof VmMove.Live live) {
      return live.run(site, move.plan());
    }
    Runner.Report prepared = site.prepare(move.plan());
    if (!prepared.isComplete()) {
      return new Outcome.NotBegun(prepared);
    }
    long started = System.nanoTime();
    Runner.Report report = site.run(move.plan());
    List<RunEvent.Ended> flushes =
        report.ended().stream().filter(end -> end.step().role() == StepRole.FLUSHES_CACHE).toList();
    if (flushes.size() == report.ended().size()) {
      // nothing has stopped, and the way back would restart a VM
      return new Outcome.NotBegun(report);
    }
    long begun = started + flushes.stream().mapToLong(end -> end.took().toNanos()).sum();
    if (report.isComplete()) {
      return new Outcome.Moved(Duration.ofNanos(System.nanoTime() - begun));
    }
    Context now = site.survey();
    Optional<Outcome.Spared> spared = spared(report);
    Set<Subject> alive = leftAlive(report, spared, move.from(), now.cluster());
    Runner.Report back =
        site.runThrough(
            ResourceRelocation.walk(
                    now, move.shifts().stream().map(ResourceRelocation::back).toList())
                .without(step -> step.node().equals(move.from()) && alive.contains(step.subject()))
                .then(ResourceRelocation.unyield(now.cluster(), move.shifts(), move.plan())));
    if (!back.isComplete()) {
      return new Outcome.Stranded(report, back);
    }
    return spared.isPresent()
        ? spared.get()
        : new Outcome.WentBack(report, Duration.ofNanos(System.nanoTime() - begun));
  }

  private static Optional<Outcome.Spared> spared(Runner.Report report) {
    for (RunEvent.Ended end : report.failures()) {
      if (end.result() instanceof StepResult.Failed(_, var reply)
          && reply.exit() == TimedStop.SPARED
          && end.step().subject() instanceof Subject.OfLayer(var layer)
          && end.step().provides().contains(Condition.stopped(layer, end.step().node()))) {
        return Optional.of(new Outcome.Spared(report, layer, end.step().node()));
      }
    }
    return Optional.empty();
  }

  /**
   * The layers that the rollback must not start. The start of a guest expects a stopped one, and
   * systemd has the starts of a spared workload and of the layers over it in its queue.
   */
  private static Set<Subject> leftAlive(
      Runner.Report report, Optional<Outcome.Spared> spared, NodeName from, Cluster cluster) {
    Stream<Layer> neverStopped =
        cluster.bottomUp().stream()
            .filter(Guest.class::isInstance)
            .filter(
                guest ->
                    report.notStarted().stream()
                        .anyMatch(
                            step ->
                                step.provides().contains(Condition.stopped(guest.name(), from))));
    return Stream.concat(
            neverStopped,
            spared.stream().flatMap(slow -> cluster.upFrom(cluster.layer(slow.layer())).stream()))
        .<Subject>map(layer -> new Subject.OfLayer(layer.name()))
        .collect(Collectors.toSet());
  }
}
