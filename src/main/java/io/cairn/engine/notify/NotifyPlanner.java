package io.cairn.engine.notify;

import io.cairn.contract.Context;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Notify;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The planner that installs, updates or removes the watcher of one node. */
record NotifyPlanner(NodeName node, NodeFacts facts, Context context) {
  Optional<Step> step() {
    if (Watcher.runsOn(node, context.cluster())) {
      return context.cluster().notifications().flatMap(this::install);
    }
    return NotifyMarker.isOn(facts) ? Optional.of(remove()) : Optional.empty();
  }

  private Optional<Step> install(Notify receivers) {
    // the settings first: their directory marks the node, also after an interrupted step
    List<ManagedFile> changed =
        Stream.of(
                new OmittedAlerts(node, facts, context)
                    .in(new WatcherSettings(context.cluster(), receivers, node, context.engines())),
                Watcher.script(),
                Watcher.unit())
            .filter(file -> !file.isIn(facts))
            .toList();
    Optional<String> why =
        changed.isEmpty() ? NotifyFacts.of(facts).watcherFault() : Optional.of(why(changed));
    return why.map(
        reason ->
            Step.node(Subject.OfNode.NOTIFY, "install", node)
                .mark(isNew() ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
                .says(intent(receivers), reason)
                .runs(stopPrevious(receivers))
                .runs(changed.stream().map(Command::put).toList())
                .runs(
                    UnitCommands.enable(Watcher.UNIT),
                    UnitCommands.renew(Watcher.UNIT),
                    Command.exec("systemctl", "restart", "--", Watcher.UNIT))
                .check(polls())
                .needs(NodeCondition.PACKAGES.on(node))
                .build());
  }

  private boolean isNew() {
    return facts.file(WatcherSettings.PATH).isMissing();
  }

  private String why(List<ManagedFile> changed) {
    return isNew()
        ? "the node reports no events yet"
        : changed.stream()
            .map(file -> file.path() + " is not as declared")
            .collect(Collectors.joining("; "));
  }

  private static String intent(Notify receivers) {
    return "Report failures and recoveries " + NotifyRules.means(receivers);
  }

  /**
   * Stops the watcher before its files change, so that an interrupted step is planned again, and
   * removes what belongs to former receivers.
   */
  private List<Command> stopPrevious(Notify receivers) {
    List<String> remove = new ArrayList<>(List.of("rm", "-rf", "--", Watcher.RUN + "/polled"));
    for (String channel : List.of("webhook", "mail")) {
      remove.add(Watcher.HOME + "/" + channel + ".error");
      remove.add(Watcher.RUN + "/unsaved/" + channel + ".error");
      if (!NotifyRules.channels(receivers).contains(channel)) {
        remove.add(Watcher.HOME + "/spool/" + channel);
        remove.add(Watcher.RUN + "/spool/" + channel);
      }
    }
    if (!receivers.hasSecretWebhook()) {
      remove.add(WebhookSecret.PATH);
    }
    return isNew() ? List.of() : List.of(ifInstalled("stop"), new Command.Exec(remove));
  }

  private static Command ifInstalled(String verb) {
    return Command.script(
        "[ ! -e %s ] || systemctl %s -- %s"
            .formatted(Units.path(Watcher.UNIT), verb, Watcher.UNIT));
  }

  private static Guard polls() {
    return Guard.that(
        "the watcher polls",
        """
        for _ in $(seq 60); do [ ! -s %1$s/polled ] || break; sleep 1; done
        [ -s %1$s/polled ] || { journalctl --unit=%2$s --no-pager --lines=5 --output=cat; exit 1; }"""
            .formatted(Watcher.RUN, Watcher.UNIT));
  }

  private Step remove() {
    return Step.node(Subject.OfNode.NOTIFY, "remove", node)
        .mark(PlanSymbol.CHANGE)
        .says(
            "Remove the alerts, with their history and undelivered messages",
            context.cluster().notifications().isEmpty()
                ? "the cluster file no longer has 'notify'"
                : "the node has no layers")
        .runs(
            ifInstalled("disable --quiet --now"),
            Command.exec("rm", "-f", "--", Units.path(Watcher.UNIT), Watcher.SCRIPT),
            UnitCommands.RELOAD,
            Command.exec("rm", "-rf", "--", Watcher.RUN, Watcher.HOME))
        .build();
  }
}
