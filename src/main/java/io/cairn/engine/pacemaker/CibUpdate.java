package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps that update the CIB, after verifying that the update does no harm.
 *
 * @param dropsWatchdogTimeout whether an earlier step of the plan deletes that option
 */
record CibUpdate(Context context, Members members, boolean dropsWatchdogTimeout) {
  private static final String CANDIDATE = "/var/lib/cairn/pacemaker/wanted.xml";

  private Optional<PacemakerFacts> seen(NodeName node) {
    return context.facts(node).map(PacemakerFacts::of);
  }

  List<Step> steps() {
    return tell().stream()
        .flatMap(
            tell -> Stream.concat(members.nodes().stream().flatMap(this::ask), Stream.of(tell)))
        .toList();
  }

  /**
   * Runs once all resources are active already, so Pacemaker finds them running and leaves them.
   */
  private Optional<Step> tell() {
    OperationTimeouts limits =
        OperationTimeouts.of(
            members.nodes().stream().flatMap(each -> seen(each).stream()).toList());
    NodeName node = members.nodes().getFirst();
    OmittedResources omitted =
        members.nodes().stream()
            .flatMap(each -> seen(each).flatMap(PacemakerFacts::configuration).stream())
            .findFirst()
            .map(installed -> OmittedResources.of(installed, members, context))
            .orElse(OmittedResources.NONE);
    CibElement configuration = new Cib(members, limits, omitted).configuration();
    Map<String, String> wanted = configuration.ours();
    SequencedMap<String, String> there =
        seen(node)
            .flatMap(PacemakerFacts::configuration)
            .map(CibElement::ours)
            .orElseGet(LinkedHashMap::new);
    there.keySet().removeAll(omitted.entries());
    there.remove("cairn-held");
    if (there.equals(wanted) && !(dropsWatchdogTimeout && members.haveWatchdogs())) {
      return Optional.empty();
    }
    // from the end: a resource cannot be deleted while a constraint names it
    List<String> obsolete =
        there.reversed().keySet().stream().filter(id -> !wanted.containsKey(id)).toList();
    List<Drbd> returning = failingBack();
    Step.Builder step =
        Step.node("pacemaker", "tell", node)
            .says(
                "Configure Pacemaker's resources and fencing"
                    + returning.stream()
                        .map(
                            each ->
                                "; Pacemaker then moves %s back to %s"
                                    .formatted(each.name(), members.preferred(each)))
                        .collect(Collectors.joining()),
                there.isEmpty()
                    ? "the CIB has no configuration of Cairn's"
                    : "the CIB differs from the cluster file")
            .mark(there.isEmpty() ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
            .effect(returning.isEmpty() ? Effect.SAFE : Effect.DISRUPTIVE)
            .runs(
                Command.put(
                    new ManagedFile(
                        CANDIDATE,
                        "0600",
                        new ManagedFile.Content.Whole(configuration.text()),
                        List.of())),
                Command.script(
                    telling(
                        obsolete, interruptible(returning, omitted.installed(), configuration))))
            .check(isSettled())
            .provides(NodeCondition.PACEMAKER.on(node));
    for (NodeName each : members.nodes()) {
      step.needs(Condition.member(each), FencePeer.isThere(each), asked(each));
    }
    for (Layer layer : context.cluster().bottomUp()) {
      if (context.cluster().mobility(layer).resource().isPresent()) {
        context.activeOn(layer).forEach(each -> step.needs(Condition.active(layer.name(), each)));
      }
    }
    return Optional.of(step.build());
  }

  /** The resources that {@code failback} takes away from the node on which they run. */
  private List<Drbd> failingBack() {
    return members.resources().stream()
        .filter(resource -> context.cluster().policy().failback() && !resource.isShared())
        .filter(
            resource ->
                context.activeOn(resource).stream()
                    .anyMatch(node -> !node.equals(members.preferred(resource))))
        .toList();
  }

  /**
   * The IDs of the announced resources, and of Cairn's fence devices and agents, which serve no
   * client.
   */
  private static List<String> interruptible(List<Drbd> announced, CibElement... configurations) {
    return Stream.concat(
            announced.stream().map(Cib::id),
            Stream.of(configurations)
                .flatMap(configuration -> configuration.all("primitive").stream())
                .filter(each -> each.isOurs() && !each.attribute("type").equals("stack"))
                .map(each -> each.attribute("id")))
        .distinct()
        .toList();
  }

  /** Shell that refuses a CIB which would interrupt any other resources than these. */
  static String simulation(List<String> interruptible) {
    return Script.resource(CibUpdate.class, "cib-simulation.sh")
        .withoutFinalNewline()
        .withShell("expected", String.join(" ", interruptible))
        .text();
  }

  private static Condition asked(NodeName node) {
    return NodeCondition.BMCS.on(node);
  }

  /** Tests each device from the nodes that would use it: a node need not reach its own BMC. */
  private Stream<Step> ask(NodeName node) {
    List<Command> questions =
        members.fenceDevices().stream()
            .filter(device -> !device.node().equals(node))
            .map(device -> Command.script(device.question()))
            .toList();
    return questions.isEmpty()
        ? Stream.empty()
        : Stream.of(
            Step.node("pacemaker", "ask-boards", node)
                .says("Test the fence devices of the other nodes", "failover relies on them")
                .runs(questions)
                .needs(NodeCondition.PACKAGES.on(node))
                // a hand-over tests them while the foreign Pacemaker still runs
                .needs(
                    context.isAdopting()
                        ? NodeCondition.FENCE_PASSWORDS.on(node)
                        : Condition.member(node))
                .provides(asked(node))
                .build());
  }

  // All changes are made in a copy first (cibadmin(8), CIB_file), then applied as one update
  private String telling(List<String> obsolete, List<String> interruptible) {
    String without =
        obsolete.stream()
            .map(
                id ->
                    "cibadmin --delete --force --xpath %s || true\n"
                        .formatted(Shell.quote("//*[@id='" + id + "']")))
            .collect(Collectors.joining());
    return Script.resource(CibUpdate.class, "cib-update.sh")
        .withoutFinalNewline()
        .withShell("deletions", without)
        .withShell("simulation", simulation(interruptible))
        .withShell("candidate", CANDIDATE)
        .withShell("agent", Scripts.HOLD)
        .withShell("nodeCount", members.nodes().size())
        .text();
  }

  private Guard isSettled() {
    String ids =
        Stream.concat(
                members.resources().stream().map(Cib::id),
                members.fenceDevices().stream().map(FenceDevice::id))
            .collect(Collectors.joining(" "));
    return Guard.that(
        "Pacemaker runs all resources, and can fence every node",
        """
        waited=0
        for id in %1$s; do
          until crm_resource --locate --resource "$id" 2> /dev/null | grep -q 'is running on'; do
            [ $waited -lt 300 ] || { echo "$id does not run"; crm_mon --one-shot | tail -n 20; exit 1; }
            waited=$((waited + 1)); sleep 1
          done
        done"""
            .formatted(ids));
  }
}
