package io.cairn.graph;

import java.util.Optional;

/**
 * A configuration file of a service, the same on all its nodes, or of a container.
 *
 * @param path absolute; one directory name may contain {@code *}, as for a version number
 * @param text empty if {@code from} names a file that cannot be read
 * @param from the file on the workstation, as the cluster file names it
 * @param validate a command that must succeed with the new file before it is put in place
 * @param restarts whether a change needs a restart of the service instead of a reload
 * @param onChange the command that runs after a change
 */
public record ServiceFile(
    String path,
    Optional<String> text,
    Optional<String> from,
    Permissions permissions,
    Optional<String> validate,
    boolean isSecret,
    boolean restarts,
    Optional<String> onChange) {
  /** The maximum size in bytes: every survey reads the file from every node. */
  public static final int LARGEST = 1 << 18;

  /**
   * The owner, group and mode of a file.
   *
   * @param mode four octal digits, as in {@code 0640}
   */
  public record Permissions(String owner, String group, String mode) {
    @Override
    public String toString() {
      return owner + ":" + group + " " + mode;
    }
  }

  /**
   * Whether systemd must read its unit files again after a change. Quadlet generates units from its
   * files only then (podman-systemd.unit(5)).
   */
  public boolean isUnitFile() {
    return path.contains("/systemd/system/") || path.contains("/containers/systemd/");
  }

  /** Without the text, which may be a secret. */
  @Override
  public String toString() {
    return "ServiceFile[" + path + "]";
  }
}
