package io.cairn.app.change;

import io.cairn.contract.Context;
import io.cairn.contract.LayerState;
import io.cairn.engine.address.AddressMove;
import io.cairn.engine.backup.BackupOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.LayerControl;
import io.cairn.operate.Snapshots;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The layers and nodes that are offered for each kind of change. Only planning shows whether a
 * change is possible now.
 */
public record ChangeChoices(
    List<ChangeRequest.Move> moves,
    List<NodeName> nodes,
    List<LayerName> pausable,
    List<LayerName> snapshots,
    List<LayerName> backups) {

  /** The choices in the state of that context's survey, whose layer states are given. */
  public static ChangeChoices of(Context context, List<LayerState> states) {
    Cluster cluster = context.cluster();
    return new ChangeChoices(
        moves(cluster, states),
        List.copyOf(cluster.nodes().keySet()),
        cluster.layers().values().stream().filter(LayerControl::supports).map(Layer::name).toList(),
        cluster.layers().values().stream()
            .filter(new Snapshots(context)::supports)
            .map(Layer::name)
            .toList(),
        cluster.backup().stream()
            .flatMap(backup -> BackupOperations.all(cluster, backup).stream())
            .map(Layer::name)
            .toList());
  }

  private static List<ChangeRequest.Move> moves(Cluster cluster, List<LayerState> states) {
    Set<ChangeRequest.Move> needless =
        states.stream()
            .filter(LayerState::isInUse)
            .map(state -> new ChangeRequest.Move(state.layer(), state.node()))
            .collect(Collectors.toSet());
    return cluster.layers().values().stream()
        .filter(
            layer ->
                (layer instanceof Drbd resource && !resource.isShared())
                    || AddressMove.isMovable(layer, cluster))
        .flatMap(
            layer ->
                cluster.nodesOf(layer).stream().map(to -> new ChangeRequest.Move(layer.name(), to)))
        .filter(move -> !needless.contains(move))
        .toList();
  }
}
