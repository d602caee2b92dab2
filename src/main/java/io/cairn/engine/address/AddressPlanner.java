package io.cairn.engine.address;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The planner for one floating IP on one node. */
record AddressPlanner(Vip layer, NodeName node, Context context) {
  private Cluster cluster() {
    return context.cluster();
  }

  private String unit() {
    return AddressUnit.name(layer, cluster());
  }

  private AddressKeeper keeper() {
    return new AddressKeeper(layer, node, cluster());
  }

  List<Step> steps(NodeFacts facts) {
    List<Step> steps = new ArrayList<>();
    AddressFacts seen = AddressFacts.of(layer, facts);
    register(facts, seen).ifPresent(steps::add);
    steps.addAll(new RoutePlanner(layer, node, facts, context).steps());
    boolean isWanted = context.activeOn(layer).contains(node);
    if (isWanted && !seen.isThere()) {
      steps.add(start("the address is missing"));
    }
    if (!isWanted && seen.isThere()) {
      steps.add(stop());
    }
    return steps;
  }

  private Optional<Step> register(NodeFacts facts, AddressFacts seen) {
    ManagedFile file = AddressUnit.file(layer, node, cluster());
    boolean stays = Units.startsAtBoot(layer, cluster());
    List<Command> commands = new ArrayList<>();
    if (keeper().isOutdated(facts)) {
      // first, or the keeper would restore the former address
      commands.add(keeper().remove());
    }
    if (!file.isIn(facts)) {
      // once the unit file changes, stopping the running unit would delete the new address instead
      // of its own
      String wanted = AddressUnit.onInterface(layer, node, cluster());
      facts
          .file(file.path())
          .found()
          .flatMap(AddressUnit::held)
          .filter(held -> !held.equals(wanted) && seen.unitState().equals("active"))
          .ifPresent(
              held ->
                  commands.add(
                      Command.script(
                          "ip address delete %s 2> /dev/null || true\nip address replace %s"
                              .formatted(held, wanted))));
      commands.add(Command.put(file));
    }
    if (stays && !seen.enabled()) {
      commands.add(UnitCommands.enable(unit()));
    }
    if (keeper().isOutdated(facts)) {
      commands.addAll(keeper().install());
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    commands.add(UnitCommands.renew(unit()));
    return Optional.of(
        Step.layer(layer.name(), "register", node)
            .says("Install the systemd unit of the floating IP", "its unit is not as declared")
            .mark(facts.file(file.path()).isMissing() ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
            .runs(commands)
            .needs(NodeCondition.PACKAGES.on(node))
            .provides(Condition.ready(layer.name(), node))
            .build());
  }

  Step start(String why) {
    return Step.layer(layer.name(), "start", node)
        .says("Add floating IP " + layer.sites().addressOn(node).address(), why)
        .runs(
            Command.script(
                """
                systemctl reset-failed -- %1$s 2> /dev/null || true
                %3$s || {
                  echo 'another host answers for %2$s, or the network is not up:' >&2
                  journalctl --unit=%1$s --no-pager --lines=8 --output=cat >&2
                  exit 1
                }"""
                    .formatted(unit(), layer.sites().addressOn(node).address(), activation())))
        .check(
            Guard.that(
                layer.sites().addressOn(node).address() + " is on this node",
                "ip -oneline address show to "
                    + layer.sites().addressOn(node).address()
                    + " | grep --quiet ."))
        .needs(context.belowReady(layer, node))
        .needs(below())
        .needs(NodeCondition.NETWORK.on(node), Condition.ready(layer.name(), node))
        .provides(Condition.active(layer.name(), node))
        .build();
  }

  /**
   * A restart would also restart each service that requires the address (systemd.unit(5),
   * Requires=). It is used only to cut short the pause between two attempts.
   */
  private String activation() {
    if (cluster().isShared(layer)) {
      return "systemctl restart -- " + unit();
    }
    return """
        case $(systemctl is-active -- %1$s || true) in
          active)
            %2$s ;;
          activating) systemctl restart -- %1$s ;;
          *) systemctl start -- %1$s ;;
        esac"""
        .formatted(unit(), AddressUnit.restore(layer, node, cluster()));
  }

  private List<Condition> below() {
    return cluster().lowerLayers(layer).stream()
        .map(lower -> Condition.active(lower.name(), node))
        .toList();
  }

  Step stop() {
    return Step.layer(layer.name(), "stop", node)
        .says(
            "Remove floating IP " + layer.sites().addressOn(node).address() + " here",
            "this node has the address")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(
            Command.script(
                """
                systemctl stop -- %s
                ip address delete %s 2> /dev/null || true"""
                    .formatted(unit(), AddressUnit.onInterface(layer, node, cluster()))))
        .check(
            Guard.that(
                layer.sites().addressOn(node).address() + " is not on this node",
                "[ -z \"$(ip -oneline address show to %s)\" ]"
                    .formatted(layer.sites().addressOn(node).address())))
        .provides(Condition.stopped(layer.name(), node))
        .build();
  }

  private String files() {
    List<String> files = new ArrayList<>(List.of(Units.path(unit())));
    if (cluster().isShared(layer)) {
      files.addAll(SharedAddress.files(layer));
    }
    if (AddressMove.isMovable(layer, cluster())) {
      files.add(AddressMove.bonusFile(layer));
    }
    return String.join(" ", files);
  }

  /** Removes the floating IP permanently. */
  Step forget() {
    boolean hasRoute =
        context
            .facts(node)
            .filter(facts -> RouteFacts.of(layer, facts).phase() != RouteFacts.Phase.ABSENT)
            .isPresent();
    return Step.layer(layer.name(), "forget", node)
        .says(
            "Remove floating IP "
                + layer.sites().addressOn(node).address()
                + ", and remove its unit",
            "it is to be destroyed")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DISRUPTIVE)
        .runs(hasRoute ? new RouteUnit(layer, node, cluster()).remove() : List.of())
        .runs(
            keeper().remove(),
            Command.script(
                """
                systemctl disable --quiet --now -- %1$s 2> /dev/null || true
                rm --force -- %2$s
                %3$ssystemctl daemon-reload"""
                    .formatted(
                        unit(),
                        files(),
                        cluster().isShared(layer) ? Balancer.forgetting(layer) : "")))
        .provides(Condition.stopped(layer.name(), node), Condition.gone(layer.name(), node))
        .build();
  }
}
