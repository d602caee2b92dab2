package io.cairn.cluster.yaml;

import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Finding.Severity;
import io.cairn.diagnostic.Location;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;

/**
 * An error or warning about a cluster file, with enough detail to fix it.
 *
 * @param code the kind of problem; its id is stable
 * @param position its location
 * @param sourceLine the text of that line
 * @param width the number of characters concerned, from the position on; at least 1
 * @param seen what the file contains
 * @param wanted what it should contain
 * @param why why it matters; empty if the title explains it
 * @param correction the fix; a guess is a question, as in {@code did you mean 'over'?}; may be
 *     empty
 * @param isGuess whether the correction is such a question
 */
public record Problem(
    ProblemCode code,
    Position position,
    String sourceLine,
    int width,
    String seen,
    String wanted,
    String why,
    String correction,
    boolean isGuess) {
  public Problem {
    seen = IpAddress.shortenedIn(seen);
    wanted = IpAddress.shortenedIn(wanted);
    why = IpAddress.shortenedIn(why);
    correction = IpAddress.shortenedIn(correction);
  }

  public Severity severity() {
    return code.severity();
  }

  /** This problem with the actual and the expected value. */
  public Problem saw(String seen, String wanted) {
    return new Problem(code, position, sourceLine, width, seen, wanted, why, correction, isGuess);
  }

  /** This problem with the reason why it matters. */
  public Problem because(String why) {
    return new Problem(code, position, sourceLine, width, seen, wanted, why, correction, isGuess);
  }

  /** This problem with a fix. */
  public Problem correct(String correction) {
    return new Problem(code, position, sourceLine, width, seen, wanted, why, correction, false);
  }

  /** This problem with a question in place of a fix; an empty one is no guess. */
  public Problem guess(String question) {
    return new Problem(
        code, position, sourceLine, width, seen, wanted, why, question, !question.isEmpty());
  }

  /** This problem without its excerpt. */
  public Finding finding() {
    Location location = Location.of(position.toString());
    return new Finding(severity(), code, location, seen, wanted, why, correction);
  }

  /** The line with its number, and carets below the place: two lines, no line break at the end. */
  public String excerpt() {
    return ProblemText.excerpt(this);
  }

  /** The problem for people: title, position, source line with carets, and fix. */
  public String render() {
    return ProblemText.of(this);
  }
}
