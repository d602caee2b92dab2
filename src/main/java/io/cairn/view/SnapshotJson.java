package io.cairn.view;

import io.cairn.contract.snapshot.Snapshot;
import io.cairn.view.format.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON view of snapshots. */
public final class SnapshotJson {
  private SnapshotJson() {}

  /** All snapshots as one JSON object. */
  public static String of(List<Snapshot> snapshots) {
    ObjectNode all = Json.object();
    all.set("snapshots", Json.array(snapshots, SnapshotJson::json));
    return Json.text(all);
  }

  private static JsonNode json(Snapshot snapshot) {
    ObjectNode object =
        Json.object()
            .put("layer", snapshot.layer().text())
            .put("name", snapshot.name().toString())
            .put("node", snapshot.node().text())
            .put("created", snapshot.created());
    snapshot.schedule().ifPresent(period -> object.put("every", period));
    snapshot.room().ifPresent(room -> object.set("room", json(room)));
    return object;
  }

  private static JsonNode json(Snapshot.Space room) {
    ObjectNode object = Json.object().put("size", room.size().bytes());
    room.used().ifPresent(percent -> object.put("percent", percent));
    return object.put("lost", room.validity() == Snapshot.Validity.LOST);
  }
}
