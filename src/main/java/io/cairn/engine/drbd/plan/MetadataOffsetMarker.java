package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.DrbdUnits;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A marker on a node that records the offset of a resource's metadata. Internal metadata stays at
 * the former end of a grown disk until the resize. drbdmeta moves it if the disk grew while the
 * resource was down, and before drbd-utils 9.35 it then copies the bitmap to a wrong offset.
 *
 * <p>So a synced marker holds the former size from before the disk grows until the resize. A node
 * that stops in between uses it to find the metadata when it brings the resource up (see {@code
 * NodeScript}). A volume gets its former size back. An array, a partition or a lower resource keeps
 * its size, so the kernel attaches with the former end and then resizes.
 *
 * <p>Either node of a pair may bring the stacked resource up next, so both get its marker before
 * either volume grows: from then on the lower resource can grow automatically at a reconnect.
 */
public record MetadataOffsetMarker(ResourceView view, Context context) {

  /** Runs right before the disk grows; empty if there is no metadata to leave behind. */
  public List<Command> beforeGrowth(NodeName node) {
    return isOverPair(node) || view.declared().metadata().isPresent() || !hasMetadata(node)
        ? List.of()
        : List.of(write(disk(node)));
  }

  /** Writes the stacked resource's marker on both nodes of a pair before their disks grow. */
  List<Step> notes() {
    Optional<ResourceView.NearEnd> near = view.near();
    if (near.isEmpty() || !hasMetadata(near.get().active()) || !isPairToGrow(near.get())) {
      return List.of();
    }
    NodeName holder = near.get().active();
    LayerName lower = near.get().lower();
    List<Step> steps = new ArrayList<>();
    steps.add(
        noting(holder, "the resource is stacked on " + lower + ", which will grow")
            .guard(view.guards().isTheOneMeant())
            .runs(write(disk(holder)))
            .needs(Condition.active(lower, holder), DrbdPlanner.up(view.name(), holder))
            .needs(DrbdPlanner.connected(view.name()), DrbdPlanner.connected(lower))
            .needs(DrbdGrowth.settled(view.name()), DrbdGrowth.settled(lower))
            .provides(noted(holder), Condition.preparedForGrowth(lower, holder))
            .build());
    pair(lower).stream()
        .filter(node -> !node.equals(holder))
        .forEach(
            node ->
                steps.add(
                    noting(node, "the resource would come up here if " + holder + " failed")
                        .carries(
                            holder, Command.exec("cat", DrbdPaths.growing(view.name())), put("cat"))
                        .needs(noted(holder))
                        .provides(Condition.preparedForGrowth(lower, node))
                        .build()));
    return List.copyOf(steps);
  }

  private Step.Builder noting(NodeName node, String why) {
    return Step.layer(view.name(), "note-end", node)
        .says("Record the offset of the metadata until DRBD is resized", why)
        .mark(PlanSymbol.CHANGE)
        .check(DrbdGuards.isWritten(DrbdPaths.growing(view.name())));
  }

  /** Removes the marker on the idle node of the pair, which no longer needs it. */
  Optional<Step> forget(Condition told) {
    return view.near()
        .filter(near -> isNotedOnIdle(near) || !notes().isEmpty())
        .flatMap(
            near ->
                pair(near.lower()).stream().filter(node -> !node.equals(near.active())).findFirst())
        .map(
            node ->
                Step.layer(view.name(), "forget-end", node)
                    .says(
                        "Remove the recorded offset of the metadata",
                        "the metadata is at the end of the disk")
                    .mark(PlanSymbol.CHANGE)
                    .guard(view.guards().isDown())
                    .runs(forget(view.name()))
                    .needs(told)
                    .build());
  }

  static Command forget(LayerName resource) {
    return Command.script(
        // a resource that never grew may have no directory yet
        "[ ! -d %2$s ] || { rm -f %1$s && sync %2$s; }"
            .formatted(DrbdPaths.growing(resource), DrbdPaths.ROLES));
  }

  private static boolean isNotedOnIdle(ResourceView.NearEnd near) {
    return near.idle().filter(on -> on.known().growing().isPresent()).isPresent();
  }

  private Condition noted(NodeName node) {
    return LayerCondition.METADATA_OFFSET_NOTED.of(view.name(), node);
  }

  private List<NodeName> pair(LayerName lower) {
    return context.cluster().nodesOf(context.cluster().layer(lower));
  }

  private boolean isPairToGrow(ResourceView.NearEnd near) {
    Drbd lower = (Drbd) context.cluster().layer(near.lower());
    DrbdGrowth growth =
        new DrbdGrowth(ResourceView.of(lower, context, MinorPortAllocation.in(context)), context);
    return growth.grown().isPresent() || pair(near.lower()).stream().anyMatch(growth::isDiskToGrow);
  }

  private boolean isOverPair(NodeName node) {
    return DrbdUnits.isOverPair(view.declared(), node, context.cluster());
  }

  private boolean hasMetadata(NodeName node) {
    return switch (view.on(node)
        .map(on -> on.known().disk().metadata())
        .orElse(new Metadata.None())) {
      case Metadata.None _, Metadata.ToInsert _ -> false;
      case Metadata.JustCreated _,
          Metadata.Used _,
          Metadata.OutOfReach _,
          Metadata.AtOldOffset _,
          Metadata.Unknown _ ->
          true;
    };
  }

  private DevicePath disk(NodeName node) {
    return context.deviceBelow(view.declared(), node);
  }

  private Command write(DevicePath disk) {
    String path = Shell.quote(disk.text());
    return Command.script(
        """
        command -v dmsetup > /dev/null || { echo 'dmsetup is missing: apt-get install dmsetup' >&2; exit 1; }
        # record the disk size: the metadata stays at the old end until DRBD is resized
        if drbdmeta --force - v08 %1$s internal get-gi > /dev/null 2>&1 < /dev/null; then
          mkdir -p %3$s
          printf '%%s %%s\\n' %1$s "$(blockdev --getsize64 %1$s)" > %2$s.new
          sync %2$s.new
          mv -f %2$s.new %2$s
          sync %3$s
        elif [ ! -s %2$s ]; then
          echo "no metadata at the end of %1$s, and no earlier offset is recorded" >&2
          exit 1
        fi"""
            .formatted(path, DrbdPaths.growing(view.name()), DrbdPaths.ROLES));
  }

  private Command put(String source) {
    return Command.script(
        """
        mkdir -p %3$s
        %1$s > %2$s.new
        [ -s %2$s.new ]
        sync %2$s.new
        mv -f %2$s.new %2$s
        sync %3$s"""
            .formatted(source, DrbdPaths.growing(view.name()), DrbdPaths.ROLES));
  }
}
