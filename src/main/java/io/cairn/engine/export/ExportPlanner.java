package io.cairn.engine.export;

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
import io.cairn.contract.step.StepRole;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.graph.Export;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The planner for one server on one node. */
record ExportPlanner(ExportServer server, NodeName node, Context context) {

  List<Step> steps(NodeFacts facts) {
    ExportFacts seen = ExportFacts.of(server, facts);
    List<Step> steps = new ArrayList<>();
    configure(facts, seen).ifPresent(steps::add);
    server.logins().forEach(login -> copySecret(login).ifPresent(steps::add));
    if (!context.activeOn(server.first()).contains(node)) {
      if (seen.isServing()) {
        steps.add(stop(server.first(), "its data is active on another node"));
      }
    } else if (!seen.isServing()) {
      server.exports().forEach(export -> steps.add(start(export)));
    } else if (seen.isStale() || !steps.isEmpty()) {
      steps.add(reload(facts));
    }
    return steps;
  }

  private Condition configured() {
    return Condition.serverConfigured(server.name(), node);
  }

  private Condition secretsCopied() {
    return Condition.serverHasSecrets(server.name(), node);
  }

  /** Debian starts a server when its package is installed. */
  private Command stopUnlessOurs() {
    List<String> units = new ArrayList<>(List.of(server.unit()));
    units.addAll(server.protocol().helpers());
    return Command.script(
        "[ -e %s ] || ! systemctl is-active --quiet -- %2$s || systemctl stop -- %2$s"
            .formatted(server.applied(), Shell.join(units)));
  }

