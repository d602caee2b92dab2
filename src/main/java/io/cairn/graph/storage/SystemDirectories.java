package io.cairn.graph.storage;

import java.util.List;
import java.util.Optional;

/**
 * The directories that a node needs before its layers start, and as a standby. /home has the keys
 * for its SSH logins. /srv, /opt, /mnt and /media are the administrator's.
 */
public final class SystemDirectories {
  /** A mount on or below these directories would hide system files (hier(7)). */
  private static final List<String> SYSTEM =
      List.of(
          "/bin",
          "/boot",
          "/dev",
          "/etc",
          "/lib",
          "/lib32",
          "/lib64",
          "/libx32",
          "/proc",
          "/root",
          "/run",
          "/sbin",
          "/sys",
          "/tmp",
          "/usr",
          "/var/lib/cairn",
          "/var/lib/dpkg",
          "/var/lib/lxc",
          "/var/lib/systemd",
          "/var/run");

  /** A mount on these directories would hide system files; their subdirectories are allowed. */
  private static final List<String> SYSTEM_ITSELF =
      List.of("/home", "/var", "/var/cache", "/var/lib", "/var/log", "/var/spool", "/var/tmp");

  private SystemDirectories() {}

  /** The system directory whose files a mount at that path would hide. */
  public static Optional<String> hiddenBy(String mount) {
    return SYSTEM.stream()
        .filter(directory -> (mount + "/").startsWith(directory + "/"))
        .findFirst()
        .or(() -> Optional.of(mount).filter(SYSTEM_ITSELF::contains));
  }
}
