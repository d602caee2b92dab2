package io.cairn.protect;

import io.cairn.engine.Context;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.DrbdWaits;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MetadataPairing;
import io.cairn.engine.fact.NodeFacts;
import io.cairn.engine.filesystem.DeclaredMount;
import io.cairn.engine.step.Command;
import io.cairn.engine.step.Condition;
import io.cairn.engine.step.Effect;
import io.cairn.engine.step.Guard;
import io.cairn.engine.step.HandOverCondition;
import io.cairn.engine.step.LayerCondition;
import io.cairn.engine.step.PlanSymbol;
import io.cairn.engine.step.Step;
import io.cairn.engine.step.Subject;
import io.cairn.engine.systemd.UnitCommands;
import io.cairn.engine.systemd.Units;
import io.cairn.graph.Layer;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps of a protection. The engines build the peer as usual while the services run. On the
 * source, one step takes the place of theirs, so that the stop waits for no other node.
 */
record ProtectionPlanner(ProtectedStack stack, Context context) {
  private static final Condition RECORDED = HandOverCondition.FOREIGN_CONFIGURATION_KEPT.reached();
  private static final Condition PREPARED = HandOverCondition.PREPARED.reached();
  private static final Condition SWITCHED = HandOverCondition.LAYERS_CONVERTED.reached();

  static boolean isOwn(Step step) {
    return step.subject().equals(Subject.OfNode.PROTECT)
        || step.provides().contains(PREPARED)
        || step.needs().contains(SWITCHED);
  }

  List<Step> around(List<Step> others) {
    List<Step> steps = new ArrayList<>(List.of(begin()));
    Stream.concat(
            others.stream().filter(this::isPreparation), new ServiceCopy(stack).steps().stream())
        .forEach(
            step ->
                steps.add(
                    step.also(
                        step.subject() instanceof Subject.OfLayer ? Set.of(RECORDED) : Set.of(),
                        Set.of(PREPARED))));
    Optional<Step> extend = stack.appended().map(this::extend);
    extend.ifPresent(steps::add);
    steps.add(
        switchOver(others)
            .needs(PREPARED)
            .needs(extend.map(Step::provides).orElse(Set.of(RECORDED)))
            .build());
    stack.services().stream()
        .flatMap(service -> context.start(service, stack.source()).stream())
        .forEach(step -> steps.add(step.withoutReason().also(Set.of(SWITCHED), Set.of())));
    steps.add(finish());
    return steps;
  }

  /** Never the engine's initial sync or its promotion, nor a step on the source's data. */
  private boolean isPreparation(Step step) {
    if (!(step.subject() instanceof Subject.OfLayer(var layer))) {
      return true;
    }
    boolean isOnPeer = step.node().equals(stack.peer());
    if (!layer.equals(stack.name())) {
      return isOnPeer || stack.appended().filter(it -> it.group().equals(layer)).isPresent();
    }
    return provides(step, LayerCondition.SHARED_SECRET)
        || provides(step, LayerCondition.CONFIGURED)
        || (isOnPeer
            && (provides(step, LayerCondition.METADATA) || provides(step, LayerCondition.UP)));
  }

