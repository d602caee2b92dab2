package io.cairn.contract;

import io.cairn.contract.fact.AdminState;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effect of {@code cairn stop} and {@code cairn pause} on plans and states. The engines know
 * nothing of either. Each node follows its own marker, as its systemd does.
 */
public record AdminStates(Context context) {
  private static final Duration REMINDER = Duration.ofDays(1);

  /** Empty if the layer is neither stopped nor paused there, or the node did not answer. */
  public Optional<AdminState> on(LayerName layer, NodeName node) {
    return context.facts(node).flatMap(facts -> AdminState.of(layer, facts));
  }

  /** The state on the layer's active node, or else on any other. */
  public Optional<AdminState> of(Layer layer) {
    return isMarked(layer)
        ? nodes(layer).flatMap(node -> on(layer.name(), node).stream()).findFirst()
        : Optional.empty();
  }

  private boolean isMarked(Layer layer) {
    return context.cluster().nodesOf(layer).stream()
        .anyMatch(node -> on(layer.name(), node).isPresent());
  }

  /** The layer's nodes that answered, the active ones first. */
  public Stream<NodeName> nodes(Layer layer) {
    return Stream.concat(
            context.activeOn(layer).stream(), context.cluster().nodesOf(layer).stream())
        .distinct()
        .filter(context.cluster().nodesOf(layer)::contains)
        .filter(node -> context.facts(node).isPresent());
  }

  /** The layers that are stopped or paused on any node, bottom up. */
  public List<Layer> layers() {
    return context.cluster().bottomUp().stream().filter(this::isMarked).toList();
  }

  /** Whether the step is about a layer that is stopped or paused on the step's node. */
  public boolean excludes(Step step) {
    return step.subject() instanceof Subject.OfLayer(var layer)
        && on(layer, step.node()).isPresent();
  }

  /** The error for steps that could interrupt the administrator's work on a paused layer. */
  public Optional<Finding> obstacle(List<Step> steps) {
    return layers().stream()
        .flatMap(
            layer ->
                steps.stream()
                    .filter(step -> interrupts(step, layer))
                    .map(step -> interruption(step, layer)))
        .findFirst();
  }

  private boolean interrupts(Step step, Layer layer) {
    boolean isInProgress =
        on(layer.name(), step.node())
            .filter(state -> state.kind() == AdminState.Kind.PAUSED && state.isSameBoot())
            .isPresent();
    return isInProgress
        && step.effect() != Effect.SAFE
        && switch (step.subject()) {
          case Subject.OfNode _ -> true;
          case Subject.OfLayer(var name) ->
              context.cluster().downFrom(layer).stream().map(Layer::name).anyMatch(name::equals);
        };
  }

  private static Finding interruption(Step step, Layer layer) {
    return Finding.error(Code.STATE_INTERRUPTS_PAUSED)
        .at(Location.on(step.node(), layer.name()))
        .saw(layer.name() + " is paused, and a step is: " + step.intent(), "no interruption")
        .because(
            "The step could end work that is in progress, such as an upgrade of a database.",
            "To give up that work, as before a restore, use 'cairn stop'. When it is finished:\n  cairn resume "
                + layer.name());
  }

  /** The state as {@code status} shows it: not running is no failure of such a layer. */
  public LayerState shown(LayerState state) {
    Layer layer = context.cluster().layers().get(state.layer());
    if (layer == null || !isMarked(layer) || state.health() == Health.UNKNOWN) {
      return state;
    }
    boolean isActive = context.activeOn(layer).contains(state.node());
    boolean hasError =
        state.findings().stream().anyMatch(found -> found.severity() == Finding.Severity.ERROR);
    LayerState shown =
        on(layer.name(), state.node())
            .filter(_ -> isActive && !hasError)
            .map(marked -> onActiveNode(state, marked))
            .orElse(state);
    return shown.health() == Health.OK && differsFromActiveNode(layer, state.node())
        ? with(
            shown, Health.DEGRADED, shown.activity(), word(layer, state.node()) + " on this node")
        : shown;
  }

  private static LayerState onActiveNode(LayerState state, AdminState marked) {
    if (marked.kind() == AdminState.Kind.PAUSED) {
      return with(state, Health.DEGRADED, new Activity("paused", state.isInUse()), marked.origin());
    }
    return state.isInUse()
        ? with(state, Health.DEGRADED, state.activity(), "though stopped " + marked.origin())
        : with(state, Health.OK, Activity.idle("stopped"), marked.origin());
  }

  private static LayerState with(
      LayerState state, Health health, Activity activity, String detail) {
    return new LayerState(
        state.layer(), state.node(), health, activity, detail, state.fill(), state.findings());
  }

  private String word(Layer layer, NodeName node) {
    return on(layer.name(), node).map(state -> state.kind().word()).orElse("enabled");
  }

  private boolean differsFromActiveNode(Layer layer, NodeName node) {
    return nodes(layer).limit(1).anyMatch(active -> !word(layer, active).equals(word(layer, node)));
  }

  /** One finding for each layer that is stopped or paused. */
  public List<Finding> findings() {
    return layers().stream()
        .map(layer -> disagreement(layer).orElseGet(() -> finding(layer, of(layer).orElseThrow())))
        .toList();
  }

  private Finding finding(Layer layer, AdminState state) {
    Location location = Location.of(layer.name());
    if (state.kind() == AdminState.Kind.STOPPED) {
      return Finding.note(Code.STATE_STOPPED)
          .at(location)
          .saw(state.origin(), "")
          .because(
              "No node starts the layer, and plans leave out its changes.",
              "To start the layer:\n  cairn start " + layer.name());
    }
    return state.age().compareTo(REMINDER) < 0
        ? Finding.note(Code.STATE_PAUSED)
            .at(location)
            .saw(state.origin(), "")
            .because(
                "The layer is not monitored, no other node would start it, and plans leave out its changes.",
                "When the work is finished:\n  cairn resume " + layer.name())
        : Finding.warning(Code.STATE_PAUSED_LONG)
            .at(location)
            .saw(state.origin(), "")
            .because(
                "The layer has had no monitoring and no failover since then.",
                "If the work is finished:\n  cairn resume " + layer.name());
  }

  /** The finding if a move or a failover would change the layer's state. */
  public Optional<Finding> disagreement(Layer layer) {
    return of(layer)
        .filter(_ -> nodes(layer).anyMatch(node -> differsFromActiveNode(layer, node)))
        .map(_ -> differs(layer));
  }

  private Finding differs(Layer layer) {
    return Finding.warning(Code.STATE_DIFFERS)
        .at(Location.of(layer.name()))
        .saw(
            nodes(layer)
                .map(node -> word(layer, node) + " on " + node)
                .collect(Collectors.joining(", ")),
            "the same state on all nodes")
        .because(
            "A node was away during a command, or the command was interrupted. A failover would change the layer's state.",
            "Repeat 'cairn stop', 'start', 'pause' or 'resume' for the layer.");
  }
}
