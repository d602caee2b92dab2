package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreationMarker;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The planner for one array on one node. */
final class RaidPlanner {
  private final RaidView view;
  private final Context context;
  private final RaidGuards guards;
  private final RaidCommands commands;

  RaidPlanner(RaidView view, Context context) {
    this.view = view;
    this.context = context;
    this.guards = new RaidGuards(view);
    this.commands = new RaidCommands(view);
  }

  List<Step> steps() {
    if (view.facts().unknown().isPresent()) {
      return List.of();
    }
    if (view.isNew()) {
      return List.of(create());
    }
    if (view.isHalfMade()) {
      return List.of(unmake(), create());
    }
    if (view.isAssembledHalfway() || (view.named().isEmpty() && isWhole())) {
      return List.of(assemble());
    }
    List<Step> steps = new ArrayList<>();
    view.array().filter(MdArray::isStarted).flatMap(this::name).ifPresent(steps::add);
    steps.addAll(new MemberReplacement(view, context).steps());
    MirrorExtension.of(view, context).map(MirrorExtension::step).ifPresent(steps::add);
    Reshape.of(view, context).map(Reshape::step).ifPresent(steps::add);
    new ArrayGrowth(view, context).step().ifPresent(steps::add);
    return List.copyOf(steps);
  }

  private Condition unmade() {
    return LayerCondition.UNMADE.of(view.layer().name(), view.node());
  }

  /** Removes the remains of an interrupted creation. */
  private Step unmake() {
    String uuid = view.identities().iterator().next();
    Step.Builder step =
        Step.layer(view.layer().name(), "unmake", view.node())
            .says(
                "Remove the partially created array " + view.layer().name(),
                "its creation was interrupted")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DESTRUCTIVE)
            .guard(guards.isBeingMade())
            .guard(guards.isUnusedIfStarted());
    List<Command> run = new ArrayList<>(List.of(RaidCommands.stopIfThere(uuid), Command.SETTLE));
    SuperblockWipe wiping = new SuperblockWipe(view);
    run.add(wiping.begin());
    for (RaidView.Member member : wiping.members()) {
      if (view.carriers().contains(member)) {
        step.guard(RaidGuards.isEmpty(member.path()));
      }
      run.addAll(wiping.of(member, step));
      run.add(BlankDevice.zeroBeginning(member.path()));
    }
    run.add(wiping.end());
    return step.runs(run).needs(NodeCondition.PACKAGES.on(view.node())).provides(unmade()).build();
  }

  /** Whether every declared member belongs to the same array. */
  private boolean isWhole() {
    return view.carriers().size() == view.members().size() && view.identities().size() == 1;
  }

  private Step create() {
    String size =
        sizes()
            .map(all -> ", at least " + ArrayCapacity.atLeast(view.layer().level(), all))
            .orElse("");
    Step.Builder step =
        Step.layer(view.layer().name(), "create", view.node())
            .says(
                "Create %s array %s with %d members%s"
                    .formatted(
                        view.layer().type(), view.layer().name(), view.members().size(), size),
                "the array does not exist, and its members are blank")
            .effect(Effect.DESTRUCTIVE)
            .guard(guards.isAbsent());
    view.members().forEach(member -> blank(member, step));
    List<Command> run =
        new ArrayList<>(
            List.of(
                commands.beginMaking(),
                commands.create(evenness()),
                Command.SETTLE,
                commands.keepIdentity(),
                Command.put(commands.entryOfKept()),
                commands.endMaking()));
    CreationMarker wiping = RaidProbes.wiping(view.layer());
    if (wiping.isThere(view.facts().node())) {
      run.add(wiping.end());
    }
    return step.runs(run)
        .check(guards.isMade())
        .check(guards.isNamed())
        .needs(context.belowReady(view.layer(), view.node()))
        .needs(NodeCondition.PACKAGES.on(view.node()), unmade())
        .provides(Condition.ready(view.layer().name(), view.node()))
        .build();
  }

  private void blank(RaidView.Member member, Step.Builder step) {
    member.isSeenAndBlank().forEach(step::guard);
    if (BlankDevice.isToBeProven(member.backing(), context.cluster())) {
      step.guard(guards.isZeroOrWasBeingWiped(member.path()));
    }
  }

  private Optional<List<Size>> sizes() {
    List<Size> sizes =
        view.members().stream().flatMap(m -> m.found().stream()).map(Device::size).toList();
    return sizes.size() == view.members().size() ? Optional.of(sizes) : Optional.empty();
  }

  private RaidCommands.Evenness evenness() {
    return sizes().filter(RaidRules::differ).isPresent()
        ? RaidCommands.Evenness.DIFFERENT
        : RaidCommands.Evenness.ALIKE;
  }

  private Step assemble() {
    String uuid = view.identities().iterator().next();
    Step.Builder step =
        Step.layer(view.layer().name(), "assemble", view.node())
            .says("Assemble array " + view.layer().name(), "the array is not running")
            .guard(guards.isAbsent());
    view.members().forEach(member -> step.guard(guards.belongsTo(member.path(), uuid)));
    List<Command> run = new ArrayList<>();
    if (view.isAssembledHalfway()) {
      run.add(RaidCommands.stopIfThere(uuid));
    }
    run.addAll(List.of(commands.assemble(uuid), Command.SETTLE));
    commands.missingEntry(uuid).map(Command::put).ifPresent(run::add);
    if (view.layer().level() == RaidLevel.RAID10) {
      step.check(guards.isNotMisread());
    }
    return step.runs(run)
        .check(guards.isMade())
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .provides(Condition.ready(view.layer().name(), view.node()))
        .build();
  }

  /** Writes the line in mdadm.conf and removes the creation marker, after an interruption. */
  private Optional<Step> name(MdArray array) {
    if (array.uuid().isEmpty()) {
      return Optional.empty();
    }
    String uuid = array.uuid().get();
    List<Command> run = new ArrayList<>();
    List<String> why = new ArrayList<>();
    boolean hasOwnLine = MdadmConf.of(view.facts().node()).lists(uuid);
    Optional<ManagedFile> entry = commands.missingEntry(uuid);
    if (entry.isPresent()) {
      why.add(
          hasOwnLine
              ? "the array is listed twice, which mdadm refuses"
              : "the array is not listed there");
      run.add(Command.put(entry.get()));
    }
    if (view.isMarkedAsBeingMade()) {
      why.add("its creation was interrupted just before completion");
      run.add(commands.endMaking());
    }
    if (run.isEmpty()) {
      return Optional.empty();
    }
    String intent =
        hasOwnLine
            ? "Keep only the administrator's line for " + view.layer().name() + " in mdadm.conf"
            : "Add array " + view.layer().name() + " to mdadm.conf";
    Step.Builder step =
        Step.layer(view.layer().name(), "name", view.node())
            .says(intent, String.join("; ", why))
            .mark(PlanSymbol.CHANGE)
            .guard(guards.isThatOne(uuid))
            .runs(run)
            .needs(NodeCondition.PACKAGES.on(view.node()));
    if (!hasOwnLine) {
      step.check(guards.isNamed());
    }
    return Optional.of(step.build());
  }
}
