package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.HandOverCondition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.DrbdWaits;
import io.cairn.engine.drbd.plan.InPlaceReplica;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.filesystem.DeclaredMount;
import io.cairn.engine.lvm.plan.AdoptedVolume;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.MountInspection;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps of a protection. The engines build the peer as usual while the services run. On the
 * source, one step includes several of theirs, so that the stop waits for no other node.
 */
record ProtectionPlanner(ProtectedStack stack, Context context) {
  private static final Condition RECORDED = HandOverCondition.FOREIGN_CONFIGURATION_KEPT.reached();
  private static final Condition PREPARED = HandOverCondition.PREPARED.reached();
  private static final Condition SWITCHED = HandOverCondition.LAYERS_CONVERTED.reached();
  private static final Command ZERO_SUPERBLOCK = Command.script("zero_superblock");

  static boolean isOwn(Step step) {
    return step.subject().equals(Subject.OfNode.PROTECT)
        || step.provides().contains(PREPARED)
        || step.needs().contains(SWITCHED);
  }

  List<Step> around(List<Step> others) {
    if (ProtectionStage.of(stack, context) == ProtectionStage.SWITCHING) {
      // an interrupted switch has stopped the services, and reading again would keep them down
      return changes(others);
    }
    Step read = replica().read();
    return Stream.concat(
            Stream.of(read.also(Set.of(), Set.of(PREPARED))),
            changes(others).stream().map(step -> step.also(read.provides(), Set.of())))
        .toList();
  }

  private InPlaceReplica replica() {
    return new InPlaceReplica(stack.view(context), stack.source(), context);
  }

  private List<Step> changes(List<Step> others) {
    List<Step> steps = new ArrayList<>(List.of(begin()));
    Stream.concat(others.stream(), new ServiceCopy(stack).steps().stream())
        .forEach(
            step ->
                steps.add(
                    step.also(
                        step.subject() instanceof Subject.OfLayer ? Set.of(RECORDED) : Set.of(),
                        Set.of(PREPARED))));
    Optional<Step> extend = stack.place().extendedSize().map(this::extend);
    extend.ifPresent(steps::add);
    steps.add(
        switchOver()
            .needs(PREPARED)
            .needs(extend.map(Step::provides).orElse(Set.of(RECORDED)))
            .build());
    stack.services().stream()
        .flatMap(service -> context.start(service, stack.source()).stream())
        .forEach(step -> steps.add(step.withoutReason().also(Set.of(SWITCHED), Set.of())));
    steps.add(finish());
    return steps;
  }

  private Step.Builder step(String verb) {
    return Step.node(Subject.OfNode.PROTECT, verb, stack.source()).mark(PlanSymbol.CHANGE);
  }

  private Guard isNotSwitched() {
    return Guard.that(
        "the file system has not been used through DRBD",
        "[ ! -e " + stack.record() + "/switched ]");
  }

  private Step begin() {
    Step.Builder step =
        step("begin")
            .says(
                "Record the settings of "
                    + stack.mount()
                    + ", and let its services start only while it is mounted",
                "the switch may be interrupted or undone")
            .guard(isNotSwitched());
    step.guard(
        ProtectionStage.of(stack, context) == ProtectionStage.UNTOUCHED
            ? Guard.isMounted(stack.mount(), stack.disk())
            : stack.holdsRecordedData());
    return step.runs(
            stack.functions(),
            Command.script(MountInspection.linkSearch().strip()),
            Command.script(
                """
            write_record
            replace "$record/links" links_to_mounts
            require_mount
            replace "%s.d/protect-$resource.conf" printf '[Unit]\\nConditionPathExists=%%s\\n' "$record/switched"
            systemctl daemon-reload"""
                    .formatted(Units.path(DrbdPaths.upUnit(stack.name())))))
        .check(stack.holdsRecordedData())
        .provides(RECORDED)
        .build();
  }

  private Step extend(Size size) {
    Optional<LogicalVolume> layer = stack.appended().map(MetadataPlace.Appended::volume);
    Step growth =
        layer
            .map(it -> new AdoptedVolume(it, stack.source(), context).extend(size, ZERO_SUPERBLOCK))
            .orElseGet(
                () ->
                    step("grow").runs(AdoptedVolume.extendUntagged(size, ZERO_SUPERBLOCK)).build());
    return step("extend")
        .says(
            "Extend %s to %s%s"
                .formatted(
                    stack.disk(),
                    size.exactText(),
                    layer.isPresent() ? ", and give it the cluster's tag" : ""),
            "DRBD's metadata goes behind the file system")
        .guard(isNotSwitched())
        .guard(stack.holdsRecordedData())
        .includes(growth)
        .runs(stack.functions())
        .runs(growth.commands())
        .check(hasFullSize())
        .needs(RECORDED, PREPARED)
        .provides(
            Condition.grown(layer.map(LogicalVolume::name).orElse(stack.name()), stack.source()))
        .build();
  }

