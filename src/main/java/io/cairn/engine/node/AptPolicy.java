package io.cairn.engine.node;

import java.util.Optional;

/** A parser for the output of {@code apt-cache policy} (apt-cache(8)). */
final class AptPolicy {
  private AptPolicy() {}

  /**
   * Whether apt could install that package; a package missing from the output is unknown to apt.
   */
  static boolean hasCandidate(String policy, String name) {
    Optional<String> candidate =
        policy
            .lines()
            .dropWhile(line -> !line.equals(name + ":"))
            .skip(1)
            .takeWhile(line -> line.startsWith(" "))
            .map(String::strip)
            .filter(line -> line.startsWith("Candidate: "))
            .findFirst();
    return candidate.filter(line -> !line.equals("Candidate: (none)")).isPresent();
  }
}
