package io.cairn.web;

import io.cairn.app.change.ChangeRequest;
import io.cairn.app.port.UserException;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.UrlEncoded;

/** The fields of a form on the page. A wrong one causes a {@link UserException}. */
record ChangeForm(Fields fields) {
  /** Parses {@code application/x-www-form-urlencoded}. */
  static ChangeForm parse(String body) {
    Fields fields = new Fields(/* caseSensitive= */ true);
    try {
      UrlEncoded.decodeTo(body, fields::add, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new UserException("The form is malformed.", e);
    }
    return new ChangeForm(fields);
  }

  /** The id of the state that the form answers. */
  String id() {
    return field("id");
  }

  ChangeRequest request() {
    return switch (field("command")) {
      case "move" -> move(field("move").split(" ", -1));
      case "maintain" -> new ChangeRequest.Maintain(node(field("node")));
      case "maintain-done" -> new ChangeRequest.EndMaintenance(node(field("node")));
      case "pause" -> new ChangeRequest.Pause(layer(field("layer")));
      case "resume" -> new ChangeRequest.Resume(layer(field("layer")));
      case "snapshot" -> new ChangeRequest.Snapshot(layer(field("layer")), snapshot(field("name")));
      case "backup" -> new ChangeRequest.Backup(layerOrAll());
      case "restore-test" -> new ChangeRequest.RestoreTest(layerOrAll());
      case "apply" -> new ChangeRequest.Apply();
      default -> throw new UserException("The page cannot run this command.");
    };
  }

  private static ChangeRequest move(String[] names) {
    if (names.length != 2) {
      throw new UserException("A move needs a layer and a node.");
    }
    return new ChangeRequest.Move(layer(names[0]), node(names[1]));
  }

  private Optional<LayerName> layerOrAll() {
    return Optional.of(field("layer")).filter(name -> !name.isEmpty()).map(ChangeForm::layer);
  }

  private String field(String name) {
    List<String> values = fields.getValuesOrEmpty(name);
    if (values.size() != 1) {
      throw new UserException("The form needs one field '" + name + "'.");
    }
    return values.getFirst();
  }

  private static LayerName layer(String text) {
    require(LayerName.isValid(text), "layer", LayerName.RULE);
    return new LayerName(text);
  }

  private static NodeName node(String text) {
    require(NodeName.isValid(text), "node", NodeName.RULE);
    return new NodeName(text);
  }

  private static SnapshotName snapshot(String text) {
    require(SnapshotName.isValid(text), "snapshot", SnapshotName.RULE);
    return new SnapshotName(text);
  }

  private static void require(boolean isValid, String kind, String rule) {
    if (!isValid) {
      throw new UserException("The name of a " + kind + " is " + rule + ".");
    }
  }
}
