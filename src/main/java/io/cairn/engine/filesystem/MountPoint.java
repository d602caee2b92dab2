package io.cairn.engine.filesystem;

import java.util.List;

/** The state of a mount point's path. */
sealed interface MountPoint {
  /** A file system is mounted there, and hides the directory. */
  record Mounted() implements MountPoint {}

  /** The path does not exist. */
  record Absent() implements MountPoint {}

  /**
   * A directory that nothing is mounted on.
   *
   * @param protection whether the directory is immutable
   * @param entries the names of its first few entries
   */
  record Directory(Protection protection, List<String> entries) implements MountPoint {
    public Directory {
      entries = List.copyOf(entries);
    }
  }

  /** The path is not a directory, or its state could not be read. */
  record Unknown(String why) implements MountPoint {}

  /**
   * The immutable flag of a directory, which stops even root from writing (chattr(1) {@code +i}).
   */
  enum Protection {
    IMMUTABLE,
    WRITABLE
  }
}
