package io.cairn.graph.policy;

import io.cairn.graph.unit.Size;
import java.util.Optional;

/**
 * How much of a node's memory its containers and VMs may have.
 *
 * @param reserve for everything else on the node; empty for a tenth, up to {@link #LARGEST_RESERVE}
 * @param overcommit by how much the guests may exceed the rest
 */
public record MemoryPolicy(Optional<Size> reserve, Size overcommit) {
  public static final MemoryPolicy DEFAULT = new MemoryPolicy(Optional.empty(), new Size(0));

  /** The limit of the default reserve: the system's own needs hardly grow with the server. */
  public static final Size LARGEST_RESERVE = Size.mebibytes(4096);
}
