package io.cairn.view.plan;

import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;

/**
 * The usual cause of a well-known error message.
 *
 * @param text the probable cause
 * @param remedy what to try first
 */
record LikelyCause(String text, String remedy) {
  private record Known(String words, LikelyCause cause) {}

  private static final List<Known> KNOWN =
      List.of(
          known(
              "No space left on device",
              "a file system of the node is full",
              "df --human-readable, and free some space"),
          known(
              "Read-only file system",
              "the file system was remounted read-only, usually after a disk error",
              "journalctl --dmesg --priority err"),
          known(
              "Input/output error",
              "a disk or its connection is failing",
              "journalctl --dmesg --priority err"),
          known(
              "Could not get lock /var/lib",
              "another package manager is running on the node",
              "wait until it has finished"),
          known(
              "Temporary failure resolving",
              "the node cannot resolve host names, or has no internet access",
              "resolvectl status, ip route"),
          known(
              "Unable to locate package",
              "the node's package lists are outdated or lack a component",
              "apt-get update, and look at /etc/apt/sources.list"),
          known(
              "Module drbd not found",
              "the running kernel has no drbd module, for example after a kernel upgrade without a reboot, or with a cloud kernel",
              "uname --kernel-release, and reboot into a kernel that has it"),
          known(
              "Device or resource busy",
              "the device is still in use on the node",
              "lsblk, findmnt, fuser --verbose --mount PATH"),
          known(
              "Permission denied",
              "the login on the node is not root, or a security module forbids it",
              "journalctl --grep denied"),
          known(
              "Connection refused",
              "nothing listens on the remote port, or a firewall rejects the connection",
              "ss --listening --tcp on the other node"));

  private static Known known(String words, String text, String remedy) {
    return new Known(words, new LikelyCause(text, remedy));
  }

  /** The cause that matches the reply's output; empty if none does. */
  static Optional<LikelyCause> of(Reply reply) {
    String said = reply.err() + "\n" + reply.out();
    return KNOWN.stream()
        .filter(known -> said.contains(known.words()))
        .map(Known::cause)
        .findFirst();
  }
}
