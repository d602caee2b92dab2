package io.cairn.handover;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.HandOverCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.contract.step.Subject;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The order of a hand-over. The foreign Pacemaker runs in maintenance mode until DRBD has Cairn's
 * fence-peer handler and the layers have their units; then it makes way for Cairn's.
 */
record HandOverPlanner(Context context) {
  private static final Condition INSTALLED = HandOverCondition.PACKAGES_INSTALLED.reached();
  private static final Condition CONVERTED = HandOverCondition.LAYERS_CONVERTED.reached();
  private static final Condition STARTED = HandOverCondition.UNITS_STARTED.reached();
  private static final Condition STOPPED = HandOverCondition.FOREIGN_PACEMAKER_STOPPED.reached();
  private static final Condition RETIRED = HandOverCondition.FOREIGN_PACEMAKER_RETIRED.reached();
  private static final Condition APPLIED = HandOverCondition.APPLIED.reached();

  List<Step> around(List<Step> others) {
    List<ForeignNode> nodes = ForeignNode.all(context);
    List<Step> steps = new ArrayList<>();
    nodes.stream()
        .flatMap(node -> new Preparation(context, node).steps().stream())
        .forEach(step -> steps.add(step.also(Set.of(INSTALLED), Set.of(APPLIED))));
    Set<Step> first = preliminary(others);
    withNfsStop(others)
        .forEach(
            step ->
                steps.add(
                    first.contains(step)
                        ? step.also(Set.of(), Set.of(INSTALLED, APPLIED))
                        : ordered(step)));
    for (Drbd resource : DeclaredResources.all(context.cluster())) {
      context.activeOn(resource).forEach(node -> steps.add(startUnits(resource, node)));
    }
    nodes.stream().filter(ForeignNode::runsForeignPacemaker).forEach(it -> steps.add(stop(it)));
    nodes.stream().filter(node -> node.cib().isPresent()).forEach(it -> steps.add(retire(it)));
    nodes.forEach(node -> steps.add(finish(node)));
    return steps;
  }

  private List<Step> withNfsStop(List<Step> others) {
    List<Step> steps = others;
    for (ForeignNode node : ForeignNode.all(context)) {
      Optional<NfsHandOver> nfs = NfsHandOver.of(context, node);
      steps = nfs.isPresent() ? nfs.get().insertStop(steps) : steps;
    }
    return steps;
  }

  static boolean isOwn(Step step) {
    return step.provides().contains(APPLIED) || step.needs().contains(APPLIED);
  }

  /** These can fail or take hours, and the foreign failover keeps working meanwhile. */
  private boolean isPreliminary(Step step) {
    return step.role() == StepRole.INSTALLS_PACKAGES
        // that step disables the SBD which the package has enabled
        || (step.provides().contains(FencePeer.isThere(step.node()))
            && context.cluster().node(step.node()).fencing().watchdog())
        // after an interruption they would delay the start of the services
        || (!ForeignNode.hasBegun(context)
            && (testsFencing(step) || step.role() == StepRole.ADDS_BITMAP));
  }

  private static boolean testsFencing(Step step) {
    return step.provides().contains(NodeCondition.BMCS.on(step.node()));
  }

  /** The preliminary steps, with those that they need. */
  private Set<Step> preliminary(List<Step> steps) {
    Set<Step> found = new HashSet<>();
    List<Step> next = steps.stream().filter(this::isPreliminary).toList();
    while (found.addAll(next)) {
      Set<Condition> needs =
          next.stream().flatMap(step -> step.needs().stream()).collect(Collectors.toSet());
      next =
          steps.stream()
              .filter(step -> step.provides().stream().anyMatch(needs::contains))
              .toList();
    }
    return found;
  }

  /** A release does not undo these. */
  private static boolean isBeyondRelease(Step step) {
    return step.subject().equals(Subject.OfNode.NOTIFY)
        || step.subject().equals(Subject.OfNode.UPS);
  }

