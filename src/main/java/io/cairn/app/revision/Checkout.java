package io.cairn.app.revision;

import io.cairn.app.file.ClusterSource;
import java.util.Optional;

/**
 * The directory of the cluster file, and the revisions that it has seen. Content cannot tell an old
 * file from an edited one, so this asks where the file came from.
 */
public record Checkout(ClusterSource source) {
  /** Whether those inputs are the local ones, in the journal, or in git's history. */
  public boolean hasSeen(Inputs applied, Inputs local) {
    if (applied.areIn(local.text(), local::digestOf)) {
      return true;
    }
    Optional<GitHistory> git = GitHistory.of(source.path());
    return source.journal().hasSeen(applied.digest(), head(git))
        || git.filter(history -> history.contains(applied, local)).isPresent();
  }

  /** Notes the inputs in the journal. Under git, that counts until HEAD changes. */
  public void markSeen(Inputs inputs) {
    source.journal().saw(inputs.digest(), head(GitHistory.of(source.path())));
  }

  private static String head(Optional<GitHistory> git) {
    return git.map(GitHistory::head).orElse("");
  }
}
