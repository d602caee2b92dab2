package io.cairn.contract;

import io.cairn.diagnostic.Code;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;

/**
 * What a node can tell without Cairn about findings that prevent a takeover. Both nodes run the
 * script. A resource fails back only if the active node prints each line that the preferred node
 * prints.
 *
 * @param codes the findings that the script stands for
 */
public record FailbackCheck(List<Code> codes, String script) {
  public FailbackCheck {
    codes = List.copyOf(codes);
  }

  public FailbackCheck(Code code, String script) {
    this(List.of(code), script);
  }

  /** An engine with such checks. */
  public interface Source extends Engine {
    /** The checks for these layers, which move together, and may belong to any engine. */
    List<FailbackCheck> failbackChecks(List<Layer> moving, NodeName node, Cluster cluster);
  }
}
