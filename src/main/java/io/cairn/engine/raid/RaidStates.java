package io.cairn.engine.raid;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.LayerState.Sync;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Raid;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The status of an array on each node. */
record RaidStates(Raid layer, Context context) {

  List<LayerState> all() {
    return context.cluster().nodesOf(layer).stream().map(this::on).toList();
  }

  private LayerState on(NodeName node) {
    return context
        .facts(node)
        .map(facts -> on(RaidView.of(layer, node, context, RaidFacts.of(facts))))
        .orElseGet(
            () ->
                state(
                    node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer", List.of()));
  }

  private LayerState on(RaidView view) {
    List<Finding> findings = RaidRules.of(view, context);
    if (view.facts().unknown().isPresent()) {
      return state(
          view.node(),
          Health.UNKNOWN,
          Activity.UNKNOWN,
          view.facts().unknown().orElseThrow(),
          findings);
    }
    return view.array()
        .map(
            array ->
                of(layer.name(), view.node(), array, detail(array, view::declaredName), findings))
        .orElseGet(() -> missing(view, findings));
  }

  private LayerState missing(RaidView view, List<Finding> findings) {
    String detail =
        view.carriers().isEmpty()
            ? "no array " + view.fullName()
            : view.carriers().size() + " of " + view.members().size() + " members, not started";
    boolean isLost = !view.carriers().isEmpty() || !findings.isEmpty();
    return state(
        view.node(), isLost ? Health.FAILED : Health.ABSENT, Activity.ABSENT, detail, findings);
  }

  /** The state of an array that the kernel knows. */
  static LayerState of(
      LayerName name, NodeName node, MdArray array, String detail, List<Finding> findings) {
    LayerState state =
        new LayerState(
            name,
            node,
            health(array, findings),
            activity(array),
            detail,
            Optional.empty(),
            findings);
    return array
        .work()
        .map(
            work ->
                state.with(
                    new Sync(doing(work.action()), work.percent(), work.speed(), work.left())))
        .orElse(state);
  }

  private static Health health(MdArray array, List<Finding> findings) {
    boolean error = findings.stream().anyMatch(f -> f.severity() == Finding.Severity.ERROR);
    if (!array.isStarted() || error) {
      return Health.FAILED;
    }
    if (array.missing() > 0) {
      return Health.DEGRADED;
    }
    return array.work().isPresent()
            || array.previousCount().isPresent()
            || array.resync() == MdArray.Resync.PENDING
        ? Health.BUSY
        : Health.OK;
  }

  /** The most important activity, in one word. */
  private static Activity activity(MdArray array) {
    if (!array.isStarted()) {
      return Activity.idle("stopped");
    }
    if (array.missing() > 0) {
      return Activity.inUse("degraded");
    }
    Optional<String> action = array.work().map(MdArray.Work::action).or(() -> waiting(array));
    return Activity.inUse(action.orElse("clean"));
  }

  /** The action that starts with the first write, as after a boot. */
  private static Optional<String> waiting(MdArray array) {
    if (array.work().isPresent()) {
      return Optional.empty();
    }
    return array.previousCount().isPresent()
        ? Optional.of("reshape")
        : Optional.of("resync").filter(_ -> array.resync() == MdArray.Resync.PENDING);
  }

  static String detail(MdArray array, UnaryOperator<String> memberName) {
    int working = (int) array.members().stream().filter(MdArray.Member::isInSync).count();
    StringBuilder detail =
        new StringBuilder("%s, %d of %d members".formatted(array.path(), working, array.wanted()));
    if (!array.faulty().isEmpty()) {
      detail
          .append(", failed: ")
          .append(String.join(", ", array.faulty().stream().map(memberName).toList()));
    }
    waiting(array)
        .ifPresent(it -> detail.append(", %s pending until the first write".formatted(it)));
    return detail.toString();
  }

  /** Completes the sentence "hdd is ...". */
  private static String doing(String action) {
    return switch (action) {
      case "resync" -> "resyncing its members";
      case "recover" -> "rebuilding a member";
      case "check" -> "comparing its members";
      case "repair" -> "repairing its members";
      case "reshape" -> "being reshaped";
      default -> "in " + action;
    };
  }

  private LayerState state(
      NodeName node, Health health, Activity activity, String detail, List<Finding> findings) {
    return new LayerState(layer.name(), node, health, activity, detail, Optional.empty(), findings);
  }
}
