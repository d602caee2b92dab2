package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.DeviceIdentity;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Below;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * The guards and checks for one file system on one node.
 *
 * @param device the block device below the file system
 */
record FileSystemGuards(FileSystem layer, NodeName node, DevicePath device, Context context) {
  static FileSystemGuards of(FileSystem layer, NodeName node, Context context) {
    return new FileSystemGuards(layer, node, context.deviceBelow(layer, node), context);
  }

  private String quoted() {
    return Shell.quote(device.text());
  }

  /** The device is the declared one: by its stable name, size and role. */
  List<Guard> isTheOneMeant() {
    List<Guard> guards = new ArrayList<>();
    switch (context.cluster().below(layer, node)) {
      case Below.OnDisk _ -> guards.add(isBlockDevice());
      case Below.OnLayer(var lower) -> guards.addAll(isOf(context.cluster().layer(lower)));
    }
    context
        .facts(node)
        .flatMap(facts -> facts.blocks().at(device))
        .map(found -> found.size())
        .filter(size -> size.bytes() > 0)
        .map(this::hasSizeOrIsCut)
        .ifPresent(guards::add);
    return List.copyOf(guards);
  }

  private List<Guard> isOf(Layer lower) {
    return switch (lower) {
      case Partition _, Raid _, Luks _, ExistingLayer _, Volume _ -> List.of(isBlockDevice());
      case Drbd drbd -> DeviceIdentity.guards(drbd, device);
      case VolumeGroup _, ThinPool _, FileSystem _, TopLayer _ ->
          throw new IllegalStateException(
              "This is a bug in Cairn: " + layer.name() + " over no block device");
    };
  }

  private Guard isBlockDevice() {
    return Guard.that(device + " is a block device", "[ -b " + quoted() + " ]");
  }

  private Guard hasSizeOrIsCut(Size size) {
    return context
        .sizeShrunk(context.cluster().below(layer, node), node)
        .map(
            cut ->
                Guard.that(
                    "%s has %d bytes, or %d".formatted(device, size.bytes(), cut.bytes()),
                    "case $(blockdev --getsize64 %s) in %d | %d) ;; *) exit 1 ;; esac"
                        .formatted(quoted(), size.bytes(), cut.bytes())))
        .orElseGet(() -> hasSize(size));
  }

  private Guard hasSize(Size size) {
    return Guard.that(
        device + " has " + size.bytes() + " bytes",
        "[ \"$(blockdev --getsize64 %s)\" = %s ]".formatted(quoted(), size.bytes()));
  }

  /** The device is not mounted or held by another device. */
  Guard isUnused() {
    return Guard.that(
        device + " is not mounted and has no holders",
        """
        kernel=$(readlink --canonicalize %1$s)
        ! findmnt --noheadings --source "$kernel" || exit 1
        ! findmnt --noheadings --source %1$s || exit 1
        holders=$(ls /sys/class/block/"${kernel##*/}"/holders)
        [ -z "$holders" ] || { echo "held by $holders"; exit 1; }"""
            .formatted(quoted()));
  }

  /** Neither wipefs nor blkid finds a signature. */
  Guard isBlank() {
    return Guard.that(device + " is blank", found() + "[ -z \"$found\" ] || " + tell());
  }

  /** Whether no lower layer has already proved the device blank. */
  boolean isToBeProven() {
    return BlankDevice.isToBeProven(context.cluster().below(layer, node), context.cluster());
  }

  /**
   * The device has no signature and, if that needs proof, starts with zeros; or it holds the
   * remains of this step after an interruption.
   */
  List<Guard> isProvablyBlank() {
    if (!isToBeProven()) {
      return List.of(isBlank());
    }
    Guard zero = BlankDevice.isZeroAtItsBeginning(device);
    Guard zeroOrBegun =
        Guard.that(
            zero.what() + ", or the creation of " + layer.name() + " on it was interrupted",
            FileSystemCommands.begun(layer).names(device) + " || " + zero.test().toShell());
    return List.of(isBlank(), zeroOrBegun);
  }

  /** The device has no signature, or this layer's file system, even an unfinished one. */
  Guard isBlankOrOurs() {
    return Guard.that(
        device + " is blank, or holds the " + ours(),
        found() + "[ -z \"$found\" ] || " + hasOurSignature() + " || " + tell());
  }

  /** The device holds this layer's file system. */
  Guard isOurs() {
    return Guard.that(device + " holds the " + ours(), found() + holdsOurs() + " || " + tell());
  }

  /** The device holds this layer's file system, which need not be mountable. */
  Guard isOursOrUnfinished() {
    return Guard.that(
        device + " holds the " + ours(), found() + hasOurSignature() + " || " + tell());
  }

  /** The device holds the remains of this step after an interruption, and so no user data. */
  Guard isUnfinished() {
    return Guard.that(
        device + " holds the " + ours() + ", unfinished",
        found()
            + "{ %s && %s; } || ".formatted(hasOurSignature(), UnfinishedXfs.is(device))
            + tell());
  }

  private String ours() {
    return layer.format().word() + " file system labelled " + Label.of(layer);
  }

  // blkid also exits 2 for an unreadable device; wipefs fails in that case
  private String found() {
    return """
        found=$(wipefs --no-act --noheadings --output TYPE,LABEL,UUID -- %1$s)
        blkid --probe --output full -- %1$s > /dev/null || [ $? = 2 ] || { echo "blkid failed, or found conflicting signatures"; exit 1; }
        """
        .formatted(quoted());
  }

  private static String tell() {
    return "{ echo \"found: $found\"; exit 1; }";
  }

  /** A shell condition: the device holds this layer's file system. */
  String holdsOurs() {
    return switch (layer.format()) {
      case BTRFS, EXT4, GFS2 -> hasOurSignature();
      case XFS -> "{ %s && ! %s; }".formatted(hasOurSignature(), UnfinishedXfs.is(device));
    };
  }

  private String hasOurSignature() {
    // GFS2 prefixes the label with the cluster's name
    String name = layer.format() == FileSystemFormat.GFS2 ? " | sed 's/.*://'" : "";
    return "[ \"$(blkid --probe --match-tag TYPE --output value -- %1$s):$(blkid --probe --match-tag LABEL --output value -- %1$s%3$s)\" = %2$s ]"
        .formatted(quoted(), layer.format().word() + ":" + Label.of(layer), name);
  }

  /** This device is mounted at the mount point. */
  Guard isMounted() {
    return Guard.isMounted(layer.mount(), device);
  }

  /** Nothing is mounted at the mount point. */
  Guard isNotMounted() {
    return Guard.that(
        "nothing is mounted at " + layer.mount(),
        "! mountpoint --quiet -- " + Shell.quote(layer.mount()));
  }

  /** The mount point is an empty directory, or does not exist. */
  private Guard isEmptyDirectory() {
    return Guard.that(
        layer.mount() + " is an empty directory, or does not exist",
        "path=%1$s; [ ! -e \"$path\" ] || { [ -d \"$path\" ] && [ ! -L \"$path\" ] && [ -z \"$(ls -A -- \"$path\")\" ]; }"
            .formatted(Shell.quote(layer.mount())));
  }

  /** A mount would hide nothing of the administrator's. */
  Guard hidesNothing() {
    return WelcomePages.mayBeIn(layer)
        ? Guard.that(
            layer.mount() + " has at most a web server's welcome page",
            "path=%s; [ ! -e \"$path\" ] || { [ -d \"$path\" ] && [ ! -L \"$path\" ] && %s; }"
                .formatted(layer.mount(), WelcomePages.ONLY))
        : isEmptyDirectory();
  }
}
