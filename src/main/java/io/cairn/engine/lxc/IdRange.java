package io.cairn.engine.lxc;

import java.util.List;

/**
 * The range of host UIDs and GIDs in which unprivileged containers run.
 *
 * @param start the host ID of the container's root
 */
record IdRange(long start) {
  /** The number of IDs that a Linux system expects: 0 to 65535. */
  static final long COUNT = 65536;

  /** The first range that Debian allocates (login.defs(5), {@code SUB_UID_MIN}). */
  static final IdRange FIRST = new IdRange(100_000);

  IdRange next() {
    return new IdRange(start + COUNT);
  }

  /** The lines of lxc.container.conf(5). */
  String config() {
    return "lxc.idmap = u 0 %1$d %2$d%nlxc.idmap = g 0 %1$d %2$d%n".formatted(start, COUNT);
  }

  /** The line of subuid(5) and subgid(5). */
  String line() {
    return "root:" + start + ":" + COUNT + "\n";
  }

  /** The command prefix that runs a command as the container's root. */
  List<String> prefix() {
    return List.of(
        "lxc-usernsexec",
        "-m",
        "u:0:" + start + ":" + COUNT,
        "-m",
        "g:0:" + start + ":" + COUNT,
        "--");
  }
}
