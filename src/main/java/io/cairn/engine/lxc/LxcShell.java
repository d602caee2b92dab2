package io.cairn.engine.lxc;

import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.graph.Lxc;
import io.cairn.shell.Shell;
import java.util.Optional;

/** Pieces of shell that several steps are made of. */
final class LxcShell {
  private LxcShell() {}

  /**
   * Sets {@code state}: RUNNING, STOPPED, FROZEN, ..., or {@code none} for an unknown container.
   */
  static String state(Lxc layer) {
    return "state=$("
        + info(layer, "--state")
        + " 2>/dev/null | sed 's/^State: *//')\n"
        + "state=${state:-none}";
  }

  /** Prints the addresses of the running container, one per line. */
  static String addresses(Lxc layer) {
    return info(layer, "--ips") + " 2>/dev/null | sed 's/^IP: *//'";
  }

  /**
   * The prefix for a command that runs in the container. It closes the file descriptors that
   * lxc-attach would pass on (attach.c closes none): the connection to Cairn, Cairn's lock, and
   * directories of the node.
   */
  static String attach(Lxc layer) {
    return "lxc-attach 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- --lxcpath=%s --name=%s --clear-env --"
        .formatted(ContainerPaths.REGISTRY, layer.name());
  }

  /**
   * The test for {@code ready}, run inside; empty where none is declared. In a frozen container the
   * timeout inside would be frozen too.
   */
  static Optional<String> ready(Lxc layer) {
    return layer
        .ready()
        .map(ready -> "timeout -k 1 13 " + attach(layer) + " " + ReadinessProbe.inContainer(ready));
  }

  static String info(Lxc layer, String what) {
    return "lxc-info --lxcpath=%s --name=%s --no-humanize %s"
        .formatted(ContainerPaths.REGISTRY, layer.name(), what);
  }

  /** A condition: a directory with inode 256 on Btrfs is the root of a subvolume. */
  static String isSubvolume(String path) {
    return "[ ! -L %1$s ] && [ \"$(stat --file-system --format=%%T -- %1$s):$(stat --format=%%i -- %1$s)\" = btrfs:256 ]"
        .formatted(Shell.quote(path));
  }

  /**
   * Deletes a directory, if it exists, with its subvolumes, innermost first.
   *
   * <p>{@code rm} alone cannot delete a subvolume that contains another or is read-only.
   */
  static String deleteTree(ContainerPaths place, String path) {
    String quoted = Shell.quote(path);
    String subvolumes =
        place.hasSubvolumes()
            ? "find %s -depth -type d -inum 256 -exec btrfs subvolume delete -- {} + > /dev/null\n"
                .formatted(quoted)
            : "";
    return "if [ -e %1$s ]; then\n%2$srm --recursive --force -- %1$s\nfi"
        .formatted(quoted, subvolumes);
  }
}
