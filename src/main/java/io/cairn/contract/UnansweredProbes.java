package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The handling of probes that did not answer. An engine reads a missing reply like an empty one, so
 * its conclusions are replaced here: unknown is never treated as absent.
 *
 * <p>A probe concerns all that its engine reports of the node, except that {@code drbd:r0} does not
 * concern r1 where {@code drbd:r1} answered.
 */
public record UnansweredProbes(Context context) {

  /** One error for each node with a probe that did not answer. */
  public List<Finding> findings() {
    return nodes().map(this::finding).toList();
  }

  /** The errors for those of the layer's nodes on which its state is unknown. */
  public List<Finding> findings(Layer layer) {
    Engine engine = context.engines().of(layer);
    return context.cluster().nodesOf(layer).stream()
        .filter(node -> missing(engine, node, layer.name()).isPresent())
        .map(this::finding)
        .toList();
  }

  /** The errors for unanswered probes, as a state of each affected node. */
  public List<NodeState> nodeStates() {
    return nodes()
        .map(
            node ->
                new NodeState(
                    node,
                    "probes",
                    Health.UNKNOWN,
                    "no answer from " + String.join(", ", on(node).keySet()),
                    List.of(finding(node))))
        .toList();
  }

  /** The engine's findings; only the certain ones if one of its replies is missing. */
  public List<Finding> check(Engine engine) {
    List<Finding> found = engine.check(context);
    return nodes().allMatch(node -> missing(engine, node).isEmpty()) ? found : certain(found);
  }

  /** The states of the engine's layers; unknown where a reply is missing. */
  public List<LayerState> states(Engine engine) {
    List<LayerState> states =
        engine instanceof LayerEngine owner ? owner.states(context) : List.of();
    return nodes().findAny().isEmpty()
        ? states
        : states.stream().map(state -> known(state, engine)).toList();
  }

  /** The engine's aspects of the nodes; unknown where a reply is missing. */
  public List<NodeState> nodeStates(Engine engine) {
    return engine.nodeStates(context).stream()
        .map(
            state ->
                missing(engine, state.node()).stream()
                    .findFirst()
                    .map(
                        probe ->
                            new NodeState(
                                state.node(),
                                state.aspect(),
                                Health.UNKNOWN,
                                "no answer from " + probe,
                                List.of()))
                    .orElse(state))
        .toList();
  }

  /**
   * The figures of all engines, except those of nodes where one of the engine's replies is missing.
   */
  public List<Measured.Measurement> measurements() {
    return context.engines().all().stream()
        .flatMap(engine -> measurements(engine).stream())
        .toList();
  }

  private List<Measured.Measurement> measurements(Engine engine) {
    return engine instanceof Measured measured
        ? measured.measurements(context).stream()
            .filter(figure -> missing(engine, figure.node()).isEmpty())
            .toList()
        : List.of();
  }

  private LayerState known(LayerState state, Engine engine) {
    Optional<String> probe = missing(engine, state.node(), state.layer());
    if (probe.isPresent()) {
      return new LayerState(
          state.layer(),
          state.node(),
          Health.UNKNOWN,
          Activity.UNKNOWN,
          "no answer from " + probe.get(),
          Optional.empty(),
          certain(state.findings()));
    }
    return new LayerState(
        state.layer(),
        state.node(),
        state.health(),
        state.activity(),
        state.detail(),
        // the fallback of common:mounts has no sizes
        state.fill().filter(fill -> fill.total().bytes() > 0),
        state.findings(),
        state.sync(),
        state.replica());
  }

  private static List<Finding> certain(List<Finding> findings) {
    return findings.stream().filter(finding -> finding.is(Code.DRBD_IO_SUSPENDED)).toList();
  }

  private Optional<String> missing(Engine engine, NodeName node, LayerName layer) {
    return missing(engine, node).stream()
        .filter(probe -> !isOfSibling(probe, layer, node))
        .findFirst();
  }

  /** Whether the probe belongs to another layer, and this layer's probe of that kind answered. */
  private boolean isOfSibling(String probe, LayerName layer, NodeName node) {
    String kind = probe.substring(0, probe.lastIndexOf(':') + 1);
    return context.facts(node).flatMap(facts -> facts.reply(kind + layer)).isPresent()
        && context.cluster().layers().keySet().stream()
            .anyMatch(other -> probe.equals(kind + other));
  }

  private List<String> missing(Engine engine, NodeName node) {
    if (on(node).isEmpty()) {
      return List.of();
    }
    NodeFacts facts = context.facts(node).orElseThrow();
    return context
        .derived()
        .of(
            Missing.class,
            List.of(engine.name(), node),
            () ->
                new Missing(
                    engine.probes(context.cluster(), node).stream()
                        .map(Probe::name)
                        .filter(name -> facts.reply(name).isEmpty())
                        .toList()))
        .probes();
  }

  private record Missing(List<String> probes) {}

  private Stream<NodeName> nodes() {
    return context.observed().nodes().keySet().stream().filter(node -> !on(node).isEmpty());
  }

  private Map<String, String> on(NodeName node) {
    return context.facts(node).<Map<String, String>>map(NodeFacts::unanswered).orElse(Map.of());
  }

  private Finding finding(NodeName node) {
    Map<String, String> byReason = new LinkedHashMap<>();
    on(node).forEach((probe, why) -> byReason.merge(why, probe, (one, two) -> one + ", " + two));
    String seen =
        byReason.entrySet().stream()
            .map(reason -> reason.getValue() + ": " + reason.getKey())
            .collect(Collectors.joining("; "));
    return Finding.error(Code.NODE_PROBE_UNANSWERED)
        .at(Location.of(node))
        .saw(seen, "an answer from every probe")
        .because(
            "A device, mount or daemon is blocked. What the probe reads is unknown, and Cairn plans"
                + " no changes from an incomplete survey.",
            "If DRBD has suspended I/O, resolve that first. Otherwise see what is blocked on "
                + node
                + ":\n  ps -eo state,pid,wchan:32,args | grep '^[DT]'");
  }
}
