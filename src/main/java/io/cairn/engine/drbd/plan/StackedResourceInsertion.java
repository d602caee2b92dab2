package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.Shrinking;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The insertion of a stacked resource between a pair's resource and its upper layers, to add a
 * third replica (decision 0018). No data moves. The metadata is created at the end of the lower
 * device once that area is proved unused, and gets a history in the same step, before the third
 * node ever connects. From then on the resource has one replica, and the third node is synced like
 * a new disk (see {@link ReplicaRebuild}).
 */
public record StackedResourceInsertion(ResourceView view, Context context) {

  /**
   * Whether the insertion is pending: the lower resource holds data, and this resource was never
   * used on either endpoint. A replica that is being synced from the DR node also has metadata
   * without a history, and must not be mistaken for the initial data.
   */
  static boolean isPending(ResourceView view, ResourceView lower) {
    NodeName active = view.near().orElseThrow().active();
    boolean wasInUse =
        view.everywhere().stream()
            .anyMatch(on -> on.known().mark().isPresent() || !on.known().roles().isEmpty());
    return !wasInUse
        && view.on(active).isPresent()
        && view.seen().stream().allMatch(ResourceView.OnNode::isNew)
        && lower.seen().stream().anyMatch(on -> !on.isNew() && carriesData(on))
        && lower.seen().stream().noneMatch(on -> on.node().equals(active) && on.isNew());
  }

  private static boolean carriesData(ResourceView.OnNode on) {
    return !on.known().disk().signatures().isEmpty();
  }

  /**
   * The conditions before the lower resource's units start the stacked one. Until then a rebooted
   * node brings up only the lower resource, never the stacked one without its history.
   */
  static Set<Condition> before(Drbd resource, Context context) {
    Set<Condition> conditions = new HashSet<>();
    for (Layer upper : context.cluster().above(resource)) {
      if (upper instanceof Drbd drbd && drbd.pair().isPresent()) {
        ResourceView view = ResourceView.of(drbd, context, MinorPortAllocation.in(context));
        // if the lower resource is down, it has to come up first, together with its units
        if (view.needsInsertion() && !new StackedResourceInsertion(view, context).isHidden()) {
          conditions.add(ResourceSetup.metadata(view.name(), view.near().orElseThrow().active()));
        }
      }
    }
    return Set.copyOf(conditions);
  }

  private Drbd lower() {
    return (Drbd) context.cluster().layer(near().lower());
  }

  private ResourceView.NearEnd near() {
    return view.near().orElseThrow();
  }

  private List<NodeName> pair() {
    return context.cluster().nodesOf(lower());
  }

  /** All upper layers are stopped on the pair, and cannot restart automatically. */
  private Set<Condition> stopped() {
    Set<Condition> stopped = new HashSet<>();
    for (Layer upper : context.cluster().above(view.declared())) {
      stopped.add(Condition.stopped(upper.name(), near().active()));
      for (NodeName node : pair()) {
        stopped.add(Condition.held(upper.name(), node));
        stopped.add(Condition.backingReleased(upper.name(), node));
      }
    }
    return stopped;
  }

  private DevicePath disk() {
    return context.deviceBelow(view.declared(), near().active());
  }

  /** The size of the lower device without the new metadata. */
  private Optional<Size> usableSize() {
    return context
        .size(context.cluster().below(view.declared(), near().active()), near().active())
        .map(Metadata::left);
  }

  private Shrinking shrinking() {
    List<Layer> above = context.cluster().above(view.declared());
    Optional<Size> usableSize = usableSize();
    if (above.size() != 1 || usableSize.isEmpty()) {
      return new Shrinking.Refused(
          usableSize.isEmpty()
              ? "Cannot determine how large " + lower().name() + " is."
              : "The file declares no layer on it, so its end may hold data.",
          "In the file, declare the layers that were over %s as over %s."
              .formatted(lower().name(), view.name()));
    }
    Layer upper = above.getFirst();
    return context.shrinking(upper, near().active(), usableSize.get());
  }

  /** The finding that blocks the insertion. */
  public Optional<Finding> finding() {
    return refused()
        .map(
            refused ->
                Finding.error(Code.DRBD_CANNOT_INSERT)
                    .at(Location.replica(view.name(), near().active()))
                    .saw(
                        lower().name()
                            + " holds data, and is to become the backing device of "
                            + view.name(),
                        "free space for the metadata of %s at the end of %s"
                            .formatted(view.name(), lower().name()))
                    .because(refused.why() + " Nothing was changed.", refused.correction()));
  }

  private Optional<Shrinking.Refused> refused() {
    ResourceView below = ResourceView.of(lower(), context, MinorPortAllocation.in(context));
    List<NodeName> silent =
        context.cluster().nodesOf(view.declared()).stream()
            .filter(node -> context.facts(node).isEmpty())
            .toList();
    if (!silent.isEmpty()) {
      return Optional.of(
          new Shrinking.Refused(
              silent.getFirst() + " does not answer, and all three nodes are needed.",
              "Try again when the node is back, or revert the file for now."));
    }
    DrbdGrowth growth = new DrbdGrowth(below, context);
    if (growth.grown().isPresent() || pair().stream().anyMatch(growth::isDiskToGrow)) {
      return Optional.of(
          new Shrinking.Refused(
              lower().name() + " has a pending resize, which must be applied first.",
              "Revert this change and apply, so that the layer grows. Then make this change again."));
    }
    return shrinking() instanceof Shrinking.Refused refused
        ? Optional.of(refused)
        : Optional.empty();
  }

