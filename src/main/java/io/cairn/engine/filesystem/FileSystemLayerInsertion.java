package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.PendingInsertion;
import io.cairn.contract.Shrinking;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The insertion of a layer below a file system. The file system frees space at the end of its
 * current device, and is mounted from the new device afterwards (decision 0018).
 *
 * <p>Once the layer is inserted, a write that bypasses it would reach only one replica. So from
 * before the unmount until then, the mount unit is blocked on all nodes, as during a shrink.
 */
record FileSystemLayerInsertion(
    FileSystem layer,
    NodeName node,
    Context context,
    FileSystemFacts facts,
    PendingInsertion still) {
  private static final long MIB = Size.mebibytes(1).bytes();

  /**
   * The pending insertion; empty if the file system is already on its declared device, or does not
   * exist yet.
   */
  static Optional<FileSystemLayerInsertion> of(
      FileSystem layer, NodeName node, Context context, FileSystemFacts facts) {
    return context
        .pendingInsertion(layer, node)
        .map(still -> new FileSystemLayerInsertion(layer, node, context, facts, still));
  }

  /** The current device. */
  DevicePath device() {
    return context.device(still.below(), node);
  }

  private FileSystemGuards guards() {
    return new FileSystemGuards(layer, node, device(), context);
  }

  private FileSystemShrinking units() {
    return new FileSystemShrinking(layer, node, context, facts);
  }

  private boolean isMounted() {
    return facts.node().mounts().at(layer.mount()).isPresent();
  }

  boolean isPaused() {
    return isMounted() && context.activeOn(layer).contains(node);
  }

  /** The allowed size, rounded down to whole MiB; the remainder is too small to cause growth. */
  private static Size within(Size device) {
    return new Size(device.bytes() / MIB * MIB);
  }

  /** Whether the file system fits into the space that the new layer leaves. */
  Shrinking to(Size size) {
    Size device = within(size);
    Optional<DeviceSignature> content = facts.content(device());
    if (content.filter(this::isOther).isPresent()) {
      return new Shrinking.Refused(
          device() + " does not contain " + layer.name() + ", but other data.",
          "Declare the device's actual contents in the file.");
    }
    FileSystemExtent takes = FileSystemExtent.of(layer, facts);
    Shrinking.Possible possible = new Shrinking.Possible(proof(device));
    boolean isHidden = !isMounted() && takes.now().isEmpty();
    if (takes.isWithin(device) || isHidden) {
      return possible;
    }
    if (layer.format() == FileSystemFormat.XFS) {
      return refused("%s fills its whole device, and XFS cannot be shrunk.");
    }
    if (takes.least().isEmpty()) {
      return refused("Cannot determine how much data %s contains.");
    }
    return takes.least().get().compareTo(device) <= 0
        ? possible
        : refused("%s is completely full.");
  }

  private boolean isOther(DeviceSignature content) {
    return content instanceof DeviceSignature.Holds holds && !FileSystemRules.isOurs(holds, layer);
  }

  private Shrinking.Refused refused(String why) {
    return new Shrinking.Refused(
        why.formatted(layer.name()),
        ("Restore the previous declaration, and extend the layer below %s by 4M (8M for"
                + " 100G and above). A file system is not extended by so little. Then repeat this"
                + " change. Above about 250G the metadata needs more: delete files or, with XFS,"
                + " copy the data to a new resource.")
            .formatted(still.below().name()));
  }

  private Guard proof(Size device) {
    Guard isOurs = guards().isOurs();
    Guard isWithin = FileSystemExtent.isWithin(layer, device(), device);
    return Guard.that(
        isOurs.what() + ", which uses at most " + device,
        "(\n%s\n) || exit 1\n%s".formatted(isOurs.test().toShell(), isWithin.test().toShell()));
  }

  List<Step> steps() {
    if (!context.activeOn(layer).contains(node)) {
      return List.of();
    }
    FileSystemShrinking units = units();
    List<NodeName> held = units.held();
    List<Step> steps = new ArrayList<>();
    units.holders().stream()
        .filter(each -> !held.contains(each) && isOnPair(each))
        .forEach(
            each ->
                steps.add(
                    units
                        .hold(each, "from now on, no write may bypass " + upper().name())
                        .needs(Condition.readyForInsertion(upper().name(), node))
                        .build()));
    if (isMounted()) {
      steps.add(unmount());
    }
    Size usableSize =
        within(context.size(context.cluster().below(layer, node), node).orElseThrow());
    if (isToBeCut(usableSize, !held.isEmpty())) {
      steps.add(cut(usableSize));
    }
    units.holders().stream()
        .filter(this::isOnPair)
        .forEach(
            each ->
                steps.add(
                    units.release(each).needs(Condition.active(upper().name(), node)).build()));
    return List.copyOf(steps);
  }

  private Layer upper() {
    return context.cluster().lowerLayers(layer).getFirst();
  }

  private boolean isOnPair(NodeName each) {
    return context.pendingInsertion(layer, each).isPresent();
  }

  private Step unmount() {
    return FileSystemPlanner.unmounting(
            layer, node, context, upper().name() + " is being inserted below the file system")
        .needs(Condition.held(layer.name(), node))
        .build();
  }

  /**
   * Whether the file system has to shrink; for ext4 also if an earlier shrink may have been
   * interrupted.
   */
  private boolean isToBeCut(Size usableSize, boolean isBegun) {
    return switch (layer.format()) {
      case EXT4 -> isBegun || !FileSystemExtent.of(layer, facts).isWithin(usableSize);
      case BTRFS -> !FileSystemExtent.of(layer, facts).isWithin(usableSize);
      case GFS2, XFS -> false;
    };
  }

  private Step cut(Size usableSize) {
    FileSystemGuards guards = guards();
    CreateIfMissing unless = new CreateIfMissing(upper().name().text(), still.isInserted());
    List<Guard> free =
        List.of(
            Guard.isDeviceOf(still.below().name(), device()),
            Guard.isPrimary(still.below().name()),
            guards.isNotMounted(),
            guards.isUnused(),
            guards.isOurs());
    return Step.layer(layer.name(), "shrink", node)
        .says(
            "Shrink file system " + layer.name() + " to at most " + usableSize,
            "the metadata of %s goes after the file system".formatted(upper().name()))
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .guard(unless.easedGuard(free))
        .runs(unless.easedCommand(free, resize(guards, usableSize)))
        .check(FileSystemExtent.isWithin(layer, device(), usableSize))
        .needs(NodeCondition.PACKAGES.on(node))
        .needs(Condition.active(still.below().name(), node))
        .needs(Condition.readyForInsertion(upper().name(), node))
        .needs(Condition.stopped(layer.name(), node))
        .needs(
            units().holders().stream()
                .filter(this::isOnPair)
                .map(on -> Condition.held(layer.name(), on))
                .toList())
        .provides(Condition.shrunk(layer.name(), node))
        .build();
  }

  private List<Command> resize(FileSystemGuards guards, Size usableSize) {
    String device = Shell.quote(device().text());
    return switch (layer.format()) {
      case EXT4 ->
          List.of(
              FileSystemShrinking.check(guards),
              Command.exec("resize2fs", "--", device().text(), usableSize.bytes() / 1024 + "K"));
      // Btrfs shrinks only while mounted; the private mount namespace ends with the command
      case BTRFS ->
          List.of(
              Command.script(
                  """
                  mkdir -p /run/cairn/room
                  unshare --mount --propagation slave sh -euc '
                    mount -t btrfs -- "$1" /run/cairn/room
                    btrfs filesystem resize "$2" /run/cairn/room
                    umount /run/cairn/room' sh %s %d"""
                      .formatted(device, usableSize.bytes())));
      case GFS2, XFS -> List.of();
    };
  }
}
