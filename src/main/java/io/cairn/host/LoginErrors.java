package io.cairn.host;

import io.cairn.diagnostic.AccessFailure;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parser for the error output of ssh(1), sudo(8) and node-lock.sh. */
public final class LoginErrors {
  /** The start of the message for a login that is not root; the user follows. */
  public static final String NO_ROOT = "Cairn needs root there";

  /** The start of node-lock.sh's message for a lock that is taken; the holder follows. */
  public static final String BUSY = "another Cairn works on this node";

  private static final Pattern USER = Pattern.compile("logged in as ([^:\\s]+)");

  private LoginErrors() {}

  /** The cause of a closed connection. A message from the node itself takes precedence. */
  public static AccessFailure parse(String errors) {
    if (errors.contains(NO_ROOT)) {
      Matcher user = USER.matcher(errors);
      return new AccessFailure.NoRoot(user.find() ? user.group(1) : "that user", sudo(errors));
    }
    if (errors.contains(BUSY)) {
      return new AccessFailure.Locked();
    }
    if (errors.contains("Host key verification failed")) {
      return errors.contains("IDENTIFICATION HAS CHANGED")
          ? new AccessFailure.ChangedHostKey(fingerprint(errors), removal(errors))
          : new AccessFailure.UnknownHostKey();
    }
    return new AccessFailure.NoReply();
  }

  static AccessFailure.Sudo sudo(String errors) {
    if (errors.contains("have a tty")) {
      return AccessFailure.Sudo.NEEDS_TERMINAL;
    }
    if (errors.contains("incorrect") || errors.contains("attempts")) {
      return AccessFailure.Sudo.WRONG_PASSWORD;
    }
    return errors.contains("not found")
        ? AccessFailure.Sudo.NOT_INSTALLED
        : AccessFailure.Sudo.OTHER;
  }

  private static Optional<String> fingerprint(String errors) {
    return errors
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("SHA256:"))
        .map(line -> line.replaceAll("\\.$", ""))
        .findFirst();
  }

  private static Optional<String> removal(String errors) {
    return errors
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("ssh-keygen "))
        .findFirst();
  }
}
