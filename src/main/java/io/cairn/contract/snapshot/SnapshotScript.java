package io.cairn.contract.snapshot;

import io.cairn.contract.step.Locks;
import io.cairn.contract.step.ManagedFile;
import io.cairn.shell.Script;

/**
 * The common part of the scripts that take a layer's scheduled snapshots (POSIX sh with GNU
 * coreutils): it decides when a snapshot is due, and which ones to prune.
 *
 * <p>Each engine supplies these functions to list, take and delete snapshots:
 *
 * <pre>
 * look                 reads the existing snapshots, or ends the script
 * of_schedule EVERY    prints the names of the snapshots of one schedule, the oldest first; each ends
 *                      in -TIME, in the format of {@code $stamp}
 * take EVERY           takes a snapshot named for the time {@code $stamp}, or fails
 * delete NAME          deletes a snapshot
 * </pre>
 */
public final class SnapshotScript {
  private SnapshotScript() {}

  /**
   * A script whose arguments after the shift are schedules, as in {@code 1h:3600:24}.
   *
   * @param begin comments, and the handling of the first arguments
   * @param functions the engine's shell functions
   */
  public static ManagedFile of(String path, String begin, String functions) {
    return ManagedFile.whole(path, begin + COMMON + functions + MAIN)
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  private static final String COMMON =
      Script.resource(SnapshotScript.class, "schedule-common.sh")
          .withShell("lock", Locks.NODE)
          .text();

  private static final String MAIN =
      """

      @CREATE@
      now=$(date +%s)
      stamp=$(stamp "$now")
      look
      for schedule in "$@"; do
        every=${schedule%%:*} keep=${schedule##*:} seconds=${schedule#*:}
        if is_due "$(of_schedule "$every" | tail -n 1)" "${seconds%:*}"; then
          take "$every" || fail "no snapshot every $every"
          look
        fi
        for old in $(of_schedule "$every" | head -n "-$keep"); do delete "$old"; done
      done
      exit "$status"
      """
          .replace("@CREATE@", Locks.CREATE);
}
