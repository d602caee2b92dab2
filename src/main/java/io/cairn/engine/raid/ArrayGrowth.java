package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The online growth of an array whose members have all become larger (mdadm(8), GROW MODE, "SIZE
 * CHANGES"). The bitmap is removed meanwhile. With it the kernel treats the area after the former
 * end as in sync (md-bitmap.c of 6.1, md_bitmap_resize, starts at the next whole chunk), and its
 * parity would be wrong. Without it the superblocks record the resync position, even across a power
 * loss.
 */
record ArrayGrowth(RaidView view, Context context) {
  /** The smallest gain for each member that is worth a step. */
  static final Size LEAST = Size.mebibytes(8);

  /** The future component size; empty if there is nothing to gain. */
  private Optional<Size> perMember() {
    Optional<MdArray.Used> used = view.array().flatMap(MdArray::used);
    if (used.isEmpty() || view.members().isEmpty()) {
      return Optional.empty();
    }
    List<Size> dataSpaces = new ArrayList<>();
    for (RaidView.Member member : view.members()) {
      dataSpaceOn(member).ifPresent(dataSpaces::add);
    }
    if (dataSpaces.size() < view.members().size()) {
      return Optional.empty();
    }
    long chunk = Math.max(1, used.get().chunk().bytes());
    long gained = reshape().map(reshape -> reshape.gained().bytes()).orElse(0L);
    long least = (Collections.min(dataSpaces).bytes() + gained) / chunk * chunk;
    return least - used.get().size().bytes() >= LEAST.bytes() && isOfItsShape()
        ? Optional.of(new Size(least))
        : Optional.empty();
  }

  /** The member's space after its data offset; a new member gets the offset of the others. */
  Optional<Size> dataSpaceOn(RaidView.Member member) {
    Optional<Size> device =
        context.sizeGrown(member.backing(), view.node()).or(() -> member.found().map(Device::size));
    return device.flatMap(
        size ->
            begins(member)
                .filter(begins -> begins.compareTo(size) < 0)
                .map(begins -> new Size(size.bytes() - begins.bytes())));
  }

  private Optional<Size> begins(RaidView.Member member) {
    List<MdArray.Member> all = view.array().map(MdArray::members).orElse(List.of());
    return all.stream()
        .filter(each -> member.found().filter(d -> d.path().equals(each.path())).isPresent())
        .findFirst()
        .flatMap(MdArray.Member::begins)
        .or(() -> all.stream().flatMap(each -> each.begins().stream()).max(Size::compareTo));
  }

  /** A blank member that is smaller than the array's component size. */
  Optional<RaidView.Member> tooSmall() {
    return view.array()
        .flatMap(MdArray::used)
        .flatMap(
            used ->
                view.members().stream()
                    .filter(member -> member.content() instanceof MemberContent.Blank)
                    .filter(member -> member.found().isPresent())
                    .filter(
                        member ->
                            dataSpaceOn(member)
                                .filter(dataSpace -> dataSpace.compareTo(used.size()) < 0)
                                .isPresent())
                    .findFirst());
  }

  private boolean isOfItsShape() {
    MdArray array = view.array().orElseThrow();
    boolean isWholeAfterwards =
        array.missing() == 0 || new MemberReplacement(view, context).makesItWhole();
    return array.isStarted()
        && array.uuid().isPresent()
        && isWholeAfterwards
        && array.level().equals(view.layer().level().word())
        && (array.wanted() == view.members().size()
            || MirrorExtension.of(view, context).isPresent()
            || reshape().isPresent());
  }

  private Optional<Reshape> reshape() {
    return Reshape.of(view, context);
  }

  /** The future size of the array; empty if it does not grow. */
  Optional<Size> grown() {
    return byLargerMembers().or(() -> reshape().map(Reshape::grown));
  }

  private Optional<Size> byLargerMembers() {
    return perMember()
        .map(
            size ->
                view.layer().level().capacity(Collections.nCopies(view.members().size(), size)));
  }

  /** The step that grows the array, or completes an interrupted growth. */
  Optional<Step> step() {
    return byLargerMembers()
        .map(this::grow)
        .or(() -> hasNoBitmap() && isOfItsShape() ? Optional.of(endGrowth()) : Optional.empty());
  }

  private boolean hasNoBitmap() {
    return view.array()
        .flatMap(MdArray::used)
        .filter(used -> used.bitmap() == MdArray.Bitmap.NONE)
        .isPresent();
  }

  private Step grow(Size grown) {
    Size used = view.array().flatMap(MdArray::used).orElseThrow().size();
    return step(
            "grow",
            "Grow array %s to %s, the full size of its members"
                .formatted(view.layer().name(), grown),
            "only %s of each member is used; the added space has to be resynced".formatted(used))
        .runs(awaitIdle())
        .runs(context.beforeItGrows(view.layer(), view.node()))
        .runs(change("--bitmap=none"), change("--size=max"), Command.SETTLE)
        .runs(awaitEqual(view), change("--bitmap=internal"))
        .check(takesAll())
        .check(isEqual())
        .provides(Condition.grown(view.layer().name(), view.node()))
        .build();
  }

  private Step endGrowth() {
    return step(
            "bitmap",
            "Wait for the resync of " + view.layer().name() + ", then add a write-intent bitmap",
            "the array has no bitmap, as during a grow; without one, the resync after a crash"
                + " takes hours instead of seconds")
        .role(StepRole.ADDS_BITMAP)
        .runs(awaitEqual(view), change("--bitmap=internal"))
        .check(isEqual())
        .provides(Condition.grown(view.layer().name(), view.node()))
        .build();
  }

  private Step.Builder step(String id, String intent, String why) {
    RaidGuards guards = new RaidGuards(view);
    String uuid = view.array().flatMap(MdArray::uuid).orElseThrow();
    return Step.layer(view.layer().name(), id, view.node())
        .says(intent, why)
        .mark(PlanSymbol.CHANGE)
        .guard(guards.isThatOne(uuid))
        .guard(guards.isWhole())
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .needs(context.belowGrown(view.layer(), view.node()))
        .needs(context.abovePrepared(view.layer(), view.node()))
        .needs(
            MemberReplacement.rebuilt(view.layer(), view.node()),
            MirrorExtension.copied(view.layer(), view.node()),
            Reshape.reshaped(view.layer(), view.node()));
  }

  /** The kernel changes no array that is being resynced or checked (md.c, update_size: EBUSY). */
  private Command awaitIdle() {
    return Command.script(
        """
        %s
        while action=$(cat "$md/sync_action") && [ "$action" != idle ]; do
          progress "$action: $(cat "$md/sync_completed") sectors, $(cat "$md/sync_speed") KiB/s"
          sleep 2
        done"""
            .formatted(RaidGuards.sysfs(view)));
  }

  // an array is also idle just before a resync starts; a degraded one never gets in sync
  static Command awaitEqual(RaidView view) {
    return Command.script(
        """
        %s
        while [ "$(cat "$md/resync_start")" != none ] || [ "$(cat "$md/sync_action")" != idle ]; do
          [ "$(cat "$md/degraded")" = 0 ] || { echo 'the array is degraded' >&2; exit 1; }
          progress "$(cat "$md/sync_completed") sectors resynced, $(cat "$md/sync_speed") KiB/s"
          sleep 2
        done"""
            .formatted(RaidGuards.sysfs(view)));
  }

  private Guard isEqual() {
    return Guard.that(
        view.fullName() + " is in sync and has a write-intent bitmap",
        """
        %s
        start=$(cat "$md/resync_start") bitmap=$(cat "$md/bitmap/location")
        [ "$start" = none ] && [ "$bitmap" != none ] || { echo "resync position $start, bitmap $bitmap"; exit 1; }"""
            .formatted(RaidGuards.sysfs(view)));
  }

  private Command change(String what) {
    return Command.script(
        "mdadm --grow \"$(readlink -f %s)\" %s".formatted(Shell.quote(view.device().text()), what));
  }

  private Guard takesAll() {
    return Guard.that(
        view.fullName() + " leaves less than " + LEAST + " of its smallest member unused",
        """
        %s
        used=$(($(cat "$md/component_size") * 1024))
        for member in "$md"/dev-*; do
          room=$((($(cat "$member/block/size") - $(cat "$member/offset")) * 512))
          [ "$room" -ge "${least:=$room}" ] || least=$room
        done
        [ $((least - used)) -lt %d ] || { echo "the array uses $used of $least bytes per member"; exit 1; }"""
            .formatted(RaidGuards.sysfs(view), LEAST.bytes()));
  }
}
