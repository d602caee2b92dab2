package io.cairn.engine.filesystem;

import io.cairn.contract.step.Command;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * The commands that give a cloned file system its own identity: a new UUID, and its layer's label.
 */
public final class CloneIdentity {
  private CloneIdentity() {}

  /**
   * For an unmounted clone of a file system that was mounted. The journal is replayed first,
   * because the tools refuse a dirty file system.
   *
   * @throws IllegalArgumentException for Btrfs: the kernel treats devices with one UUID as one file
   *     system (btrfs(5)), so such a clone must never appear
   */
  public static List<Command> renew(FileSystem clone, DevicePath device) {
    String label = Shell.quote(Label.of(clone));
    String on = Shell.quote(device.text());
    return switch (clone.format()) {
      // exit 1: errors were corrected (e2fsck(8))
      case EXT4 ->
          List.of(
              Command.script("e2fsck -f -p %s || [ $? = 1 ]".formatted(on)),
              Command.script("tune2fs -U random -L %s %s".formatted(label, on)));
      case XFS ->
          List.of(
              Command.script(
                  "dir=$(mktemp -d); mount -t xfs -o nouuid %s \"$dir\"; umount \"$dir\"; rmdir \"$dir\""
                      .formatted(on)),
              Command.script("xfs_admin -U generate -L %s %s".formatted(label, on)));
      case BTRFS, GFS2 ->
          throw new IllegalArgumentException(clone.format() + " is not copied with its device");
    };
  }
}
