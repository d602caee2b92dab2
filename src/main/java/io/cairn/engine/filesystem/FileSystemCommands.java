package io.cairn.engine.filesystem;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.CreationMarker;
import io.cairn.contract.systemd.MountHolders;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** The file system and mount commands. */
final class FileSystemCommands {
  /** About a thousand writes of DRBD's activity log. */
  private static final Size LARGEST_DISCARD = Size.mebibytes(256 * 1024);

  private FileSystemCommands() {}

  /**
   * Creates the file system. mkfs.btrfs(8) and mkfs.xfs(8) refuse to overwrite another one, but
   * mke2fs(8) without a terminal does not; the step's guard protects all formats.
   */
  static Command make(FileSystemGuards on) {
    FileSystem layer = on.layer();
    String label = Label.of(layer);
    return switch (layer.format()) {
      case BTRFS -> mkfs(on, "--nodiscard", "mkfs.btrfs", "--quiet", "--label", label, "--");
      case EXT4 -> mkfs(on, "-Enodiscard", "mkfs.ext4", "-q", "-L", label, "--");
      // one journal for each node, plus a spare
      case GFS2 ->
          mkfs(
              on,
              "-K",
              "mkfs.gfs2",
              "-O",
              "-q",
              "-p",
              "lock_dlm",
              "-t",
              on.context().cluster().name() + ":" + label,
              "-j",
              Integer.toString(on.context().cluster().nodesOf(layer).size() + 1));
      case XFS -> mkfs(on, "-K", "mkfs.xfs", "-q", "-L", label, "--");
    };
  }

  private static Command mkfs(FileSystemGuards on, String noDiscard, String... words) {
    List<String> argv = new ArrayList<>(List.of(words));
    if (isSlowToDiscard(on)) {
      argv.add(1, noDiscard);
    }
    argv.add(on.device().text());
    return new Command.Exec(argv);
  }

  /**
   * By default mkfs discards the whole device. DRBD passes that through its activity log, with a
   * synchronous write for at most 256 MiB (drbd_int.h, {@code AL_UPDATES_PER_TRANSACTION}).
   */
  private static boolean isSlowToDiscard(FileSystemGuards on) {
    Cluster cluster = on.context().cluster();
    return cluster.downFrom(on.layer()).stream().anyMatch(Drbd.class::isInstance)
        && on.context()
            .size(cluster.below(on.layer(), on.node()), on.node())
            .filter(size -> size.compareTo(LARGEST_DISCARD) > 0)
            .isPresent();
  }

  /** Wipes an unfinished file system, which mkfs would refuse, and creates it again. */
  static Command makeAgain(FileSystemGuards on) {
    return Command.script(wipe(on.device()).toShell() + "\n" + make(on).toShell());
  }

  /**
   * Creates the file system if it is missing, on a device that the survey could not read. The
   * step's guard has proved that the device is blank or holds this layer's file system, perhaps
   * unfinished.
   */
  static Command makeUnlessOurs(FileSystemGuards on) {
    Command make =
        switch (on.layer().format()) {
          case BTRFS, EXT4, GFS2 -> make(on);
          case XFS -> makeAgain(on);
        };
    return Command.script(
        "if "
            + on.holdsOurs()
            + "; then progress 'the file system already exists'\nelse "
            + make.toShell()
            + "; fi");
  }

  /** The marker that exists on the node while the file system is being created. */
  static CreationMarker begun(FileSystem layer) {
    return new CreationMarker("/var/lib/cairn/filesystem/" + layer.name() + ".started");
  }

  static Command directory(FileSystem layer) {
    return Command.exec("mkdir", "--parents", "--", layer.mount());
  }

  /**
   * Makes the mount point immutable (chattr(1)), so that not even root can write there while it is
   * unmounted.
   */
  static Command seal(FileSystem layer) {
    Command seal = Command.exec("chattr", "+i", "--", layer.mount());
    return WelcomePages.mayBeIn(layer)
        ? Command.script(WelcomePages.deletion(layer) + seal.toShell())
        : seal;
  }

  /** Mounts the file system. */
  static Command start(FileSystem layer) {
    return Command.exec("systemctl", "start", "--", unit(layer));
  }

  /** Applies changed options by a remount. */
  static Command remount(FileSystem layer) {
    return Command.exec("systemctl", "reload", "--", unit(layer));
  }

  /** Unmounts the file system; if it is busy, names the processes. */
  static Command stop(FileSystem layer) {
    String path = Shell.quote(layer.mount());
    return Command.script(
        """
        device=$(findmnt --noheadings --nofsroot --output SOURCE --mountpoint %2$s) || device=''
        if ! systemctl stop -- %1$s || mountpoint --quiet -- %2$s; then
          echo "%3$s is in use by:" >&2
          fuser --verbose --mount %2$s >&2 || echo 'fuser found no process' >&2
          exit 1
        fi
        holders=$([ -z "$device" ] || %4$s)
        if [ -n "$holders" ]; then
          echo "%3$s is still mounted in the mount namespace of these processes; stop them:" >&2
          for pid in $holders; do echo "$pid $(cat "/proc/$pid/comm")" >&2; done
          exit 1
        fi"""
            .formatted(Shell.quote(unit(layer)), path, layer.mount(), MountHolders.PIDS));
  }

  static Command wipe(DevicePath device) {
    return Command.exec("wipefs", "--all", "--", device.text());
  }

  /** Removes the mount point and the unit, if they exist. */
  static Command remove(FileSystem layer) {
    return Command.script(
        Script.of(
                """
                if [ -d @mountPoint@ ]; then
                  chattr -i -- @mountPoint@
                  @deletePages@rmdir -- @mountPoint@
                fi
                systemctl disable --quiet --no-reload -- @unit@ 2>/dev/null || true
                rm --force -- @unitFile@ @marker@
                systemctl daemon-reload
                systemctl reset-failed -- @unit@ 2>/dev/null || true""")
            .with("mountPoint", layer.mount())
            .with("unit", unit(layer))
            .withShell("deletePages", WelcomePages.deletion(layer))
            .with("unitFile", Units.path(unit(layer)))
            .with("marker", begun(layer).path())
            .text());
  }

  private static String unit(FileSystem layer) {
    return Units.mount(layer.mount());
  }
}
