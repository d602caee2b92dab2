package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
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
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * The replacement of failed disks: a blank declared member is added to a degraded array, and the
 * step waits for the rebuild (mdadm(8), "MANAGE MODE"). A former member that works again is left to
 * the operator, because the cause of its failure is unknown.
 */
record MemberReplacement(RaidView view, Context context) {

  /** The blank declared members that the array lacks and can accept. */
  private List<RaidView.Member> fresh(MdArray array) {
    if (array.previousCount().isPresent()) {
      // the kernel rebuilds no member before the reshape has ended
      return List.of();
    }
    return view.members().stream()
        .filter(member -> member.found().isPresent())
        .filter(member -> member.content() instanceof MemberContent.Blank)
        .filter(member -> view.isLost(member, array))
        // blkid also finds no signature on a failed disk
        .filter(member -> !BlankDevice.isUnreadable(view.facts().node(), member.path()))
        .limit(array.missing())
        .toList();
  }

  List<Step> steps() {
    return view.array()
        .filter(array -> array.isStarted() && array.missing() > 0 && array.uuid().isPresent())
        .map(array -> steps(array, fresh(array)))
        .orElse(List.of());
  }

  private List<Step> steps(MdArray array, List<RaidView.Member> fresh) {
    if (fresh.isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    fresh.forEach(member -> steps.add(add(array, member)));
    Step.Builder rebuilt =
        Step.layer(view.layer().name(), "rebuild", view.node())
            .says(
                "Wait for the rebuild of " + view.layer().name(),
                "until then, another disk failure can destroy the array")
            .mark(PlanSymbol.CHANGE)
            .runs(awaitRebuilt(view))
            .check(new RaidGuards(view).isWhole())
            .provides(rebuilt(view.layer(), view.node()));
    fresh.forEach(member -> rebuilt.needs(added(member)));
    steps.add(rebuilt.build());
    return List.copyOf(steps);
  }

  /** Whether the array has all its members after the steps. */
  boolean makesItWhole() {
    return view.array().filter(array -> fresh(array).size() == array.missing()).isPresent();
  }

  static Condition rebuilt(Raid layer, NodeName node) {
    return LayerCondition.REBUILT.of(layer.name(), node);
  }

  private Condition added(RaidView.Member member) {
    return Condition.memberAdded(member.path(), view.layer().name(), view.node());
  }

  private Step add(MdArray array, RaidView.Member member) {
    int place = view.members().indexOf(member) + 1;
    Step.Builder step =
        Step.layer(view.layer().name(), "add-" + place, view.node())
            .says(
                "Add "
                    + member.path()
                    + " to array "
                    + view.layer().name()
                    + " to replace a lost member",
                "%d of %d members are missing, and this disk is blank"
                    .formatted(array.missing(), array.wanted()))
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DESTRUCTIVE)
            .guard(new RaidGuards(view).isThatOne(array.uuid().orElseThrow()))
            .guard(lacksOne());
    member
        .found()
        .map(Device::size)
        .ifPresent(size -> step.guard(BlankDevice.isOfSize(member.path(), "a device", size)));
    if (RaidRules.isAway(member, array)) {
      // otherwise the array itself still holds the device, as a faulty member
      step.guard(BlankDevice.isUnused(member.path()));
    }
    step.guard(Guard.isClosed(member.path())).guard(BlankDevice.isBlank(member.path()));
    if (BlankDevice.isToBeProven(member.backing(), context.cluster())) {
      step.guard(BlankDevice.isZeroAtItsBeginning(member.path()));
    }
    return step.runs(forgetLost(), add(member), Command.SETTLE)
        .check(isIn(member))
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .needs(context.belowReady(view.layer(), view.node()))
        .provides(added(member))
        .build();
  }

  private Guard lacksOne() {
    return Guard.that(
        view.fullName() + " is degraded",
        RaidGuards.sysfs(view)
            + "\n[ \"$(cat \"$md/degraded\")\" -gt 0 ] || { echo 'no member is missing'; exit 1; }");
  }

  // mdadm 4.4 refuses a name with a colon for --manage, and the array's link has one
  private String manage() {
    return "mdadm --manage \"$(readlink -f %s)\"".formatted(Shell.quote(view.device().text()));
  }

  /** Removes failed and detached members. */
  private Command forgetLost() {
    return Command.script(manage() + " --remove failed\n" + manage() + " --remove detached");
  }

  private Command add(RaidView.Member member) {
    return Command.script(manage() + " --add " + Shell.quote(member.path().text()));
  }

  private Guard isIn(RaidView.Member member) {
    return Guard.that(
        member.path() + " is a member of " + view.fullName(),
        """
        %s
        kernel=$(readlink -f %s)
        state=$(cat "$md/dev-${kernel##*/}/state") || exit 1
        case $state in *faulty*) echo "member state: $state"; exit 1 ;; esac"""
            .formatted(RaidGuards.sysfs(view), Shell.quote(member.path().text())));
  }

  static Command awaitRebuilt(RaidView view) {
    return Command.script(
        """
        %s
        while [ "$(cat "$md/degraded")" -gt 0 ]; do
          case $(cat "$md/sync_action") in recover|resync|reshape) ;; *) break ;; esac
          progress "$(cat "$md/sync_completed") sectors, $(cat "$md/sync_speed") KiB/s"
          sleep 2
        done
        udevadm settle"""
            .formatted(RaidGuards.sysfs(view)));
  }
}
