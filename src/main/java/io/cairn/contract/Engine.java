package io.cairn.contract;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * Cairn's knowledge of one subsystem (DRBD, LVM, Pacemaker, ...): its probes, plan, findings and
 * states. An engine is pure: it reads declared and observed values and returns values.
 *
 * <p>Everything else is opt-in: {@link LayerEngine} and its subtypes, {@link NodeLifecycle}.
 */
public interface Engine {
  /** One word, as in {@code drbd}; the prefix of the engine's probes. */
  String name();

  /** The probes for that node; the survey joins those of all engines into one script. */
  List<Probe> probes(Cluster cluster, NodeName node);

  /**
   * This engine in the short survey of {@code cairn failover}; empty if it has neither a step of a
   * takeover nor a finding against one. Its rules are then omitted with its probes, so that none of
   * them takes a skipped fact for an absent one.
   */
  default Optional<Engine> forFailover() {
    return Optional.of(this);
  }

  /** The steps from the observed to the declared state; empty where nothing differs. */
  List<Step> plan(Context context);

  /** The states of the nodes themselves, beside their layers, for {@code status}. */
  default List<NodeState> nodeStates(Context context) {
    return List.of();
  }

  /** The ports that must be reachable on that node. */
  default List<FirewallPorts> ports(NodeName node, Context context) {
    return List.of();
  }

  /** The findings that follow from the cluster file alone. */
  default List<Finding> check(Cluster cluster) {
    return List.of();
  }

  /** The findings that a plan would not repair; an error stops {@code apply}. */
  default List<Finding> check(Context context) {
    return List.of();
  }
}
