package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of arrays and their members. */
final class RaidRules {
  private RaidRules() {}

  static List<Finding> of(RaidView view, Context context) {
    if (view.facts().unknown().isPresent()) {
      return List.of(
          unknown(view.node(), view.layer().name(), view.facts().unknown().orElseThrow()));
    }
    List<Finding> findings = new ArrayList<>();
    if (view.isHalfMade() || view.isAssembledHalfway()) {
      return List.of();
    }
    if (view.unreadable().isPresent()) {
      return List.of(lost(view, view.unreadable().get()));
    }
    view.named()
        .ifPresentOrElse(
            array -> existing(view, context, array).ifPresent(findings::add),
            () -> notStarted(view).ifPresent(findings::add));
    for (RaidView.Member member : view.members()) {
      member(view, member).ifPresent(findings::add);
    }
    List<Size> sizes =
        view.members().stream().flatMap(m -> m.found().stream()).map(Device::size).toList();
    if (differ(sizes)) {
      findings.add(uneven(view, sizes));
    }
    findings.addAll(GrowthRules.of(view, context));
    return List.copyOf(findings);
  }

  /** Whether the sizes differ by over 1 %, which makes mdadm ask (Create.c). */
  static boolean differ(List<Size> sizes) {
    long most = sizes.stream().mapToLong(Size::bytes).max().orElse(0);
    long least = sizes.stream().mapToLong(Size::bytes).min().orElse(0);
    return (most - least) > most / 100;
  }

  static Location place(RaidView view) {
    return Location.on(view.node(), view.layer().name());
  }

  static Finding unknown(NodeName node, LayerName array, String why) {
    return Finding.error(Code.RAID_UNREADABLE)
        .at(Location.on(node, array))
        .saw(why, "a list of the node's arrays")
        .because(
            "Cairn does not assume that an array is absent when it cannot check.",
            "Check on " + node + ":\n  cat /proc/mdstat");
  }

  /** The finding for the existing array of that name. */
  private static Optional<Finding> existing(RaidView view, Context context, MdArray array) {
    if (view.array().isEmpty()) {
      return Optional.of(
          Finding.error(Code.RAID_OTHER_MEMBERS)
              .at(place(view))
              .saw(
                  array.path() + " of " + paths(array),
                  "an array of " + declared(view) + ", or none of that name")
              .because(
                  "Cairn does not change an array that it did not create.",
                  "Give the layer another name, or declare the array's current members."));
    }
    Optional<GrowthRules.Reason> whyNot =
        hasDeclaredShape(view, array) ? Optional.empty() : GrowthRules.whyNot(view, context, array);
    if (whyNot.isPresent()) {
      return Optional.of(
          Finding.error(Code.RAID_OTHER_LAYOUT)
              .at(place(view))
              .saw(
                  array.level() + " of " + array.wanted() + " members",
                  view.layer().type() + " of " + view.members().size())
              .because(whyNot.get().why(), whyNot.get().correction()));
    }
    if (!array.isStarted()) {
      return Optional.of(
          Finding.error(Code.RAID_INACTIVE)
              .at(place(view))
              .saw(
                  array.path() + " is " + array.state() + ", with " + paths(array),
                  "all of " + declared(view))
              .because(
                  NOT_STARTED,
                  startWithout(
                      view, "mdadm --run " + array.path(), "\n  mdadm --stop " + array.path())));
    }
    return array.missing() > 0 ? Optional.of(degraded(view, array)) : Optional.empty();
  }

  private static final String NOT_STARTED =
      "An array with missing members may lack the latest data. The node still starts it"
          + " degraded half a minute after boot, unless too few members remain or power"
          + " failed while it was degraded.";

  /**
   * The commands to start the array manually. The kernel refuses a degraded parity array that was
   * dirty at a power loss (raid5.c, "cannot start dirty degraded array"), even with {@code --run};
   * mdadm(8) marks it clean with {@code --force}.
   */
  private static String startWithout(RaidView view, String run, String stop) {
    String advice =
        "If the missing members are permanently lost, on " + view.node() + ":\n  " + run;
    boolean hasParity =
        view.layer().level() == RaidLevel.RAID5 || view.layer().level() == RaidLevel.RAID6;
    return hasParity
        ? advice
            + "\nIf the array is refused as dirty and degraded, power failed while it was"
            + " degraded: some blocks may be corrupt, even in files that were not being"
            + " written. To force it to start, and then check its contents (fsck, xfs_repair or"
            + " a scrub) before use:"
            + stop
            + "\n  mdadm --assemble --force --run /dev/md/"
            + view.localName()
            + " "
            + spaced(view.carriers())
        : advice;
  }

