package io.cairn.contract.step;

/**
 * Cairn's lock files on a node. Whoever can open a file can lock it (flock(2)), so they are in a
 * directory that only root can enter.
 */
public final class Locks {
  public static final String DIRECTORY = "/run/cairn/lock";

  /** Shell that creates the directory, which is gone after each boot. */
  public static final String CREATE = "install -d -m 700 " + DIRECTORY;

  /** Held by the command that changes the node. */
  public static final String NODE = DIRECTORY + "/cairn.lock";

  private Locks() {}
}
