package io.cairn.contract.fact;

import java.util.List;
import java.util.Optional;

/** The mount table of a node, in mount order. */
public record Mounts(List<Mount> all) {
  public Mounts {
    all = List.copyOf(all);
  }

  /**
   * One mount.
   *
   * @param source the device as the kernel names it, without a subvolume in brackets
   * @param usedBytes and {@code totalBytes} as statfs counts them
   */
  public record Mount(
      String target,
      String source,
      String type,
      List<String> options,
      long usedBytes,
      long totalBytes) {
    public Mount {
      options = List.copyOf(options);
    }

    /** False for all mounts while statfs blocks on one, such as that of a dead file server. */
    public boolean hasSizes() {
      return totalBytes > 0;
    }
  }

  /** The topmost mount at exactly that path. */
  public Optional<Mount> at(String target) {
    return all.reversed().stream().filter(mount -> mount.target().equals(target)).findFirst();
  }
}
