package io.cairn.app.change;

import io.cairn.app.ApplyCluster;
import io.cairn.app.ControlLayer;
import io.cairn.app.MaintainNode;
import io.cairn.app.ManageBackups;
import io.cairn.app.ManageSnapshots;
import io.cairn.app.MoveChoices;
import io.cairn.app.MoveLayer;
import io.cairn.app.file.SelectedNames;
import io.cairn.app.port.Result;
import io.cairn.app.session.Invocation;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** A change that may be requested on the web page. */
public sealed interface ChangeRequest {
  record Move(LayerName layer, NodeName to) implements ChangeRequest {}

  record Maintain(NodeName node) implements ChangeRequest {}

  record EndMaintenance(NodeName node) implements ChangeRequest {}

  record Pause(LayerName layer) implements ChangeRequest {}

  record Resume(LayerName layer) implements ChangeRequest {}

  record Snapshot(LayerName layer, SnapshotName name) implements ChangeRequest {}

  /** Without a layer, of all layers. */
  record Backup(Optional<LayerName> layer) implements ChangeRequest {}

  /** Without a layer, of all layers. */
  record RestoreTest(Optional<LayerName> layer) implements ChangeRequest {}

  record Apply() implements ChangeRequest {}

  /** The command that does the same. No valid name needs quoting. */
  default String command() {
    return switch (this) {
      case Move(var layer, var to) -> "cairn move " + layer + " " + to;
      case Maintain(var node) -> "cairn maintain " + node;
      case EndMaintenance(var node) -> "cairn maintain " + node + " --done";
      case Pause(var layer) -> "cairn pause " + layer;
      case Resume(var layer) -> "cairn resume " + layer;
      case Snapshot(var layer, var name) -> "cairn snapshot create " + layer + " " + name;
      case Backup(var layer) -> "cairn backup run" + layer.map(it -> " " + it).orElse("");
      case RestoreTest(var layer) -> "cairn backup verify" + layer.map(it -> " " + it).orElse("");
      case Apply() -> "cairn apply";
    };
  }

  /** Calls the use case of that command. */
  default Result run(Invocation invocation) {
    return switch (this) {
      case Move(var layer, var to) ->
          new MoveLayer(invocation, layer.text(), to.text(), MoveChoices.DEFAULT).run();
      case Maintain(var node) ->
          new MaintainNode(invocation, node.text(), MoveChoices.DEFAULT).begin();
      case EndMaintenance(var node) ->
          new MaintainNode(invocation, node.text(), MoveChoices.DEFAULT).end();
      case Pause(var layer) ->
          new ControlLayer(invocation, layer.text(), /* isDryRun= */ false).pause();
      case Resume(var layer) ->
          new ControlLayer(invocation, layer.text(), /* isDryRun= */ false).resume();
      case Snapshot(var layer, var name) ->
          new ManageSnapshots(invocation, /* isDryRun= */ false)
              .create(layer.text(), name.text(), Optional.empty());
      case Backup(var layer) -> new ManageBackups(invocation, layer.map(LayerName::text)).run();
      case RestoreTest(var layer) ->
          new ManageBackups(invocation, layer.map(LayerName::text)).verify();
      case Apply() -> new ApplyCluster(invocation).run(SelectedNames.ALL);
    };
  }
}
