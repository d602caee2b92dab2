package io.cairn.provider.lab.local;

import io.cairn.graph.unit.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The check for free space on this computer's disks, before much of it is used. */
public final class DiskSpace {
  private DiskSpace() {}

  /**
   * Fails if the directory has too little free space.
   *
   * @param purpose for the message, as in {@code build the node image}
   */
  public static void require(Path directory, Size needed, String purpose) {
    try {
      Files.createDirectories(directory);
      // a FileStore needs the file system's mount point, which a program in a chroot may not see
      Size free = new Size(directory.toFile().getUsableSpace());
      if (free.compareTo(needed) < 0) {
        throw new LabFailure(
            """
            There is too little space on this computer's disk to %s: %s in %s, and it takes %s.
            Free up space there, or choose another directory with the variable XDG_CACHE_HOME (images) or XDG_STATE_HOME (labs)."""
                .formatted(purpose, free, directory, needed));
      }
    } catch (IOException e) {
      throw new LabFailure("Could not create the directory " + directory, e);
    }
  }
}
