package io.cairn.contract.systemd;

/**
 * The processes that keep a file system mounted after its unit has stopped. An unmount does not
 * reach a private copy in another mount namespace, such as a Docker volume (mount_namespaces(7)).
 */
public final class MountHolders {
  /**
   * Shell that prints their IDs. It prints none while the node's own namespace has the file system,
   * as in a bind mount: every process would count. {@code $device} is the mount source in
   * proc_pid_mountinfo(5).
   */
  public static final String PIDS =
      """
      grep -qs " - [^ ]* $device " /proc/1/mountinfo ||
        grep -ls " - [^ ]* $device " /proc/[0-9]*/mountinfo | cut -d / -f 3""";

  private MountHolders() {}
}
