package io.cairn.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cairn.contract.StoredBackup;
import org.junit.jupiter.api.Test;

class BackupOperationsTest {
  @Test
  void aMarkedBackupIsIncompleteAndItsMarkIsNoBackup() {
    String snapshots =
        """
        [{"time":"2026-12-01T02:00:00Z","tags":["data"],"short_id":"11111111"},
         {"time":"2026-12-02T02:00:00Z","tags":["data"],"short_id":"22222222"},
         {"time":"2026-12-02T02:01:00Z","tags":["_incomplete:22222222"],"short_id":"33333333"}]""";
    assertThat(BackupOperations.copies(snapshots).orElseThrow())
        .extracting(StoredBackup::id, StoredBackup::isComplete)
        .containsExactly(tuple("11111111", true), tuple("22222222", false));
  }

  @Test
  void aBackupThatNamesItsRunIsCompleteOnlyWithTheMarkerOfThatRun() {
    String snapshots =
        """
        [{"time":"2026-12-01T02:00:00Z","excludes":["/cairn-backup-a1"],"tags":["data"],"short_id":"11111111"},
         {"time":"2026-12-01T02:01:00Z","tags":["_complete:a1"],"short_id":"22222222"},
         {"time":"2026-12-02T02:00:00Z","excludes":["/cairn-backup-b2"],"tags":["data"],"short_id":"33333333"}]""";
    assertThat(BackupOperations.copies(snapshots).orElseThrow())
        .extracting(StoredBackup::id, StoredBackup::isComplete)
        .containsExactly(tuple("11111111", true), tuple("33333333", false));
  }
}