  /** An inactive array reports no level, and perhaps no number of RAID devices. */
  private static boolean hasDeclaredShape(RaidView view, MdArray array) {
    return !array.isStarted()
        || (array.level().equals(view.layer().level().word())
            && (array.wanted() == 0 || array.wanted() == view.members().size()));
  }

  private static Finding degraded(RaidView view, MdArray array) {
    List<String> faulty = array.faulty().stream().map(view::declaredName).toList();
    List<String> away =
        view.members().stream()
            .filter(member -> isAway(member, array))
            .map(member -> member.path().text())
            .toList();
    String seen =
        array.missing()
            + " of "
            + array.wanted()
            + " members missing"
            + (faulty.isEmpty() ? "" : ", failed: " + String.join(", ", faulty))
            + (away.isEmpty() ? "" : ", not in the array: " + String.join(", ", away));
    String add = Stream.concat(away.stream(), faulty.stream()).findFirst().orElse("THE_DISK");
    return Finding.warning(Code.RAID_DEGRADED)
        .at(place(view))
        .saw(seen, "all of " + declared(view))
        .because(
            risk(array),
            array.work().isPresent()
                ? ""
                : "Replace the disk with a blank one, update the file if its path differs, and"
                    + " apply. If the failed disk turns out to be healthy, on "
                    + view.node()
                    + ":\n  mdadm --manage "
                    + array.path()
                    + " --re-add "
                    + add);
  }

  private static String risk(MdArray array) {
    if (array.survivesAnotherFailure()) {
      return "The array survives another disk failure, but has less redundancy than declared.";
    }
    return array.work().filter(work -> work.action().equals("recover")).isPresent()
        ? "Until the rebuild finishes, another disk failure can destroy all data on the array."
        : "Another disk failure can destroy all data on the array.";
  }

  static boolean isAway(RaidView.Member member, MdArray array) {
    return member
        .found()
        .filter(device -> array.members().stream().anyMatch(m -> m.path().equals(device.path())))
        .isEmpty();
  }

  /** Superblocks of that name exist, but the array is not started. */
  private static Optional<Finding> notStarted(RaidView view) {
    if (view.identities().size() > 1) {
      return Optional.of(
          Finding.error(Code.RAID_DUPLICATE_NAME)
              .at(place(view))
              .saw(String.join(" and ", view.identities().stream().sorted().toList()), "one array")
              .because(
                  "Cairn cannot tell which array holds the data.",
                  "Compare them on "
                      + view.node()
                      + ":\n  mdadm --examine "
                      + spaced(view.carriers())));
    }
    if (!view.carriers().isEmpty() && view.carriers().size() < view.members().size()) {
      return Optional.of(
          Finding.error(Code.RAID_INACTIVE)
              .at(place(view))
              .saw("a superblock only on " + spaced(view.carriers()), "all of " + declared(view))
              .because(
                  NOT_STARTED,
                  startWithout(
                      view,
                      "mdadm --assemble --run /dev/md/"
                          + view.localName()
                          + " "
                          + spaced(view.carriers()),
                      "")));
    }
    return Optional.empty();
  }

