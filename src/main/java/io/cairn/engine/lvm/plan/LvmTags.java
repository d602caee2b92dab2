package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster's tag, which makes a hand-built volume group and its declared volumes Cairn's. */
public record LvmTags(VolumeGroup group, NodeName node, Context context) {
  /** The step that adds the missing tags. */
  public Optional<Step.Builder> step() {
    List<Command> commands = commands();
    Step.Builder step =
        Step.layer(group.name(), "tag", node)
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

  private List<Command> commands() {
    List<Command> commands = new ArrayList<>(tags("--addtag"));
    // the LVM engine turns it off for other groups, once their unit is enabled
    if (autoactivates() && context.cluster().mobility(group).resource().isPresent()) {
      commands.add(autoactivation("n"));
    }
    return commands;
  }

  /** Shell for any node: a volume group on DRBD is changed where it is active. */
  public Optional<String> undo() {
    List<Command> commands = new ArrayList<>(tags("--deltag"));
    if (autoactivates()) {
      // vgchange fails if the value is set already (lvm2, tools/vgchange.c,
      // _vgchange_autoactivation)
      commands.add(
          Command.script(
              "vgs --noheadings --options autoactivation -- %s | grep -q enabled || %s"
                  .formatted(group.name(), autoactivation("y").toShell())));
    }
    return Optional.of(commands.stream().map(Command::toShell).collect(Collectors.joining("; ")))
        .filter(all -> !all.isEmpty())
        .map(all -> "if [ -d /dev/%s ]; then %s; fi".formatted(group.name(), all));
  }

  private Optional<LvmFacts> facts() {
    return context.facts(node).map(LvmFacts::of);
  }

  /** Empty for an existing group, in which only the declared volumes become Cairn's. */
  private Optional<Vg> ownGroup() {
    return facts().filter(_ -> !group.isExisting()).flatMap(facts -> facts.group(group.name()));
  }

  private boolean autoactivates() {
    return ownGroup().filter(vg -> vg.activation() == Vg.Activation.BY_ITSELF).isPresent();
  }

  private Command autoactivation(String value) {
    return Command.exec("vgchange", "--setautoactivation", value, "--", group.name().text());
  }

  /** That option for each declared object that lacks the tag now. */
  private List<Command> tags(String option) {
    String tag = SnapshotTags.cluster(context.cluster().name());
    Stream<Command> ofGroup =
        ownGroup().stream()
            .filter(vg -> !vg.tags().contains(tag))
            .map(vg -> Command.exec("vgchange", option, tag, "--", vg.name()));
    Stream<Command> ofVolumes =
        new VgLayers(group, context.cluster())
            .at(node).all().stream()
                .flatMap(
                    layer ->
                        facts()
                            .flatMap(it -> it.volume(group.name(), layer.name().text()))
                            .stream())
                .filter(volume -> !volume.tags().contains(tag))
                .map(
                    volume ->
                        Command.exec(
                            "lvchange", option, tag, "--", group.name() + "/" + volume.name()));
    return Stream.concat(ofGroup, ofVolumes).toList();
  }
}