  private NodeName node() {
    return near().active();
  }

  private ResourceView.OnNode here() {
    return view.on(node()).orElseThrow();
  }

  /** Whether the lower device was unreadable because its resource was not primary. */
  private boolean isHidden() {
    return here().known().disk().metadata() instanceof Metadata.ToInsert(var seen)
        && seen instanceof Metadata.OutOfReach;
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (here().facts().minor(view.slot().minor()).isPresent()) {
      steps.add(clear());
    }
    steps.add(putIn());
    return List.copyOf(steps);
  }

  /** Removes the remains of an earlier attempt, which would keep the lower device busy. */
  private Step clear() {
    return Step.layer(view.name(), "clear", node())
        .says("Take the partly configured resource down", "its insertion was interrupted")
        .mark(PlanSymbol.CHANGE)
        .guard(view.guards().isTheOneMeant())
        .runs(DrbdCommands.takeDown(view.name()))
        .check(view.guards().isDown())
        .provides(Condition.readyForInsertion(view.name(), node()))
        .build();
  }

  private Step putIn() {
    Layer upper = context.cluster().above(view.declared()).getFirst();
    CreateIfMissing unless = new CreateIfMissing(view.name().text(), view.guards().hasHistory());
    Step.Builder step =
        Step.layer(view.name(), "put-in", node())
            .says(
                "Insert the resource between %s and %s, with its metadata at the end of %s%s"
                    .formatted(
                        lower().name(),
                        upper.name(),
                        disk(),
                        isHidden() ? CreateIfMissing.WORDS : ""),
                "the file declares it there; the data on %s stays in place, and becomes the first replica of %s"
                    .formatted(upper.name(), view.name()))
            .effect(Effect.DESTRUCTIVE);
    (isHidden() ? List.of(unless.easedGuard(guards())) : guards()).forEach(step::guard);
    return step.runs(isHidden() ? unless.easedCommand(guards(), List.of(command())) : command())
        .check(view.guards().hasHistory())
        .check(view.guards().isDown())
        .needs(stopped())
        .needs(Condition.shrunk(upper.name(), node()))
        .needs(view.lowerActive(node()))
        .needs(ResourceSetup.configured(view.name(), node()))
        .provides(ResourceSetup.metadata(view.name(), node()))
        .build();
  }

  private List<Guard> guards() {
    Guard proof =
        shrinking() instanceof Shrinking.Possible(var guard)
            ? guard
            : Guard.that("the resource can be inserted", "exit 1");
    return List.of(
        Guard.isDeviceOf(lower().name(), disk()),
        Guard.isPrimary(lower().name()),
        DrbdGuards.isUnused(disk()),
        Guard.isClosed(disk()),
        proof,
        view.guards().isReadAsMeant(),
        view.guards().isBackedBy(disk()),
        view.guards().isDown(),
        view.guards().hasNoHistory(disk()));
  }

  /**
   * Creates the metadata, attaches without a connection and promotes briefly. That starts a
   * history, so any later peer becomes the sync target.
   */
  private Command command() {
    return Command.script(
        Script.of(
                """
                ids=$(drbdadm get-gi @resource@/0 2> /dev/null < /dev/null) || ids=
                @createMetadata@
                drbdsetup new-resource @resource@
                drbdsetup new-minor @resource@ @minor@ 0
                drbdsetup attach @minor@ @disk@ @disk@ internal
                drbdadm primary --force @resource@
                drbdadm secondary @resource@
                drbdadm down @resource@""")
            .withShell("resource", view.name())
            .withShell("minor", view.slot().minor())
            .withShell("disk", disk())
            .withShell("createMetadata", makeMetadata())
            .text());
  }

  /**
   * {@code --force} confirms that the unused end may be overwritten; drbdmeta still refuses if it
   * recognizes a file system that is too large (drbdmeta.c, {@code check_for_existing_data}). It
   * cannot size a physical volume and always refuses one, so it gets a view of the device that
   * starts with zeros, and writes only to the end.
   */
  private String makeMetadata() {
    return context.cluster().above(view.declared()).getFirst() instanceof VolumeGroup
        ? """
        if [ -z "$ids" ]; then
          made=0
          printf '0 2048 zero\n2048 %%d linear %2$s 2048\n' $(($(blockdev --getsz %2$s) - 2048)) |
            dmsetup create cairn-%1$s-end
          drbdmeta --force %3$d v08 /dev/mapper/cairn-%1$s-end internal create-md < /dev/null || made=$?
          dmsetup remove --retry cairn-%1$s-end
          [ "$made" = 0 ] || exit "$made"
        fi"""
            .formatted(view.name(), disk(), view.slot().minor())
        : "[ -n \"$ids\" ] || drbdadm -- --force create-md %s/0 < /dev/null".formatted(view.name());
  }
}