  private static Optional<Finding> member(RaidView view, RaidView.Member member) {
    boolean isIn = view.array().filter(array -> !isAway(member, array)).isPresent();
    if (isIn) {
      return Optional.empty();
    }
    Optional<Finding> ofAnother = UndeclaredArrays.on(view, member);
    if (ofAnother.isPresent()) {
      return ofAnother;
    }
    List<String> users =
        member.found().map(device -> users(device, view.facts())).orElse(List.of());
    if (!users.isEmpty()) {
      return Optional.of(held(view, member, String.join(", ", users)));
    }
    return switch (member.content()) {
      case MemberContent.Blank _ ->
          BlankDevice.seen(view.facts().node(), member.path())
              .filter(_ -> !view.wasBeingWiped(member))
              .map(what -> held(view, member, what));
      case MemberContent.Superblock(var name, _) when name.equals(view.fullName()) ->
          Optional.empty();
      case MemberContent.Superblock(var name, var uuid) ->
          Optional.of(held(view, member, "a member of array " + name + " (" + uuid + ")"));
      case MemberContent.Holds(var what) -> Optional.of(held(view, member, what));
      // a member that a lower layer creates does not exist yet
      case MemberContent.Absent _ ->
          member.isDisk() && isMissed(view) ? Optional.of(absent(view, member)) : Optional.empty();
      case MemberContent.Unknown(var why) ->
          Optional.of(
              Finding.error(Code.RAID_MEMBER_UNREADABLE)
                  .at(Location.on(view.node(), member.path()))
                  .saw(why, "a blank device, or a member of " + view.fullName())
                  .because(
                      "Cairn does not assume that an unreadable device is blank.",
                      "Check on " + view.node() + ":\n  blkid --probe " + member.path()));
    };
  }

  /** Whether a missing disk blocks the plan; a lost member's disk has another finding. */
  private static boolean isMissed(RaidView view) {
    return view.array()
        .map(
            array ->
                array.missing() == 0
                    && array.wanted() > 0
                    && array.wanted() < view.members().size())
        .orElse(true);
  }

  private static List<String> users(Device device, RaidFacts facts) {
    List<String> users = new ArrayList<>(BlockDevices.mounted(device));
    facts.node().blocks().over(device).stream()
        .map(upper -> facts.node().blocks().usersBy(upper))
        .forEach(users::addAll);
    users.addAll(facts.node().writers(device));
    return users;
  }

  private static Finding lost(RaidView view, MdArray array) {
    return Finding.error(Code.RAID_NO_MEMBER_READABLE)
        .at(place(view))
        .saw(
            array.path()
                + " of "
                + String.join(
                    ", ", array.members().stream().map(m -> view.declaredName(m.path())).toList()),
            "members with a superblock")
        .because(
            "The array is still running, but returns I/O errors. Its data is lost unless the"
                + " disks come back.",
            "If the disks are permanently lost, stop the layers on the array (for cache SSDs:"
                + " cairn replace "
                + view.node()
                + " GROUP). Then stop the array, install blank disks, and apply:\n  mdadm --stop "
                + array.path());
  }

  private static Finding absent(RaidView view, RaidView.Member member) {
    return Finding.error(Code.RAID_MEMBER_NOT_FOUND)
        .at(Location.on(view.node(), member.path()))
        .saw("no such device", "a member of " + view.layer().name())
        .because(
            "Cairn does not create an array with fewer members than declared.",
            "Compare with the disks of " + view.node() + ":\n  ls -l /dev/disk/by-id/");
  }

  private static Finding held(RaidView view, RaidView.Member member, String what) {
    return Finding.error(Code.RAID_MEMBER_NOT_BLANK)
        .at(Location.on(view.node(), member.path()))
        .saw(what, "a blank device, or a member of " + view.fullName())
        .because(
            "Cairn does not destroy data that it did not create.",
            BlankDevice.advice(view.node(), member.path()));
  }

  private static Finding uneven(RaidView view, List<Size> sizes) {
    Size least = sizes.stream().min(Size::compareTo).orElseThrow();
    Size most = sizes.stream().max(Size::compareTo).orElseThrow();
    return Finding.warning(Code.RAID_SIZES_DIFFER)
        .at(place(view))
        .saw("from " + least + " to " + most, "members of equal size")
        .because(
            "The array uses only the size of the smallest member on each; the rest is wasted.",
            "Use disks of equal size, or partitions of equal size on them.");
  }

  private static String declared(RaidView view) {
    return String.join(", ", view.members().stream().map(m -> m.path().text()).toList());
  }

  private static String paths(MdArray array) {
    return array.members().isEmpty()
        ? "no member"
        : String.join(", ", array.members().stream().map(MdArray.Member::path).toList());
  }

  private static String spaced(List<RaidView.Member> members) {
    return String.join(" ", members.stream().map(m -> m.path().text()).toList());
  }
}
