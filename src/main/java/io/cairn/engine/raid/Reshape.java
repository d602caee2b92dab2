package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Raid;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The online reshape of a parity array to more members. The blank disks are added as spares, then
 * every block is restriped across all members (mdadm(8), GROW MODE, "RAID-DEVICES CHANGES"). The
 * array has its new size after the last block has moved.
 *
 * <p>A power loss costs only time: the array is assembled at boot, and after the first write the
 * kernel resumes at the position in the superblocks. {@link DataOffsetReserve} describes the
 * precondition.
 *
 * @param fresh the blank members, in file order; the rest are already in the array
 */
record Reshape(RaidView view, Context context, MdArray array, List<RaidView.Member> fresh) {
  Reshape {
    fresh = List.copyOf(fresh);
  }

  /** The pending or unfinished reshape; empty if there is none, or none is possible now. */
  static Optional<Reshape> of(RaidView view, Context context) {
    return view.array()
        .filter(array -> array.isStarted() && array.uuid().isPresent() && array.used().isPresent())
        .flatMap(
            array ->
                array.previousCount().isPresent()
                    ? Optional.of(new Reshape(view, context, array, List.of()))
                    : toBegin(view, context, array));
  }

  private static Optional<Reshape> toBegin(RaidView view, Context context, MdArray array) {
    if (view.layer().level() == RaidLevel.RAID1 || !GrowthRules.takesMore(view, context, array)) {
      return Optional.empty();
    }
    List<RaidView.Member> away =
        view.members().stream().filter(member -> RaidRules.isAway(member, array)).toList();
    return away.stream()
            .allMatch(
                member ->
                    member.found().isPresent() && member.content() instanceof MemberContent.Blank)
        ? Optional.of(new Reshape(view, context, array, away))
        : Optional.empty();
  }

  static Condition reshaped(Raid layer, NodeName node) {
    return LayerCondition.RESHAPED.of(layer.name(), node);
  }

  /** The array's size after the reshape alone. */
  Size grown() {
    Size each = array.used().orElseThrow().size();
    return view.layer().level().capacity(Collections.nCopies(view.members().size(), each));
  }

  /** The amount by which each member's data offset is lowered. */
  Size gained() {
    return DataOffsetReserve.needed(
        view.layer().level(),
        array.previousCount().orElse(array.wanted()),
        view.members().size(),
        array.used().orElseThrow().chunk());
  }

  Step step() {
    return (array.previousCount().isPresent() ? goOn(array.previousCount().get()) : begin())
        .runs(awaitReshaped())
        .check(isReshaped())
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .provides(reshaped(view.layer(), view.node()))
        .provides(Condition.grown(view.layer().name(), view.node()))
        .build();
  }

  private Step.Builder begin() {
    RaidGuards guards = new RaidGuards(view);
    Step.Builder step =
        step("Reshape array %s from %d to %d members, growing it to %s", array.wanted())
            .effect(fresh.isEmpty() ? Effect.SAFE : Effect.DESTRUCTIVE)
            .guard(guards.isThatOne(array.uuid().orElseThrow()))
            .guard(guards.isWhole())
            .guard(hasMembers(array.wanted()))
            .guard(DataOffsetReserve.proof(view, gained()));
    for (RaidView.Member member : fresh) {
      member.isSeenAndBlank().forEach(step::guard);
      if (BlankDevice.isToBeProven(member.backing(), context.cluster())) {
        step.guard(BlankDevice.isZeroAtItsBeginning(member.path()));
      }
    }
    List<Command> run = new ArrayList<>(List.of(wake(), ArrayGrowth.awaitEqual(view)));
    fresh.forEach(
        member -> run.add(manage("--manage", "--add " + Shell.quote(member.path().text()))));
    run.add(manage("--grow", "--raid-devices=" + view.members().size()));
    return step.runs(run)
        .check(guards.isWhole())
        .check(guards.isMade())
        .needs(context.belowReady(view.layer(), view.node()))
        .needs(MemberReplacement.rebuilt(view.layer(), view.node()));
  }

  private Step.Builder goOn(int previousCount) {
    return step(
            "Wait for the reshape of %s from %d to %d members, which grows it to %s", previousCount)
        .guard(new RaidGuards(view).isThatOne(array.uuid().orElseThrow()))
        .runs(wake());
  }

  private Step.Builder step(String intent, int previousCount) {
    return Step.layer(view.layer().name(), "reshape", view.node())
        .says(
            intent.formatted(view.layer().name(), previousCount, view.members().size(), grown()),
            why())
        .mark(PlanSymbol.CHANGE);
  }

  private String why() {
    if (array.previousCount().isPresent()) {
      return "the reshape has started, and resumes automatically after a power failure";
    }
    return fresh.isEmpty()
        ? "the disks are already spares of the array"
        : String.join(", ", fresh.stream().map(member -> member.path().text()).toList())
            + (fresh.size() == 1 ? " is" : " are")
            + " blank and declared for the array";
  }

  // mdadm 4.4 refuses a name with a colon for --manage, and the array's link has one
  private Command manage(String mode, String rest) {
    return Command.script(
        "mdadm %s \"$(readlink -f %s)\" %s"
            .formatted(mode, Shell.quote(view.device().text()), rest));
  }

  /**
   * After a boot the reshape waits for the first write. {@code reshape} is never written to {@code
   * sync_action}: older kernels would restart from the beginning, and overwrite moved data.
   */
  private Command wake() {
    return Command.script(
        """
        %s
        [ "$(cat "$md/array_state")" != read-auto ] || mdadm --readwrite "/dev/$(basename "${md%%/md}")"
        [ "$(cat "$md/sync_action")" != frozen ] || echo idle > "$md/sync_action\""""
            .formatted(RaidGuards.sysfs(view)));
  }

  private Command awaitReshaped() {
    return Command.script(
        """
        %s
        still=0
        while [ "$(cat "$md/reshape_position")" != none ]; do
          case $(cat "$md/sync_action") in reshape) still=0 ;; *) still=$((still + 1)) ;; esac
          [ "$still" -lt 60 ] || { echo "the reshape is stalled at sector $(cat "$md/reshape_position")" >&2; exit 1; }
          progress "$(cat "$md/sync_completed") sectors, $(cat "$md/sync_speed") KiB/s"
          sleep 2
        done
        udevadm settle"""
            .formatted(RaidGuards.sysfs(view)));
  }

  private Guard hasMembers(int count) {
    return Guard.that(
        "%s is an array of %d members".formatted(view.fullName(), count),
        """
        %s
        has=$(cat "$md/raid_disks")
        [ "$has" = %d ] || { echo "the array has $has members"; exit 1; }"""
            .formatted(RaidGuards.sysfs(view), count));
  }

  private Guard isReshaped() {
    return Guard.that(
        "%s is an array of %d members, with a size of %s"
            .formatted(view.fullName(), view.members().size(), grown()),
        """
        %s
        has=$(cat "$md/raid_disks") size=$(($(cat "${md%%/md}/size") * 512))
        [ "$has" = %d ] && [ "$size" -ge %d ] || { echo "the array has $has members and $size bytes"; exit 1; }"""
            .formatted(RaidGuards.sysfs(view), view.members().size(), grown().bytes()));
  }
}
