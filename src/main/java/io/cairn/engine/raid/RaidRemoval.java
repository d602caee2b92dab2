package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Raid;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The removal of an array and its data; only when it, or a layer below it, was named. */
final class RaidRemoval {
  /** An array that is not assembled does not show which group it belongs to. */
  private static final Guard NO_GROUP_LACKS_A_DEVICE =
      Guard.that(
          "no volume group lacks a physical volume",
          """
          %s
          [ $# = 0 ] || { echo "$1 lacks one, which may be this array; find that device ('pvs' shows its UUID), or assemble the array"; exit 1; }"""
              .formatted(rows("vgs", "vg_name", "vg_missing_pv_count>0")));

  private final RaidView view;
  private final Context context;
  private final RaidGuards guards;
  private final RaidCommands commands;

  RaidRemoval(RaidView view, Context context) {
    this.view = view;
    this.context = context;
    this.guards = new RaidGuards(view);
    this.commands = new RaidCommands(view);
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (!context.mayDestroy(view.layer()) || view.identities().size() > 1 || isOfOthers()) {
      return steps;
    }
    view.array().flatMap(MdArray::uuid).ifPresent(uuid -> steps.add(stop(uuid)));
    if (!view.carriers().isEmpty() || !view.halfWiped().isEmpty()) {
      steps.add(wipe());
    }
    if (!steps.isEmpty() || isListed()) {
      steps.add(forget());
    }
    return steps;
  }

  /** Whether the array of that name has undeclared members, and so is not the one to destroy. */
  private boolean isOfOthers() {
    return view.named().isPresent() && view.array().isEmpty();
  }

  /** Whether all arrays of the node are removed; one of them also removes their shared files. */
  private boolean isLast() {
    List<Raid> all = RaidProbes.on(context.cluster(), view.node());
    return all.getFirst().equals(view.layer())
        && all.stream().allMatch(context::mayDestroy)
        && listed().allMatch(line -> all.stream().map(RaidRemoval::begin).anyMatch(line::equals));
  }

  /** The first line of each of Cairn's blocks in mdadm.conf, also of an omitted array. */
  private Stream<String> listed() {
    return view.facts().node().file(RaidProbes.CONFIG).found().stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(new ManagedFile.Content.Block("array ", "").begin()));
  }

  private static String begin(Raid array) {
    return new ManagedFile.Content.Block("array " + array.name(), "").begin();
  }

  private boolean isListed() {
    return listed().anyMatch(begin(view.layer())::equals);
  }

  private Condition stopped() {
    return Condition.stopped(view.layer().name(), view.node());
  }

  private Condition wiped() {
    return LayerCondition.WIPED.of(view.layer().name(), view.node());
  }

  private Set<Condition> above() {
    Set<Condition> above = new HashSet<>();
    context
        .cluster()
        .above(view.layer())
        .forEach(upper -> above.add(Condition.gone(upper.name(), view.node())));
    return above;
  }

  private Step stop(String uuid) {
    return Step.layer(view.layer().name(), "stop", view.node())
        .says("Stop array " + view.layer().name(), "selected for destruction")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DISRUPTIVE)
        .guard(guards.isThatOne(uuid))
        .guard(BlankDevice.isUnused(view.device()))
        .guard(Guard.isClosed(view.device()))
        .guard(isInNoLargerGroup())
        .runs(commands.stop(), Command.SETTLE)
        .check(guards.isAbsent())
        .needs(above())
        .provides(stopped())
        .build();
  }

  /**
   * The file need not say so, and the array is closed while no active volume uses it. But LVM does
   * not activate a group that lacks a device, and the server may boot from that group.
   */
  private Guard isInNoLargerGroup() {
    return Guard.that(
        view.device() + " is not one of several physical volumes of a volume group",
        """
        numbers=$(stat --dereference --format %%Hr:%%Lr -- %s) || exit
        %s
        for row; do
          [ "${row%%:*}" != "$numbers" ] || { echo "the array belongs to ${row##*:}; remove it from that group with vgreduce"; exit 1; }
        done"""
            .formatted(
                Shell.quote(view.device().text()),
                rows("pvs", "pv_major,pv_minor,vg_name", "pv_count>1")));
  }

  /**
   * Sets {@code $1}, ... to the selected rows, or fails if LVM is installed and does not answer. A
   * selection without a match succeeds, whereas a named device that is no physical volume fails.
   * Before 2.03.22, a selection by pv_major never matches (lvm2 commit 0e9fe272b).
   */
  private static String rows(String report, String fields, String selection) {
    return """
        rows=
        ! command -v %1$s > /dev/null || rows=$(LVM_SUPPRESS_FD_WARNINGS=1 %1$s --noheadings --separator : --options %2$s --select '%3$s') || exit
        set -- $rows"""
        .formatted(report, fields, selection);
  }

  // the signature in the data area is already wiped, but the remains at the start would block the
  // next use
  private Step wipe() {
    SuperblockWipe wiping = new SuperblockWipe(view);
    Step.Builder step =
        Step.layer(view.layer().name(), "wipe", view.node())
            .says(
                "Wipe " + wiping.members().size() + " members of array " + view.layer().name(),
                "selected for destruction")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(guards.isAbsent());
    if (view.array().isEmpty()) {
      step.guard(NO_GROUP_LACKS_A_DEVICE);
    }
    List<Command> run = new ArrayList<>();
    run.add(wiping.begin());
    for (RaidView.Member member : wiping.members()) {
      run.addAll(wiping.of(member, step));
      step.guard(BlankDevice.isUnused(member.path()));
      run.add(BlankDevice.zero(member.path()));
    }
    run.add(wiping.end());
    return step.runs(run).needs(stopped()).needs(above()).provides(wiped()).build();
  }

  private Step forget() {
    return Step.layer(view.layer().name(), "remove", view.node())
        .says(
            "Remove array " + view.layer().name() + " from mdadm.conf", "selected for destruction")
        .mark(PlanSymbol.DESTROY)
        .guard(guards.isAbsent())
        .runs(isLast() ? new DegradedStart(view.node(), view.facts().node()).end() : List.of())
        .runs(commands.forget())
        .needs(stopped(), wiped())
        .needs(above())
        .provides(Condition.gone(view.layer().name(), view.node()))
        .build();
  }
}
