package io.cairn.engine.lxc;

import io.cairn.shell.Shell;

/**
 * The commands that replace the current root file system with a restored one, in stages that can be
 * completed after an interruption.
 */
final class RootfsRestore {
  private RootfsRestore() {}

  /** Creates a writable copy of the snapshot next to the current root. */
  static String prepare(ContainerPaths place, String snapshot) {
    return LxcShell.deleteTree(place, place.restored())
        + "\nbtrfs subvolume snapshot -- %s %s > /dev/null"
            .formatted(Shell.quote(snapshot), Shell.quote(place.restored()));
  }

  /** Moves the current root aside, and the restored one into its place. */
  static String swap(ContainerPaths place) {
    return "if [ -e %1$s ]; then mv --no-target-directory -- %1$s %2$s; fi\n%3$s"
        .formatted(Shell.quote(place.rootfs()), Shell.quote(place.replaced()), end(place));
  }

  /**
   * Completes the restore from any stage: the root that is in place is kept, and the one that it
   * replaced is deleted.
   */
  static String end(ContainerPaths place) {
    return """
        if [ ! -e %1$s ]; then
          mv --no-target-directory -- %2$s %1$s
        fi
        """
            .formatted(Shell.quote(place.rootfs()), Shell.quote(place.restored()))
        + LxcShell.deleteTree(place, place.restored())
        + "\n"
        + LxcShell.deleteTree(place, place.replaced());
  }
}
