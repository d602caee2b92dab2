package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.Shrinking;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Mobility;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shrinking of a file system that is larger than its declared volume. Btrfs shrinks online, in
 * transactions (btrfs-filesystem(8)). ext4 shrinks offline (resize2fs(8)) and is inconsistent
 * meanwhile. So its mount unit is blocked on all nodes until the volume is reduced, and after an
 * interruption e2fsck(8) runs before anything else (decision 0017). XFS cannot shrink.
 */
record FileSystemShrinking(
    FileSystem layer, NodeName node, Context context, FileSystemFacts facts) {

  /** Whether the file system can fit on a device of that size. */
  Shrinking to(Size device) {
    String name = layer.name().text();
    if (layer.format() == FileSystemFormat.XFS) {
      return refused(
          "The volume contains " + name + ", and XFS cannot be shrunk.",
          "To shrink manually, create a smaller volume with a new file system and copy the"
              + " data.");
    }
    List<NodeName> silent =
        holders().stream().filter(each -> context.facts(each).isEmpty()).toList();
    if (!silent.isEmpty()) {
      return refused(
          silent.stream().map(NodeName::text).collect(Collectors.joining(", "))
              + " does not answer, and must not mount "
              + name
              + " during the shrink.",
          "Or try again when all nodes are reachable.");
    }
    FileSystemExtent takes = FileSystemExtent.of(layer, facts);
    Shrinking.Possible possible =
        new Shrinking.Possible(
            FileSystemExtent.isWithin(
                layer, FileSystemGuards.of(layer, node, context).device(), device));
    // after an interruption the minimum size may be unknown; resize2fs checks it itself
    if (takes.isWithin(device) || (isHeld() && takes.least().isEmpty())) {
      return possible;
    }
    Optional<Size> wanted = takes.wanted(layer);
    if (takes.now().isEmpty() || wanted.isEmpty()) {
      return refused(
          "Cannot determine how much data "
              + name
              + " contains: the file system does not report it, or is not mounted.",
          "Or mount the file system and try again.");
    }
    return wanted.get().compareTo(device) <= 0
        ? possible
        : refused(
            name
                + " needs "
                + FileSystemExtent.rounded(wanted.get())
                + ": "
                + takes.reason(layer)
                + ".",
            "Or declare at least "
                + FileSystemExtent.rounded(wanted.get())
                + ", or delete unneeded files.");
  }

  private static Shrinking.Refused refused(String why, String or) {
    return new Shrinking.Refused(why, "Declare the current size. " + or);
  }

  /** The nodes that could mount the file system; none may do so while it is inconsistent. */
  List<NodeName> holders() {
    return context.cluster().mobility(layer) instanceof Mobility.Fixed
        ? List.of(node)
        : context.cluster().nodesOf(layer);
  }

  /** The target size; empty if the file system already fits, or cannot shrink. */
  private Optional<Size> target() {
    FileSystemExtent takes = FileSystemExtent.of(layer, facts);
    return context
        .sizeShrunk(context.cluster().below(layer, node), node)
        .filter(size -> !takes.isWithin(size));
  }

  private boolean isMounted() {
    return facts.node().mounts().at(layer.mount()).isPresent();
  }

  private boolean isActive() {
    return context.activeOn(layer).contains(node);
  }

  /** Whether the mount unit on this node is blocked, for whatever device. */
  boolean isHeld() {
    return isHeld(facts.node());
  }

  private boolean isHeld(NodeFacts there) {
    return there
        .file(FileSystemEngine.unitPath(layer))
        .found()
        .filter(MountUnit::isHeld)
        .isPresent();
  }

  private ManagedFile unit(NodeName on, MountUnit.Use use) {
    return MountUnit.file(layer, context.deviceBelow(layer, on), on, context.cluster(), use);
  }

  /** Whether the file system is unmounted, shrunk, and mounted again. */
  boolean isPaused() {
    return layer.format() == FileSystemFormat.EXT4
        && isActive()
        && isMounted()
        && target().isPresent();
  }

  List<Step> steps() {
    if (!isActive()) {
      return List.of();
    }
    return switch (layer.format()) {
      case BTRFS ->
          Stream.concat(
                  isMounted() ? target().map(this::online).stream() : Stream.of(),
                  released().stream())
              .toList();
      case EXT4 -> offline();
      case GFS2, XFS -> released();
    };
  }

  /** Releases units that were blocked for a reason other than an inconsistent file system. */
  private List<Step> released() {
    return held().stream().map(each -> release(each).build()).toList();
  }

  /** The nodes where the mount unit is blocked. */
  List<NodeName> held() {
    return holders().stream()
        .filter(each -> context.facts(each).filter(this::isHeld).isPresent())
        .toList();
  }

  private Step online(Size size) {
    FileSystemGuards guards = FileSystemGuards.of(layer, node, context);
    return shrink(size)
        .guard(guards.isMounted())
        .runs(
            Command.exec(
                "btrfs", "filesystem", "resize", Long.toString(size.bytes()), layer.mount()),
            Command.exec("btrfs", "filesystem", "sync", layer.mount()))
        .check(FileSystemExtent.isWithin(layer, guards.device(), size))
        .needs(Condition.active(layer.name(), node))
        .build();
  }

  private Step.Builder shrink(Size size) {
    return Step.layer(layer.name(), "shrink", node)
        .says(
            "Shrink file system %s from %s to %s"
                .formatted(
                    layer.name(),
                    FileSystemExtent.of(layer, facts)
                        .now()
                        .map(Size::toString)
                        .orElse("its current size"),
                    size),
            "the file declares a smaller volume"
                + FileSystemExtent.of(layer, facts)
                    .least()
                    .map(least -> "; the file system contains " + FileSystemExtent.rounded(least))
                    .orElse(""))
        .mark(PlanSymbol.CHANGE)
        .provides(Condition.shrunk(layer.name(), node));
  }

  private List<Step> offline() {
    Optional<Size> target = target();
    List<NodeName> held = held();
    if (target.isEmpty() && held.isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    if (target.isPresent()) {
      holders().stream()
          .filter(each -> !held.contains(each))
          .forEach(
              each ->
                  steps.add(
                      hold(each, "the file system is inconsistent while it shrinks").build()));
      if (isMounted()) {
        steps.add(FileSystemPlanner.unmount(layer, node, context));
      }
    }
    if (!isMounted() || target.isPresent()) {
      steps.add(target.map(this::smaller).orElseGet(this::look));
    }
    List<NodeName> toRelease = target.isPresent() ? holders() : held;
    toRelease.stream()
        .filter(each -> context.facts(each).isPresent())
        .forEach(each -> steps.add(release(each).build()));
    return List.copyOf(steps);
  }

  Step.Builder hold(NodeName on, String why) {
    return Step.layer(layer.name(), "hold", on)
        .says("Block automatic mounting of " + layer.name() + " temporarily", why)
        .mark(PlanSymbol.CHANGE)
        .runs(Command.put(unit(on, MountUnit.Use.HELD)), UnitCommands.RELOAD)
        .needs(Condition.ready(layer.name(), on))
        .provides(Condition.held(layer.name(), on));
  }

  /**
   * Checks a file system whose shrink may have been interrupted; only e2fsck can tell its state.
   */
  private Step look() {
    FileSystemGuards guards = FileSystemGuards.of(layer, node, context);
    Step.Builder step =
        Step.layer(layer.name(), "check", node)
            .says("Check file system " + layer.name(), "shrinking was interrupted")
            .mark(PlanSymbol.CHANGE)
            .provides(Condition.shrunk(layer.name(), node));
    offline(step, guards);
    if (context.sizeShrunk(context.cluster().below(layer, node), node).isEmpty()) {
      // the volume keeps its size or is already reduced, so the file system fills it again
      step.runs(Command.exec("resize2fs", "--", guards.device().text()))
          .needs(context.belowGrown(layer, node));
    }
    return step.build();
  }

  private Step smaller(Size size) {
    FileSystemGuards guards = FileSystemGuards.of(layer, node, context);
    return offline(shrink(size).effect(Effect.DISRUPTIVE), guards)
        // the smallest unit of resize2fs is KiB; a volume has whole extents
        .runs(Command.exec("resize2fs", "--", guards.device().text(), size.bytes() / 1024 + "K"))
        .check(FileSystemExtent.isWithin(layer, guards.device(), size))
        .needs(Condition.stopped(layer.name(), node))
        .needs(holders().stream().map(on -> Condition.held(layer.name(), on)).toList())
        .build();
  }

  private Step.Builder offline(Step.Builder step, FileSystemGuards guards) {
    guards.isTheOneMeant().forEach(step::guard);
    return step.guard(guards.isNotMounted())
        .guard(guards.isUnused())
        .guard(guards.isOurs())
        .runs(check(guards))
        .needs(FileSystemPlanner.needed(layer, node, context));
  }

  /**
   * e2fsck(8) exits 1 after a repair; errors that it cannot fix unattended are left to the
   * operator.
   */
  static Command check(FileSystemGuards guards) {
    return Command.script(
        "e2fsck -f -p -- %s || [ $? -eq 1 ]".formatted(Shell.quote(guards.device().text())));
  }

  Step.Builder release(NodeName on) {
    Step.Builder step =
        Step.layer(layer.name(), "release", on)
            .says(
                "Allow mounting of " + layer.name() + " again",
                "by then the file system is consistent and fits its volume")
            .mark(PlanSymbol.CHANGE)
            .runs(Command.put(unit(on, MountUnit.Use.DECLARED)), UnitCommands.RELOAD)
            .needs(Condition.shrunk(layer.name(), node), Condition.stopped(layer.name(), node))
            .provides(released(layer, on));
    context
        .cluster()
        .lowerLayers(layer)
        .forEach(lower -> step.needs(Condition.grown(lower.name(), node)));
    return step;
  }

  /** The mount unit on that node is no longer blocked. */
  static Condition released(FileSystem layer, NodeName node) {
    return LayerCondition.RELEASED.of(layer.name(), node);
  }
}
