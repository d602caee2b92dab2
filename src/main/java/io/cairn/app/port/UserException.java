package io.cairn.app.port;

import io.cairn.diagnostic.Finding;

/** An error that the user can correct; shown as its message alone, without a stack trace. */
public final class UserException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UserException(String message) {
    super(message);
  }

  public UserException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The error for a plan that the operator declined. */
  public static UserException notApproved() {
    return new UserException("not approved; nothing was changed.");
  }

  /** A request that cannot be met, with the correction. */
  public static UserException refused(String why, String correction) {
    return new UserException(why + "\n" + correction + "\nNothing was changed.");
  }

  /** The error for a finding that prevents the next plan. */
  public static UserException refused(Finding obstacle) {
    return new UserException(
        "%s: %s. %s\n%s"
            .formatted(obstacle.code(), obstacle.seen(), obstacle.why(), obstacle.correction()));
  }
}
