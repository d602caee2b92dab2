package io.cairn.view;

import io.cairn.contract.StoredBackup;
import io.cairn.view.format.Json;
import java.util.List;

/** The JSON view of backups. */
public final class BackupJson {
  private BackupJson() {}

  /** All backups as one JSON object. */
  public static String of(List<StoredBackup> backups) {
    return Json.text(
        Json.object()
            .set(
                "backups",
                Json.array(
                    backups,
                    backup ->
                        Json.object()
                            .put("layer", backup.layer().text())
                            .put("id", backup.id())
                            .put("begun", backup.begun().toString())
                            .put("node", backup.node().orElse(null))
                            .put("complete", backup.isComplete()))));
  }
}
