package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * The mount of a GlusterFS volume.
 *
 * @param options mount options beyond the defaults
 */
public record GlusterMount(
    LayerName name, Below over, List<NodeName> declaredNodes, String mount, List<String> options)
    implements GlusterLayer {
  public GlusterMount {
    declaredNodes = List.copyOf(declaredNodes);
    options = List.copyOf(options);
  }

  @Override
  public Optional<String> label() {
    return Optional.of(mount);
  }

  @Override
  public String type() {
    return "gluster";
  }
}
