package io.cairn.engine.compose;

import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.TimedStop;
import io.cairn.graph.Application;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The planner for one application on one node. */
record ComposePlanner(ComposeApp layer, NodeName node, Context context) {
  ComposeFiles files() {
    return new ComposeFiles(layer, context.cluster());
  }

  private boolean isWanted() {
    return context.activeOn(layer).contains(node);
  }

  private ComposeFacts seen() {
    return ComposeFacts.of(layer, context.facts(node).orElseThrow());
  }

  private Optional<DeclaredVersion> declared() {
    return DeclaredVersion.of(layer, context.cluster()).filter(_ -> !context.isRestoring());
  }

  private List<String> changes() {
    return declared().map(version -> version.changes(seen())).orElse(List.of());
  }

  boolean needsUpdate() {
    return isWanted()
        && seen().hasVersion()
        && !changes().isEmpty()
        && new AdminStates(context).on(layer.name(), node).isEmpty();
  }

  /** All steps except those of an update, which {@link ComposeUpdates} orders. */
  List<Step> steps(NodeFacts facts) {
    return Stream.concat(configure(facts).stream(), activation(seen()).stream()).toList();
  }

  private List<Step> activation(ComposeFacts seen) {
    if (!isWanted()) {
      return seen.isUp() ? List.of(stop("its data is active on another node")) : List.of();
    }
    if (needsUpdate()) {
      return List.of();
    }
    // An unmounted file system may have a version. That one starts, and the next plan compares it.
    if (!seen.hasVersion() && declared().isPresent()) {
      List<Step> steps = new ArrayList<>(fetch("prepare_first", "no version is known on the node"));
      steps.add(
          running("deploy")
              .says("Start the containers", "the application does not run")
              .needs(Condition.done(steps.getLast()))
              .build());
      return steps;
    }
    if (!seen.isUp()) {
      return List.of(start());
    }
    return seen.isUnproven() || seen.ready().kind() == ReadyState.Kind.NO_ANSWER
        ? List.of(
            running("restart")
                .says(
                    "Restart the containers",
                    seen.isUnproven()
                        ? "an update was interrupted"
                        : "the application does not answer")
                .mark(PlanSymbol.CHANGE)
                .effect(Effect.DISRUPTIVE)
                .build())
        : List.of();
  }

  private Optional<Step> configure(NodeFacts facts) {
    List<Command> commands = new ArrayList<>();
    files().all().stream()
        .filter(file -> !file.isIn(facts))
        .map(Command::put)
        .forEach(commands::add);
    if (Units.startsAtBoot(layer, context.cluster()) && !seen().isEnabled()) {
      commands.add(UnitCommands.enable(layer.unit()));
    }
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Step.layer(layer.name(), "configure", node)
                .says("Install " + layer.unit(), "its files are not as declared")
                .runs(commands)
                .runs(UnitCommands.renew(layer.unit()))
                .needs(
                    NodeCondition.PACKAGES.on(node),
                    LayerCondition.INSTALLED.of(layer.name(), node))
                .provides(Condition.ready(layer.name(), node))
                .build());
  }

  /** The steps that bring the declared files and their images to the storage. */
  List<Step> fetch(String function, String why) {
    DeclaredVersion version = declared().orElseThrow();
    String verb = function.replace('_', '-');
    Step upload =
        onStorage(verb + "-files")
            .says("Upload " + Plural.of(version.project().files().size(), "file"), why)
            .needs(below(LayerCondition.GROWN))
            .uploads(version.payload(), Command.script(files().call("receive")))
            .build();
    Step images =
        onStorage(verb + "-images")
            .says("Fetch the images", why)
            // starting the daemon starts the units below
            .needs(seen().hasVersion() ? List.of() : below(LayerCondition.ACTIVE))
            .diff(changes())
            .runs(
                Command.script(
                    files().call(function, String.join("\n", version.settings()), version.ready())))
            .build();
    return ComposeUpdates.inOrder(List.of(upload, images));
  }

  Step update(UpdateSnapshot snapshot) {
    String way =
        switch (snapshot) {
          case UpdateSnapshot.Taken taken ->
              "To restore the data too: cairn snapshot restore %s %s"
                  .formatted(layer.name(), taken.name());
          case UpdateSnapshot.Omitted(var why) ->
              "There is no snapshot of the data: "
                  + why
                  + (context.cluster().backup().isPresent()
                      ? " To restore the last backup: cairn backup restore "
                          + layer.name()
                          + " --in-place"
                      : "");
        };
    return running("update", way)
        .says(
            "Restart the containers with the new version"
                + (snapshot instanceof UpdateSnapshot.Omitted ? ", without a snapshot" : ""),
            "after a failure, the previous version returns. " + way)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .build();
  }

  Step start() {
    return running("start").says("Start the containers", "the application does not run").build();
  }

  private Step.Builder running(String... call) {
    return onStorage(call[0])
        .needs(below(LayerCondition.ACTIVE))
        .runs(Command.script(files().call(call)))
        .provides(Condition.active(layer.name(), node));
  }

  private Step.Builder onStorage(String verb) {
    return Step.layer(layer.name(), verb, node)
        .needs(
            context.cluster().lowerLayers(layer).stream()
                .filter(lower -> !(lower instanceof Application))
                .map(lower -> Condition.active(lower.name(), node))
                .toList())
        .needs(
            NodeCondition.NETWORK.on(node),
            LayerCondition.INSTALLED.of(layer.name(), node),
            Condition.ready(layer.name(), node));
  }

  private List<Condition> below(LayerCondition kind) {
    return context.cluster().lowerLayers(layer).stream()
        .map(lower -> kind.of(lower.name(), node))
        .toList();
  }

  Step stop(String why) {
    return Step.layer(layer.name(), "stop", node)
        .says("Stop the containers", why)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(
            Command.script(new TimedStop(layer, context).ofUnits(layer.unit())),
            Command.script(files().warnOfKills()))
        .needs(below(LayerCondition.HELD))
        .provides(Condition.stopped(layer.name(), node))
        .build();
  }

  /** Leaves the packages, and the images and volumes, which the file system holds. */
  Step forget() {
    return Step.layer(layer.name(), "forget", node)
        .says("Stop the containers, and remove " + layer.unit(), "it is to be destroyed")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DISRUPTIVE)
        .runs(
            Command.script(
                "[ ! -e %s ] || systemctl disable --quiet --no-reload --now -- %s"
                    .formatted(Units.path(layer.unit()), layer.unit())))
        .runs(
            files().all().stream()
                .map(file -> Command.exec("rm", "--force", "--", file.path()))
                .toList())
        .runs(UnitCommands.RELOAD)
        .provides(Condition.stopped(layer.name(), node), Condition.gone(layer.name(), node))
        .build();
  }
}
