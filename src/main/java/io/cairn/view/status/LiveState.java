package io.cairn.view.status;

import io.cairn.contract.Context;
import io.cairn.graph.KnownSizes;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The live state of the nodes, which {@code --live} adds to a view.
 *
 * @param sizes of the layers by node, as the engines measure or compute them
 */
public record LiveState(Status status, Differences differences, Map<NodeName, KnownSizes> sizes) {
  public LiveState {
    sizes = Map.copyOf(sizes);
  }

  /** Queries every engine, for a view of the selection. */
  public static LiveState of(Context context, Selection selection) {
    Map<NodeName, KnownSizes> sizes = new LinkedHashMap<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      sizes.put(
          node, new KnownSizes(context.cluster(), node, backing -> context.size(backing, node)));
    }
    return new LiveState(
        Status.of(context, selection), Differences.of(Planner.plan(context)), sizes);
  }

  public Optional<Size> size(LayerName layer, NodeName node) {
    return Optional.ofNullable(sizes.get(node)).flatMap(known -> known.of(layer));
  }
}
