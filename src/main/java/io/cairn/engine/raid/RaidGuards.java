package io.cairn.engine.raid;

import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Guard;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Shell;
import java.util.stream.Collectors;

/** The guards and checks for one array on one node. */
record RaidGuards(RaidView view) {

  private String device() {
    return Shell.quote(view.device().text());
  }

  /** Sets {@code md} to the array's directory in sysfs (md.rst). */
  static String sysfs(RaidView view) {
    return "md=$(readlink -f %s); md=/sys/block/${md##*/}/md"
        .formatted(Shell.quote(view.device().text()));
  }

  /** No member is missing. */
  Guard isWhole() {
    return Guard.that(
        view.fullName() + " is not degraded",
        sysfs(view)
            + "\nlacks=$(cat \"$md/degraded\")\n[ \"$lacks\" = 0 ] || { echo \"missing members: $lacks\"; exit 1; }");
  }

  /**
   * The array has no stalled reshape. During one a raid10 may falsely appear blank, and nothing may
   * be created on it: see {@link GrowthRules}.
   */
  Guard isNotMisread() {
    return Guard.that(
        view.fullName() + " has no stalled reshape",
        """
        %s
        case $(cat "$md/raid_disks") in *'('*) ;; *) exit 0 ;; esac
        [ "$(cat "$md/sync_action")" = reshape ] || { echo 'the reshape is stalled: reads of relocated blocks return wrong data'; exit 1; }"""
            .formatted(sysfs(view)));
  }

  /** No array of that name exists, with any members. */
  Guard isAbsent() {
    return Guard.that(
        "array " + view.fullName() + " does not exist",
        "[ ! -e %1$s ] || { echo \"already exists as $(readlink -f %1$s)\"; exit 1; }"
            .formatted(device()));
  }

  /** The creation was started and never finished, so no layer can be using the array. */
  Guard isBeingMade() {
    String mark = RaidProbes.making(view.layer());
    return Guard.that("the creation of the array was interrupted", "[ -e " + mark + " ]");
  }

  /**
   * The start of the member's data area was never written; any file system, physical volume or
   * resource would have written there.
   */
  static Guard isEmpty(DevicePath member) {
    return Guard.that(
        member + " holds no data",
        """
        offset=$(mdadm --examine %1$s | sed -n 's/^ *Data Offset : \\([0-9]*\\) sectors$/\\1/p')
        [ -n "$offset" ] || { echo 'the data offset is unknown'; exit 1; }
        cmp --bytes=1048576 --ignore-initial=$((offset * 512)):0 %1$s /dev/zero"""
            .formatted(Shell.quote(member.text())));
  }

  /** If the array is started, it is blank and unused. */
  Guard isUnusedIfStarted() {
    return Guard.that(
        view.fullName() + " is not started, or blank and not in use",
        "[ -e %s ] || exit 0\n%s\n%s\n%s"
            .formatted(
                device(),
                BlankDevice.isUnused(view.device()).test().toShell(),
                Guard.isClosed(view.device()).test().toShell(),
                BlankDevice.isBlank(view.device()).test().toShell()));
  }

  /** The array exists, with its level and exactly the declared members. */
  Guard isMade() {
    return Guard.that(
        view.fullName() + " is a " + view.layer().type() + " of the declared members",
        """
        [ -b %1$s ] || { echo 'the array device does not exist'; exit 1; }
        md=$(readlink -f %1$s); md=/sys/block/${md##*/}/md
        level=$(cat "$md/level") || exit 1
        [ "$level" = %2$s ] || { echo "the RAID level is $level"; exit 1; }
        has=$(for member in "$md"/dev-*/block; do kernel=$(readlink -f "$member"); echo "${kernel##*/}"; done | sort | tr '\\n' ' ')
        wanted=$(for path in %3$s; do kernel=$(readlink -f "$path"); echo "${kernel##*/}"; done | sort | tr '\\n' ' ')
        [ "$has" = "$wanted" ] || { echo "members: $has"; exit 1; }"""
            .formatted(device(), view.layer().level().word(), paths()));
  }

  /** The array of that name has the surveyed UUID. */
  Guard isThatOne(String uuid) {
    return Guard.that(
        view.device() + " is array " + uuid,
        """
        uuid=$(mdadm --detail --export %s | sed -n 's/^MD_UUID=//p')
        [ "$uuid" = %s ] || { echo "array UUID: ${uuid:-none}"; exit 1; }"""
            .formatted(device(), uuid));
  }

  /** The member has a superblock of the surveyed array. */
  Guard belongsTo(DevicePath member, String uuid) {
    return Guard.that(
        member + " is a member of array " + uuid,
        """
        uuid=$(mdadm --examine --export %s | sed -n 's/^MD_UUID=//p')
        [ "$uuid" = %s ] || { echo "array UUID in the superblock: ${uuid:-none}"; exit 1; }"""
            .formatted(Shell.quote(member.text()), uuid));
  }

  /** Wiping the member was started and never finished, so its content is left over from then. */
  Guard wasBeingWiped(DevicePath member) {
    return Guard.that(
        "wiping " + member + " was interrupted", RaidProbes.wiping(view.layer()).names(member));
  }

  /** The member's first MiB is zero, or its content remains from an interrupted wipe. */
  Guard isZeroOrWasBeingWiped(DevicePath member) {
    Guard zero = BlankDevice.isZeroAtItsBeginning(member);
    return Guard.that(
        zero.what() + ", or wiping it was interrupted",
        RaidProbes.wiping(view.layer()).names(member) + " || " + zero.test().toShell());
  }

  /** The array is listed in mdadm.conf with its actual UUID. */
  Guard isNamed() {
    return Guard.that(
        RaidProbes.CONFIG + " lists the array",
        """
        uuid=$(mdadm --detail --export %1$s | sed -n 's/^MD_UUID=//p')
        grep -q -x -F -- "ARRAY /dev/md/%2$s metadata=1.2 UUID=${uuid:-none}" %3$s"""
            .formatted(device(), view.localName(), RaidProbes.CONFIG));
  }

  private String paths() {
    return view.members().stream()
        .map(member -> Shell.quote(member.path().text()))
        .collect(Collectors.joining(" "));
  }
}