  private Step ordered(Step step) {
    Set<Condition> needs = new HashSet<>(Set.of(Preparation.DONE));
    Set<Condition> provides = new HashSet<>(Set.of(APPLIED));
    if (step.provides().contains(Condition.member(step.node()))
        || testsFencing(step)
        || isBeyondRelease(step)
        || step.provides().contains(NodeCondition.PACEMAKER.on(step.node()))) {
      needs.addAll(Set.of(STARTED, RETIRED));
    }
    if (step.subject() instanceof Subject.OfLayer(var name)) {
      provides.add(CONVERTED);
      // starting a unit also starts those of DRBD, which have to take turns
      Layer layer = context.cluster().layer(name);
      context
          .cluster()
          .mobility(layer)
          .resource()
          .filter(resource -> !resource.equals(layer))
          .ifPresent(resource -> needs.add(Condition.ready(resource.name(), step.node())));
    }
    return step.also(needs, provides);
  }

  private Step startUnits(Drbd resource, NodeName node) {
    Step.Builder step =
        Step.layer(resource.name(), "start-units", node)
            .says(
                "Let Cairn's units take over the running layers of " + resource.name(),
                "they were started without these units")
            .mark(PlanSymbol.CHANGE)
            .guard(Guard.isPrimary(resource.name()))
            .runs(Command.exec("systemctl", "start", "--", Units.target(resource.name())));
    for (Layer layer : context.cluster().movingWith(resource)) {
      Units.active(layer, context.cluster()).map(HandOverPlanner::isActive).ifPresent(step::check);
      if (layer instanceof Vip address) {
        step.runs(dropPreviousPrefix(address));
      }
    }
    return step.needs(Preparation.DONE, CONVERTED).provides(STARTED).build();
  }

  private static Guard isActive(String unit) {
    return Guard.that(unit + " is active", "systemctl is-active -- " + Shell.quote(unit));
  }

  /** The unit has added the address beside the agent's, so connections stay open. */
  private static Command dropPreviousPrefix(Vip layer) {
    return Command.script(
        """
        if ip -oneline address show to %1$s | grep -q -F ' %2$s '; then
          ip -oneline address show to %1$s | while read -r _ nic _ address _; do
            [ "$address" = %2$s ] || ip address delete "$address" dev "$nic"
          done
        fi"""
            .formatted(layer.address().address(), layer.address()));
  }

  private static Step stop(ForeignNode node) {
    return Step.node("hand-over", "stop", node.name())
        .says("Stop the former Pacemaker", "Cairn's units run its resources")
        .mark(PlanSymbol.CHANGE)
        .guard(
            Guard.that(
                "the cluster is in maintenance mode",
                "crm_attribute --name maintenance-mode --query | grep -q value=true"))
        .runs(Command.exec("systemctl", "stop", "--", "pacemaker.service"))
        .needs(STARTED)
        .provides(STOPPED)
        .build();
  }

  // Pacemaker's drop-ins keep systemd from restarting a service (lib/services/systemd.c)
  private Step retire(ForeignNode node) {
    Step.Builder step =
        Step.node("hand-over", "retire", node.name())
            .says("Remove the former CIB", "a copy is in " + ForeignNode.CIB)
            .mark(PlanSymbol.DESTROY)
            .guard(Guard.that(ForeignNode.CIB + " exists", "[ -s " + ForeignNode.CIB + " ]"))
            .guard(
                Guard.that(
                    "Pacemaker does not run", "! systemctl --quiet is-active pacemaker.service"))
            .runs(Command.exec("systemctl", "stop", "--", "corosync.service"));
    if (context.cluster().failover() == Failover.MANUAL) {
      step.runs(
          Command.exec("systemctl", "disable", "--quiet", "pacemaker.service", "corosync.service"));
    }
    return step.runs(
            Command.script(
                "rm -f /run/systemd/system/*.d/50-pacemaker.conf /var/lib/pacemaker/cib/*\nsync /var/lib/pacemaker/cib"))
        .needs(STARTED, STOPPED)
        .provides(RETIRED)
        .build();
  }

  private static Step finish(ForeignNode node) {
    return Step.node("hand-over", "finish", node.name())
        .says("Record that the hand-over has ended", "Cairn adopts nothing else from then on")
        .runs(Command.script(": > %1$s; sync %1$s".formatted(ForeignNode.DONE)))
        .needs(APPLIED, STARTED, RETIRED)
        .build();
  }
}
