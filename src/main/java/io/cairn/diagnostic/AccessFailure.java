package io.cairn.diagnostic;

import java.util.Optional;

/** The cause of a failed login or survey. Decisions use it; the message is only for people. */
public sealed interface AccessFailure {
  /** No usable reply: the node may be down, cut off or running. */
  record NoReply() implements AccessFailure {}

  /** A host key that is not in known_hosts. */
  record UnknownHostKey() implements AccessFailure {}

  /**
   * A host key other than the one in known_hosts.
   *
   * @param removal the command that ssh(1) suggests for removing the old key
   */
  record ChangedHostKey(Optional<String> fingerprint, Optional<String> removal)
      implements AccessFailure {}

  /** A login that did not become root, and so cannot see all state. */
  record NoRoot(String user, Sudo sudo) implements AccessFailure {}

  /** A password prompt of sudo(8) that nobody answered. */
  record NoPassword(String user) implements AccessFailure {}

  /** A node whose lock is held by another process. */
  record Locked() implements AccessFailure {}

  /** A hanging probe that all others depend on. */
  record ProbeBlocked() implements AccessFailure {}

  /** The reason why sudo(8) started no root shell. */
  enum Sudo {
    NEEDS_TERMINAL,
    WRONG_PASSWORD,
    NOT_INSTALLED,
    OTHER
  }

  /** Whether the failure shows that the node is up. An unverified host may be another server. */
  default boolean provesAlive() {
    return switch (this) {
      case NoRoot _, NoPassword _, Locked _, ProbeBlocked _ -> true;
      case NoReply _, UnknownHostKey _, ChangedHostKey _ -> false;
    };
  }
}
