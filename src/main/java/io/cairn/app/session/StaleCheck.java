package io.cairn.app.session;

import io.cairn.app.port.UserException;
import io.cairn.app.revision.Checkout;
import io.cairn.app.revision.Inputs;
import io.cairn.app.revision.LastRevisions;
import io.cairn.app.revision.Revision;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The comparison of a checkout with the nodes' last revision.
 *
 * @param local the checkout's inputs, before any edit by the command
 */
public record StaleCheck(Invocation invocation, LastRevisions last, Inputs local) {
  private static final int MOST_LINES = 200;

  /** Reads the last revisions; the session must have surveyed the nodes. */
  public static StaleCheck of(Session session, String text) {
    LastRevisions last = session.records().last();
    return new StaleCheck(session.invocation(), last, last.inputs(text, session.cluster()));
  }

  /** For an emergency command: one warning at most, whatever fails. */
  static void warnOnly(Session session) {
    try {
      of(session, session.invocation().source().text())
          .unseen()
          .forEach(
              revision ->
                  session
                      .reporter()
                      .warn(
                          notSeen(revision)
                              + " This command has used your file; 'cairn pull' fetches the other."));
    } catch (RuntimeException e) {
      session
          .reporter()
          .warn("the file was not compared with the last revision: " + e.getMessage());
    }
  }

  /** The last revision unless it was seen; all of them if the nodes disagree. */
  private List<Revision> unseen() {
    List<Revision> newest = last.newest();
    Checkout checkout = new Checkout(invocation.source());
    return newest.size() == 1 && checkout.hasSeen(newest.getFirst().inputs(), local)
        ? List.of()
        : newest;
  }

  private static String notSeen(Revision revision) {
    return "this checkout has not seen " + revision.title() + ".";
  }

  /** Shows the author and the difference of a revision that was not seen; false without one. */
  public boolean show() {
    List<Revision> unseen = unseen();
    if (unseen.size() > 1) {
      invocation.reporter().warn("the nodes disagree about revision " + last.highest() + ".");
    }
    for (Revision revision : unseen) {
      List<String> changes = revision.inputs().changesTo(local);
      invocation
          .reporter()
          .warn(
              notSeen(revision)
                  + (changes.isEmpty() ? "" : " From that revision (-) to this checkout (+):")
                  + changes.stream()
                      .limit(MOST_LINES)
                      .map(line -> "\n  " + line)
                      .collect(Collectors.joining())
                  + (changes.size() > MOST_LINES
                      ? "\n  and " + (changes.size() - MOST_LINES) + " more lines"
                      : ""));
    }
    return !unseen.isEmpty();
  }

  /**
   * Ends the command if the checkout is stale, and the nodes' copy or the operator refuses that.
   *
   * @param over the revision that the operator has agreed to replace; 0 for none
   * @param isApproved whether the plan was approved in advance, so that nobody is asked
   * @return false if it is stale, and there is nobody to ask
   */
  boolean require(int over, boolean isApproved) {
    int number = last.highest();
    if (!show() || over == number) {
      return true;
    }
    if (over != 0 || last.newest().stream().anyMatch(Revision::refusesStale)) {
      throw UserException.refused(
          over != 0
              ? "the last revision is %d, not %d.".formatted(number, over)
              : "revision " + number + " has 'stale: refuse'.",
          "Update this checkout with 'git pull', or run 'cairn pull' in an empty directory. To replace the revision: cairn apply --over "
              + number);
    }
    if (!isApproved && !invocation.frontend().approver().isInteractive()) {
      return false;
    }
    if (!isApproved) {
      invocation.requireAgreement("Continue with this checkout? Only 'yes' is accepted:", "yes");
    }
    return true;
  }

  /** Ends the command if another file was applied since a plan was saved with that pin. */
  public void requirePinned(String pin) {
    for (Revision revision : last.newest()) {
      if (!pin.equals(last.id()) && !revision.inputs().digest().equals(local.digest())) {
        throw new UserException(
            revision.title()
                + " was applied after the plan was saved. Plan again. Nothing was changed.");
      }
    }
  }
}