  private boolean provides(Step step, LayerCondition kind) {
    return step.provides().contains(kind.of(stack.name(), step.node()));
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
            Command.script(
                """
            write_record
            require_mount
            replace "%s.d/protect-$resource.conf" printf '[Unit]\\nConditionPathExists=%%s\\n' "$record/switched"
            systemctl daemon-reload"""
                    .formatted(Units.path(DrbdPaths.upUnit(stack.name())))))
        .check(stack.holdsRecordedData())
        .provides(RECORDED)
        .build();
  }

  private Step extend(MetadataPlace.Appended place) {
    return step("extend")
        .says(
            "Extend %s to %s, and give it the cluster's tag"
                .formatted(stack.disk(), place.size().exactText()),
            "DRBD's metadata goes behind the file system")
        .guard(isNotSwitched())
        .guard(stack.holdsRecordedData())
        .runs(
            stack.functions(),
            Command.script(
                """
            export LVM_SUPPRESS_FD_WARNINGS=1
            lvchange --addtag %1$s -- "$disk"
            # an interrupted lvextend may have changed only the metadata
            lvchange --refresh -- "$disk"
            if [ "$(blockdev --getsize64 "$disk")" -lt %2$d ]; then
              lvextend --size %2$db -- "$disk"
              [ "$(blockdev --getsize64 "$disk")" = %2$d ]
              zero_superblock
            fi"""
                    .formatted(Shell.quote(stack.tag()), place.size().bytes())))
        .check(hasFullSize())
        .needs(RECORDED, PREPARED)
        .provides(Condition.grown(place.volume().name(), stack.source()))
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
        .appended()
        .map(MetadataPlace.Appended::size)
        .orElseGet(() -> facts().blocks().at(stack.disk()).orElseThrow().size());
  }

  private String createMetadata() {
    return switch (stack.place()) {
      case MetadataPlace.Appended _ ->
          "zero_superblock\n" + DrbdCommands.appendMetadata(stack.name()).toShell();
      case MetadataPlace.Separate(var metadata) -> metadata.create().toShell();
    };
  }

  /** An interrupted switch may have left its metadata, and the resource attached. */
  private List<Guard> mayOverwrite(ExternalMetadata metadata) {
    boolean isUp =
        stack.view(context).on(stack.source()).flatMap(ResourceView.OnNode::minor).isPresent();
    List<Guard> guards =
        new ArrayList<>(isUp ? List.of(metadata.isConfigured()) : metadata.isFree(facts()));
    guards.add(
        metadata.is(
            MetadataPairing.BLANK,
            MetadataPairing.ORPHANED,
            MetadataPairing.BYPASSED,
            MetadataPairing.PAIRED));
    guards.add(metadata.covers(stack.disk()));
    return guards;
  }

  private Step.Builder switchOver(List<Step> others) {
    ResourceView view = stack.view(context);
    DeclaredMount mount = DeclaredMount.of(stack.fileSystem(), stack.source(), context);
    List<Command> takeDown = new ArrayList<>(DrbdCommands.takeDown(stack.name()));
    takeDown.add(DrbdCommands.unmark(stack.name()));
    String script =
        ProtectedStack.script("switch.sh")
            .withShell("takeDown", ProtectedStack.shell(takeDown))
            .with("usable", Metadata.left(stack.resource(), fullSize()).bytes())
            .with("label", mount.label())
            .with("minor", view.slot().minor())
            .withShell("createMetadata", createMetadata())
            .withShell("isJustCreated", view.guards().isJustCreated().test().toShell())
            .withShell("isAlone", view.guards().isAlone().test().toShell())
            .withShell("markAlone", DrbdCommands.markAlone(stack.name()).toShell())
            .withShell("writeUnits", "(\n" + ProtectedStack.shell(units(mount, others)) + "\n)")
            .withShell(
                "units",
                Shell.join(List.of(Units.mount(stack.mount()), Units.target(stack.name()))))
            .text();
    Step.Builder step = step("switch");
    String overwritten = "";
    if (stack.place() instanceof MetadataPlace.Separate(var metadata)) {
      mayOverwrite(metadata).forEach(step::guard);
      overwritten = metadata.device() + " gets the metadata, ";
    }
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
        .guard(view.guards().isReadAsMeant())
        .guard(view.guards().isBackedBy(stack.disk()))
        .runs(stack.functions(), Command.script(script))
        .check(view.guards().isUpToDateHere())
        .check(Guard.isMounted(stack.mount(), context.device(stack.resource(), stack.source())))
        .provides(
            SWITCHED,
            Condition.active(stack.fileSystem().name(), stack.source()),
            Condition.active(stack.name(), stack.source()),
            LayerCondition.UP.of(stack.name(), stack.source()));
  }

  /** The mount unit and the services' drop-ins, with a single reload. */
  private List<Command> units(DeclaredMount mount, List<Step> others) {
    List<Command> commands = new ArrayList<>(List.of(Command.put(mount.unit())));
    for (Layer.Service service : stack.services()) {
      others.stream()
          .filter(step -> step.provides().contains(Condition.ready(service.name(), stack.source())))
          .forEach(step -> commands.addAll(step.commands()));
    }
    commands.removeIf(UnitCommands.RELOAD::equals);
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
