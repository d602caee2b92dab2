package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Raid;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The extension of a mirror by further members. Each disk is added as a spare, then the number of
 * RAID devices is raised (mdadm(8), GROW MODE, "RAID-DEVICES CHANGES"). No existing data moves, so
 * it can be interrupted anywhere. Other levels need a reshape that moves every block: see {@link
 * Reshape}.
 *
 * @param fresh the blank members, in file order; the rest are already spares
 */
record MirrorExtension(RaidView view, Context context, MdArray array, List<RaidView.Member> fresh) {
  MirrorExtension {
    fresh = List.copyOf(fresh);
  }

  /** The extension; empty if the mirror has all declared members, or cannot accept more now. */
  static Optional<MirrorExtension> of(RaidView view, Context context) {
    return view.array()
        .filter(array -> isWanted(view, array) && array.uuid().isPresent())
        .flatMap(array -> of(view, context, array));
  }

  /** Whether a further member is declared, and the array can accept it. */
  static boolean isWanted(RaidView view, MdArray array) {
    return view.layer().level() == RaidLevel.RAID1
        && array.isStarted()
        && array.level().equals(RaidLevel.RAID1.word())
        && array.missing() == 0
        && array.wanted() > 0
        && array.wanted() < view.members().size();
  }

  private static Optional<MirrorExtension> of(RaidView view, Context context, MdArray array) {
    List<RaidView.Member> fresh = new ArrayList<>();
    for (RaidView.Member member : view.members()) {
      if (RaidRules.isAway(member, array)) {
        if (member.found().isEmpty() || !(member.content() instanceof MemberContent.Blank)) {
          return Optional.empty();
        }
        fresh.add(member);
      }
    }
    return Optional.of(new MirrorExtension(view, context, array, fresh));
  }

  static Condition copied(Raid layer, NodeName node) {
    return LayerCondition.MIRROR_EXTENDED.of(layer.name(), node);
  }

  Step step() {
    int count = view.members().size();
    RaidGuards guards = new RaidGuards(view);
    Step.Builder step =
        Step.layer(view.layer().name(), "copies", view.node())
            .says(
                "Grow array %s to %d mirrors instead of %d"
                    .formatted(view.layer().name(), count, array.wanted()),
                fresh.isEmpty()
                    ? "the disks are already spares of the array"
                    : names()
                        + (fresh.size() == 1 ? " is" : " are")
                        + " blank and declared for the array")
            .mark(PlanSymbol.CHANGE)
            .effect(fresh.isEmpty() ? Effect.SAFE : Effect.DESTRUCTIVE)
            .guard(guards.isThatOne(array.uuid().orElseThrow()))
            .guard(guards.isWhole());
    for (RaidView.Member member : fresh) {
      member.isSeenAndBlank().forEach(step::guard);
      if (BlankDevice.isToBeProven(member.backing(), context.cluster())) {
        step.guard(BlankDevice.isZeroAtItsBeginning(member.path()));
      }
    }
    fresh.forEach(
        member -> step.runs(manage("--manage", "--add " + Shell.quote(member.path().text()))));
    return step.runs(manage("--grow", "--raid-devices=" + count), Command.SETTLE)
        .runs(MemberReplacement.awaitRebuilt(view))
        .check(guards.isWhole())
        .check(guards.isMade())
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .needs(context.belowReady(view.layer(), view.node()))
        .provides(copied(view.layer(), view.node()))
        .build();
  }

  private String names() {
    return String.join(", ", fresh.stream().map(member -> member.path().text()).toList());
  }

  // mdadm 4.4 refuses a name with a colon for --manage, and the array's link has one
  private Command manage(String mode, String rest) {
    return Command.script(
        "mdadm %s \"$(readlink -f %s)\" %s"
            .formatted(mode, Shell.quote(view.device().text()), rest));
  }
}
