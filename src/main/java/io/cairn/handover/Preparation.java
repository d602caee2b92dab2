package io.cairn.handover;

import io.cairn.engine.Context;
import io.cairn.engine.FencePeer;
import io.cairn.engine.filesystem.AdoptedFileSystem;
import io.cairn.engine.step.Command;
import io.cairn.engine.step.Condition;
import io.cairn.engine.step.Effect;
import io.cairn.engine.step.Guard;
import io.cairn.engine.step.PlanSymbol;
import io.cairn.engine.step.Step;
import io.cairn.graph.Layer;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps of a hand-over on one node that precede those of all other engines. */
record Preparation(Context context, FormerNode node) {
  /** The condition that every node is prepared. */
  static final Condition DONE = new Condition("hand-over prepared");

  private static final Condition KEPT = new Condition("former configuration kept");
  private static final Condition UNMANAGED = new Condition("former resources unmanaged");

  private static final Guard NO_SBD =
      Guard.that("SBD does not run", "! systemctl --quiet is-active sbd.service");

  private static final Guard UNIT_SERVES_DATABASE =
      Guard.that(
          "postgresql.service would start the running database",
          Script.resource(Preparation.class, "same-database.sh").withoutFinalNewline().text());

  List<Step> steps() {
    List<Step.Builder> changes = new ArrayList<>();
    for (Layer layer : context.cluster().bottomUpOn(node.name())) {
      if (layer instanceof Layer.FileSystem fileSystem) {
        retireFstabLine(fileSystem).ifPresent(changes::add);
        AdoptedFileSystem.of(fileSystem, node.name(), context)
            .map(this::label)
            .ifPresent(changes::add);
      } else if (layer instanceof Layer.VolumeGroup group && isActive(layer)) {
        tag(group).ifPresent(changes::add);
      } else if (layer instanceof Layer.Service service && isActive(layer)) {
        agent(service).map(agent -> restart(service, agent)).ifPresent(changes::add);
      }
    }
    List<Step.Builder> steps = new ArrayList<>();
    if (!FormerNode.hasBegun(context)) {
      steps.add(keep());
    }
    if (node.runsFormerPacemaker()) {
      steps.add(unmanage());
    }
    changes.forEach(step -> steps.add(step.mark(PlanSymbol.CHANGE).needs(KEPT, UNMANAGED)));
    return steps.stream().map(step -> step.provides(DONE).build()).toList();
  }

  private boolean isActive(Layer layer) {
    return context.activeOn(layer).contains(node.name());
  }

  private Step.Builder keep() {
    Step.Builder step =
        Step.node("hand-over", "keep", node.name())
            .says(
                "Keep the former configuration in " + FormerNode.KEPT, "cairn release restores it")
            .guard(NO_SBD)
            .runs(new KeptConfiguration(context, node).keep())
            .provides(KEPT);
    if (node.primitives().stream().anyMatch(primitive -> primitive.type().equals("pgsql"))) {
      step.guard(UNIT_SERVES_DATABASE);
    }
    return step;
  }

  private Step.Builder unmanage() {
    return Step.node("hand-over", "unmanage", node.name())
        .says(
            "Put the former Pacemaker cluster into maintenance mode",
            "its resources keep running; there is no automatic failover until the plan ends")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.exec("crm_attribute", "--name", "maintenance-mode", "--update", "true"),
            Command.script(FencePeer.AWAIT_IDLE))
        .needs(KEPT)
        .provides(UNMANAGED);
  }

  private Optional<Step.Builder> retireFstabLine(Layer.FileSystem layer) {
    return node.server().fstab().stream()
        .filter(entry -> entry.directory().replaceFirst("/+$", "").equals(layer.mount()))
        .findFirst()
        .map(
            _ ->
                Step.layer(layer.name(), "retire-fstab", node.name())
                    .says(
                        "Comment out " + layer.mount() + " in /etc/fstab",
                        "a mount unit replaces that line")
                    .runs(
                        Command.script(
                            Script.resource(Preparation.class, "retire-fstab.sh")
                                .withoutFinalNewline()
                                .with("mountPoint", layer.mount().replace(" ", "\\040"))
                                .with("prefix", KeptConfiguration.RETIRED)
                                .text())));
  }

  private Step.Builder label(AdoptedFileSystem adopted) {
    Layer.FileSystem layer = adopted.layer();
    return Step.layer(layer.name(), "label", node.name())
        .says(
            "Label the file system at " + layer.mount() + " as " + adopted.label(),
            "Cairn recognizes a file system by its label")
        .guard(Guard.isMounted(layer.mount(), adopted.device()))
        .runs(Command.script(KeptConfiguration.mountPoint(layer, "+i")))
        .runs(adopted.relabel(adopted.label()));
  }

  private Optional<Step.Builder> tag(Layer.VolumeGroup group) {
    List<Command> commands = new LvmTags(group, node.name(), context).commands();
    Step.Builder step =
        Step.layer(group.name(), "tag", node.name())
            .says(
                "Tag the declared volumes of " + group.name(),
                "Cairn changes only volumes with the cluster's tag")
            .runs(commands);
    // on a secondary, LVM could find the group on DRBD's backing disk
    context
        .cluster()
        .mobility(group)
        .resource()
        .ifPresent(resource -> step.guard(Guard.isPrimary(resource.name())));
    return commands.isEmpty() ? Optional.empty() : Optional.of(step);
  }

  /** The resource that may have started the service without systemd. */
  private Optional<CibPrimitive> agent(Layer.Service service) {
    return node.primitives().stream()
        .filter(primitive -> node.runsFormerPacemaker() && primitive.standard().equals("ocf"))
        .filter(primitive -> primitive.resource().isDescribedBy(service))
        .findFirst();
  }

  // an umbrella unit such as postgresql.service may be active without its members
  private Step.Builder restart(Layer.Service service, CibPrimitive agent) {
    return Step.layer(service.name(), "restart", node.name())
        .says(
            "Restart " + service.name() + " once, as " + service.unit(),
            "the agent " + agent.type() + " started it without systemd")
        .effect(Effect.DISRUPTIVE)
        .runs(
            Command.script(
                Script.resource(Preparation.class, "restart.sh")
                    .withoutFinalNewline()
                    .with("unit", service.unit())
                    .with("resource", agent.id())
                    .with("marker", FormerNode.KEPT + "/restarted-" + service.name())
                    .text()));
  }
}
