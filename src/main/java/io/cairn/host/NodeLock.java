package io.cairn.host;

import io.cairn.contract.step.Locks;
import io.cairn.shell.Script;

/** The lock that a connection takes on its node. */
public sealed interface NodeLock {
  /**
   * The lock file on a node; held with flock(2) as long as the connection, or a script left behind
   * by it, lives.
   */
  String LOCK = Locks.NODE;

  /** The lock file of earlier versions, and of the scripts that they installed on the node. */
  String LEGACY_LOCK = "/run/lock/cairn.lock";

  /** The line that the shell prints when it is only waiting for the lock. */
  String CLAIMING = "waiting for the claim";

  /** No lock: the connection only reads, and others may work on the node at the same time. */
  record Reading() implements NodeLock {}

  /**
   * The exclusive lock for changes.
   *
   * @param holder its owner, shown to whoever is refused next
   */
  record Changing(String holder) implements NodeLock {}

  /**
   * A script that prints who holds the node lock and since when. It prints nothing if the lock is
   * free, or held by the connection that runs the script.
   */
  static String question() {
    // a shared lock, held for a moment: it never waits, and a process that takes the exclusive lock
    // waits longer than that
    return """
        if [ -z "${CAIRN_CLAIMED:-}" ] && [ -r %1$s ] && ! flock --shared --nonblock %1$s true; then
          cat %1$s.holder
        fi"""
        .formatted(LOCK);
  }

  /** The script that the remote shell runs first. */
  default String script() {
    return switch (this) {
      case Reading _ -> ":";
      case Changing(String holder) ->
          Script.resource(NodeLock.class, "node-lock.sh")
              .withoutFinalNewline()
              .withShell("lock", LOCK)
              .with("holder", holder)
              .withShell("noRoot", LoginErrors.NO_ROOT)
              .withShell("busy", LoginErrors.BUSY)
              .withShell("claiming", CLAIMING)
              .withShell("createLocks", Locks.CREATE)
              .withShell("formerLock", LEGACY_LOCK)
              .text();
    };
  }
}
