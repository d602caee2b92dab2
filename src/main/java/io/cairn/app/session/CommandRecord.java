package io.cairn.app.session;

import io.cairn.app.revision.RecordStore;
import io.cairn.contract.HistoryEntry;
import io.cairn.run.Runner;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The history's entry for the command of one session. A command that runs nothing has none. */
public final class CommandRecord {
  private final RecordStore store;
  private Optional<HistoryEntry> entry = Optional.empty();
  private boolean isBegun;
  private boolean isUnfinished;

  CommandRecord(RecordStore store) {
    this.store = store;
  }

  /** Names the command; nothing is written yet. */
  void open(String command, String author) {
    entry =
        Optional.of(
            new HistoryEntry(
                UUID.randomUUID().toString(),
                Instant.now().truncatedTo(ChronoUnit.MILLIS),
                author,
                command,
                Optional.empty(),
                HistoryEntry.State.BEGUN,
                0));
  }

  /** Records the start of an apply, which counts as incomplete until {@link #applied}. */
  void beginApply(int revision) {
    entry = entry.map(each -> each.withRevision(revision));
    entry.ifPresent(store::add);
    isBegun = true;
    isUnfinished = true;
  }

  /** Notes that the nodes match that revision. */
  void applied(int revision) {
    entry = entry.map(each -> each.withRevision(revision));
    isBegun = true;
    isUnfinished = false;
  }

  /** Records the start and nothing more, for a command after which no node answers. */
  public void beginOnly() {
    entry.ifPresent(store::add);
    omit();
  }

  /** Leaves the command out of the history. */
  public void omit() {
    entry = Optional.empty();
  }

  /** Records the end. Only now, so that an emergency command never waits for the history. */
  void close(List<Runner.Report> runs) {
    int steps = runs.stream().mapToInt(run -> run.ended().size() + run.notStarted().size()).sum();
    if (isBegun || steps > 0) {
      // an apply repeats a step whose connection was lost
      boolean isComplete =
          isBegun ? !isUnfinished : runs.stream().allMatch(Runner.Report::isComplete);
      entry.ifPresent(each -> store.add(each.ended(isComplete, steps)));
    }
    omit();
  }
}