  private Guard hasFullSize() {
    return DrbdGuards.hasSize(stack.disk(), Optional.of(fullSize()));
  }

  private NodeFacts facts() {
    return context.facts(stack.source()).orElseThrow();
  }

  private Size fullSize() {
    return stack
        .place()
        .extendedSize()
        .orElseGet(() -> facts().blocks().at(stack.disk()).orElseThrow().size());
  }

  private Step createMetadata(InPlaceReplica replica) {
    return switch (stack.place()) {
      case MetadataPlace.Appended _, MetadataPlace.AppendedByPath _ ->
          replica.appendMetadata(ZERO_SUPERBLOCK);
      case MetadataPlace.Separate(var metadata) -> replica.createMetadata(metadata);
    };
  }

  private Step.Builder switchOver() {
    InPlaceReplica replica = replica();
    Step metadata = createMetadata(replica);
    Step promote = replica.promote();
    List<Step> registrations = stack.registrations(context);
    DeclaredMount mount = DeclaredMount.of(stack.fileSystem(), stack.source(), context);
    List<Command> takeDown = new ArrayList<>(DrbdCommands.takeDown(stack.name()));
    takeDown.add(DrbdCommands.unmark(stack.name()));
    String script =
        Protection.script("switch.sh")
            .withShell("takeDown", Protection.shell(takeDown))
            .with("usable", Metadata.left(stack.resource(), fullSize()).bytes())
            .with("label", mount.label())
            .withShell("createMetadata", Protection.shell(metadata.commands()))
            .withShell("promote", Protection.shell(promote.commands()))
            .withShell("writeUnits", "(\n" + Protection.shell(units(mount, registrations)) + "\n)")
            .withShell(
                "units",
                Shell.join(List.of(Units.mount(stack.mount()), Units.target(stack.name()))))
            .text();
    Step.Builder step = step("switch").includes(metadata);
    registrations.forEach(step::includes);
    String overwritten =
        stack.place() instanceof MetadataPlace.Separate(var external)
            ? external.device() + " gets the metadata, "
            : "";
    return step.says(
            "Stop the services, mount %s through DRBD, and start them again"
                .formatted(stack.mount()),
            "its fstab line is commented out, "
                + overwritten
                + "and the full sync to "
                + stack.peer()
                + " begins")
        .effect(Effect.DISRUPTIVE)
        .guard(isNotSwitched())
        .guard(stack.holdsRecordedData())
        .guard(hasFullSize())
        .includes(promote)
        .runs(stack.functions(), Command.script(script))
        .check(Guard.isMounted(stack.mount(), context.device(stack.resource(), stack.source())))
        .provides(
            SWITCHED,
            Condition.active(stack.fileSystem().name(), stack.source()),
            Condition.active(stack.name(), stack.source()),
            LayerCondition.UP.of(stack.name(), stack.source()));
  }

  /** The mount unit and the services' drop-ins, with a single reload. */
  private static List<Command> units(DeclaredMount mount, List<Step> registrations) {
    List<Command> commands = new ArrayList<>(List.of(Command.put(mount.unit())));
    registrations.forEach(step -> commands.addAll(step.commands()));
    commands.add(UnitCommands.RELOAD);
    return commands;
  }

  Step finish() {
    ResourceView view = stack.view(context);
    DrbdWaits waits = new DrbdWaits(stack.name(), view.slot().minor());
    Step.Builder step =
        step("finish")
            .says(
                "Wait for the full sync to " + stack.peer(), "until then the data is not protected")
            .runs(waits.connection(), waits.sync(), view.guards().isUpToDateOnBoth().test())
            .runs(
                Command.script(
                    """
            if [ -e %s ]; then
            %s
            fi
            rm -f /etc/systemd/system/*.d/protect-%s.conf
            systemctl daemon-reload
            : > %s/protected
            sync --file-system /etc/systemd/system /var/lib/cairn"""
                        .formatted(
                            Units.holderMark(stack.name()),
                            DrbdCommands.mark(stack.name()).toShell(),
                            stack.name(),
                            stack.record())));
    view.nodes().forEach(node -> step.needs(LayerCondition.UP.of(stack.name(), node)));
    context
        .activeOn(stack.resource())
        .forEach(
            node ->
                stack
                    .cluster()
                    .movingWith(stack.resource())
                    .forEach(layer -> step.needs(Condition.active(layer.name(), node))));
    return step.build();
  }
}
