package io.cairn.engine.drbd.command;

import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.shell.Script;

/**
 * The script that DRBD runs on a sync target before and after a resync.
 *
 * <p>DRBD waits for the before handler, and receives no writes from the peer meanwhile
 * (drbd_worker.c, {@code drbd_start_resync}). So the handler has a time limit, and a snapshot that
 * LVM completes later is removed.
 */
public final class ResyncScript {
  /**
   * In seconds. The peer drops a connection on which a write waits for {@code timeout} times {@code
   * ko-count}: 6 s times 7 (drbd.conf-8.4(5)).
   */
  private static final int LIMIT = 20;

  private ResyncScript() {}

  /** The script, syntax-checked before it is installed. */
  public static ManagedFile file() {
    return ManagedFile.whole(
            DrbdPaths.RESYNC_SCRIPT,
            Script.resource(ResyncScript.class, "resync.sh")
                .withShell("limitSeconds", LIMIT)
                .withShell("snapshotName", SnapshotTags.BEFORE_RESYNC.text())
                .withShell("snapshotTag", SnapshotTags.TAG)
                .withShell("resyncTag", SnapshotTags.RESYNC)
                .withShell("takenTag", SnapshotTags.TAKEN + SnapshotTags.NOW)
                .withShell("shellcheck", "shellcheck")
                .text())
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }
}