  private Optional<Step> configure(NodeFacts facts, ExportFacts seen) {
    List<ManagedFile> changed =
        new ExportFiles(server).on(node, context).stream().filter(f -> !f.isIn(facts)).toList();
    if (changed.isEmpty() && !seen.isEnabled() && (seen.isOurs() || !seen.isActive())) {
      return Optional.empty();
    }
    List<IdentityChange> changes = IdentityChange.on(node, server, context);
    String why =
        Stream.concat(
                Stream.of("its files are not as declared"),
                changes.stream().map(IdentityChange::words))
            .collect(Collectors.joining("; "));
    boolean isNew = facts.file(server.script()).isMissing();
    Step.Builder step =
        Step.layer(server.first().name(), "configure", node)
            .says(
                "Configure " + server.words(),
                changed.isEmpty() ? "it starts independently of its data" : why)
            .effect(changes.isEmpty() ? Effect.SAFE : Effect.DISRUPTIVE)
            .mark(isNew ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
            .needs(NodeCondition.PACKAGES.on(node))
            .provides(configured());
    if (isNew) {
      step.guard(
          Guard.that(
              "the node has no exports of its own",
              "! { %s\n} | grep .".formatted(server.protocol().foreignExports())));
    }
    guardSessions(step);
    if (!changes.isEmpty() && !context.activeOn(server.first()).contains(node)) {
      // only the active node sees the sessions
      context
          .activeOn(server.first())
          .forEach(active -> step.needs(new ExportPlanner(server, active, context).configured()));
    }
    step.runs(stopUnlessOurs());
    writes(step, changed);
    for (Export export : server.exports()) {
      step.needs(context.belowReady(export, node)).provides(Condition.ready(export.name(), node));
    }
    return Optional.of(step.build());
  }

  private void guardSessions(Step.Builder step) {
    IdentityChange.on(node, server, context)
        .forEach(change -> change.previousLayer().map(this::hasNoSession).ifPresent(step::guard));
  }

  private Guard hasNoSession(LayerName target) {
    return Guard.that(
        "no initiator is logged in to " + target,
        "! %s | grep -F 'session %s '".formatted(server.run("sessions"), target));
  }

  private void writes(Step.Builder step, List<ManagedFile> files) {
    step.runs(files.stream().map(Command::put).toList())
        .runs(
            Command.script(server.run("configure")),
            // slow with an init script beside the unit, as Samba has
            Command.script(
                "! systemctl is-enabled --quiet -- %1$s || systemctl disable --quiet --no-reload -- %1$s"
                    .formatted(server.unit())),
            UnitCommands.RELOAD);
  }

  private Optional<Step> copySecret(ExportLogin login) {
    return login
        .sourceFor(node, context)
        .map(
            source ->
                Step.layer(login.export().name(), "secret-" + login.user(), node)
                    .says(
                        "Copy the " + login.words() + " from " + source,
                        "this node lacks the newest one")
                    .carries(
                        source,
                        Command.exec("cat", "--", server.secrets() + "/" + login.key()),
                        Command.exec("sh", server.script(), "store", login.key()))
                    .needs(configured())
                    .provides(secretsCopied())
                    .build());
  }

  Step start(Export export) {
    return serving(export.name(), "start", "start")
        .role(StepRole.STARTS_EXPORT)
        .says("Export " + server.protocol().location(export), server.words() + " does not run")
        .provides(Condition.active(export.name(), node))
        .build();
  }

  private Step reload(NodeFacts facts) {
    boolean restarts = server.protocol().needsRestart(facts);
    Step.Builder step =
        serving(
                server.first().name(),
                "reload",
                "\"$(if %s; then echo restart; else echo reload; fi)\""
                    .formatted(server.run("needs_restart")))
            .says(
                (restarts ? "Restart " : "Reload ") + server.words(),
                "it runs with a former configuration")
            .effect(restarts ? Effect.DISRUPTIVE : Effect.SAFE)
            .mark(PlanSymbol.CHANGE);
    guardSessions(step);
    server.exports().forEach(export -> step.provides(Condition.active(export.name(), node)));
    return step.build();
  }

  private Step.Builder serving(LayerName layer, String verb, String action) {
    return Step.layer(layer, verb, node)
        .runs(stopUnlessOurs(), systemctl(action))
        .check(Guard.that(server.words() + " answers", server.protocol().check()))
        .needs(
            NodeCondition.NETWORK.on(node),
            configured(),
            secretsCopied(),
            ObsoleteServers.removed(node))
        .needs(server.below().stream().map(lower -> Condition.active(lower.name(), node)).toList());
  }

  private Command systemctl(String action) {
    return Command.script(
        """
        systemctl reset-failed -- %1$s 2> /dev/null || true
        systemctl %2$s -- %1$s || { journalctl --unit=%1$s --no-pager --lines=15 --output=cat >&2; exit 1; }"""
            .formatted(server.unit(), action));
  }

  Step stop(Export export, String why) {
    return Step.layer(export.name(), "stop", node)
        .says("Stop " + server.words(), why)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(Command.exec("systemctl", "stop", "--", server.unit()))
        .check(
            Guard.that(
                server.unit() + " does not run",
                "! systemctl is-active --quiet -- " + server.unit()))
        .needs(server.below().stream().map(lower -> Condition.held(lower.name(), node)).toList())
        .provides(Condition.stopped(export.name(), node))
        .build();
  }

  /** Leaves the packages, the accounts and the exported data. The other exports are restarted. */
  Step forget(Export export, NodeFacts facts) {
    ExportFiles files = new ExportFiles(server);
    Step.Builder step =
        Step.layer(export.name(), "forget", node)
            .says("Stop exporting " + server.protocol().location(export), "it is to be destroyed")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DISRUPTIVE)
            .provides(Condition.stopped(export.name(), node), Condition.gone(export.name(), node));
    List<Export> kept =
        server.exports().stream()
            .filter(other -> !context.mayDestroy(other) && files.has(other, facts))
            .toList();
    if (kept.isEmpty()) {
      return step.runs(ExportFiles.removal(server.script())).build();
    }
    step.runs(Command.script(server.run("halt")));
    writes(step, new ExportFiles(new ExportServer(kept, server.cluster())).on(node, context));
    if (ExportFacts.of(server, facts).isServing()) {
      step.runs(systemctl("start"));
    }
    return step.build();
  }
}
