package io.cairn.app.port;

import io.cairn.diagnostic.Finding;
import io.cairn.operate.ClusterConnection;
import io.cairn.run.Journal;

/** The listener for one session's surveys and runs; also the source of a request to stop. */
public interface ProgressListener extends ClusterConnection.Watcher, Pausable, AutoCloseable {
  /** A factory of one listener for each session. */
  @FunctionalInterface
  interface Factory {
    /**
     * A listener that records in that journal.
     *
     * @param isSilent whether the caller draws the screen itself
     */
    ProgressListener open(Journal journal, boolean isSilent);
  }

  /** Makes an interruption run that action and exit normally. */
  void onInterruption(Runnable action);

  @Override
  default void refuse(Finding obstacle) {
    throw UserException.refused(obstacle);
  }

  @Override
  void close();
}
