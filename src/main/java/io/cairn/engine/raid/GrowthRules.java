package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.FileSystem;
import io.cairn.graph.LayerTraits;
import io.cairn.graph.Neighbors;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks for obstacles to an array's growth. */
final class GrowthRules {
  private GrowthRules() {}

  /**
   * The reason why an array stays unchanged.
   *
   * @param correction the operator's fix
   */
  record Reason(String why, String correction) {}

  static List<Finding> of(RaidView view, Context context) {
    return Stream.of(
            new ArrayGrowth(view, context)
                .tooSmall().map(member -> tooSmall(view, member)).stream(),
            view.array().filter(GrowthRules::isMisread).map(array -> misread(view, array)).stream(),
            sectors(view, context))
        .flatMap(findings -> findings)
        .toList();
  }

  /**
   * Members with larger sectors than their array. md accepts them silently, and the whole array has
   * their sector size at its next assembly (md.c stacks the queue limits of all members).
   */
  private static Stream<Finding> sectors(RaidView view, Context context) {
    Optional<Size> has =
        view.array()
            .filter(MdArray::isStarted)
            .flatMap(array -> view.facts().node().blocks().behind(array.path()))
            .flatMap(Device::sector);
    return view.members().stream()
        .filter(member -> has.isPresent())
        .filter(
            member ->
                member
                    .found()
                    .flatMap(Device::sector)
                    .filter(sector -> sector.compareTo(has.orElseThrow()) > 0)
                    .isPresent())
        .filter(member -> isNew(member) || !RaidRules.isAway(member, view.array().orElseThrow()))
        .map(member -> sectors(view, context, member, has.orElseThrow()));
  }

  private static boolean isNew(RaidView.Member member) {
    return member.content() instanceof MemberContent.Blank;
  }

  private static Finding sectors(RaidView view, Context context, RaidView.Member member, Size has) {
    String above =
        context.cluster().upFrom(view.layer()).stream()
            .filter(FileSystem.class::isInstance)
            .map(upper -> upper.name() + " (" + upper.type() + ")")
            .collect(Collectors.joining(", "));
    return (isNew(member)
            ? Finding.error(Code.RAID_LARGER_SECTORS)
            : Finding.warning(Code.RAID_SECTOR_SIZE_CHANGES))
        .at(Location.on(view.node(), member.path()))
        .saw(
            "logical sectors of %d bytes"
                .formatted(member.found().flatMap(Device::sector).orElseThrow().bytes()),
            "%d bytes, like %s".formatted(has.bytes(), view.layer().name()))
        .because(
            "After the next assembly the whole array would have the larger sector size. A"
                + " file system created for smaller sectors, such as XFS, may then fail to mount."
                + (above.isEmpty() ? "" : " File systems on the array: " + above + "."),
            ((isNew(member)
                            ? "Use a disk"
                            : "Before the node reboots, replace the member with a disk")
                        + " with sectors of %d bytes.")
                    .formatted(has.bytes())
                + " Many disks can be reformatted to that size, which erases them: see"
                + " nvme-format(1), sg_format(8), or '--set-sector-size' in hdparm(8).");
  }

  /** Whether members were added manually and the reshape is stalled: see {@link #OF_RAID10}. */
  private static boolean isMisread(MdArray array) {
    return array.isStarted()
        && array.level().equals(RaidLevel.RAID10.word())
        && array.previousCount().isPresent()
        && array.work().isEmpty();
  }

  private static Finding misread(RaidView view, MdArray array) {
    return Finding.error(Code.RAID_WRONG_DATA)
        .at(RaidRules.place(view))
        .saw(
            "the reshape from %d to %d members is stalled"
                .formatted(array.previousCount().orElse(0), array.wanted()),
            "a running or completed reshape")
        .because(
            "Until the reshape resumes, the kernel looks for relocated blocks at the wrong"
                + " offsets. Data may appear to be missing, and a write would destroy other data.",
            "Do not write to the array or mount anything on it. On "
                + view.node()
                + ":\n  "
                + (array.state().equals("read-auto")
                    ? "mdadm --readwrite " + array.path()
                    : "echo idle > /sys/block/%s/md/sync_action"
                        .formatted(array.path().substring("/dev/".length()))));
  }

  /** Whether the array is declared with more members than it has, and can accept them. */
  static boolean takesMore(RaidView view, Context context, MdArray array) {
    return array.isStarted()
        && array.previousCount().isEmpty()
        && array.wanted() > 0
        && array.wanted() < view.members().size()
        && whyNot(view, context, array).isEmpty();
  }

  /** The reason why a running array cannot get its declared layout; empty if it can. */
  static Optional<Reason> whyNot(RaidView view, Context context, MdArray array) {
    if (!array.level().equals(view.layer().level().word())) {
      return Optional.of(
          new Reason(
              "Cairn does not change the RAID level of an array.", "Declare the current level."));
    }
    if (array.wanted() > view.members().size()) {
      return Optional.of(
          new Reason(
              "With fewer members the array could be too small for the layers on it.",
              "Declare all current members."));
    }
    if (array.missing() > 0) {
      return Optional.of(
          new Reason(
              "Members can be added only to an array that is not degraded.",
              "Declare the current number of members, with a blank disk in place of the lost"
                  + " one, and apply. Then declare the additional members."));
    }
    return switch (view.layer().level()) {
      case RAID1 -> Optional.empty();
      case RAID10 -> Optional.of(OF_RAID10);
      case RAID5, RAID6 -> ofParity(view, context, array);
    };
  }

  /**
   * Seen with kernel 6.1 after a power loss during a reshape: until the first write resumed it, all
   * moved blocks read as wrong data, and the file system did not mount. raid10.c,
   * choose_data_offset, uses the new offset only while the reshape runs; a write would be misplaced
   * too.
   */
  private static final Reason OF_RAID10 =
      new Reason(
          "While a raid10 is reshaped to more members, the kernel reads and writes at wrong"
              + " offsets whenever the reshape is stalled, for example after a power failure.",
          "Create a second array from the new disks, and declare both arrays in one volume"
              + " group.");

  private static Optional<Reason> ofParity(RaidView view, Context context, MdArray array) {
    if (Neighbors.in(context.cluster()).consumers(view.layer(), view.node()).stream()
        .anyMatch(LayerTraits::keepsMetadataAtEnd)) {
      // the marker of the former end does not survive a boot before the array has its new size
      return Optional.of(
          new Reason(
              "DRBD keeps its metadata at the end of the array, and the end moves only hours"
                  + " later, possibly after a reboot.",
              "Replace the members with larger disks: an array below DRBD can grow that way."));
    }
    Size needed =
        DataOffsetReserve.needed(
            view.layer().level(),
            array.wanted(),
            view.members().size(),
            array.used().map(MdArray.Used::chunk).orElse(new Size(0)));
    return DataOffsetReserve.isThere(array, needed)
        ? Optional.empty()
        : Optional.of(
            new Reason(
                "The members have less than "
                    + needed
                    + " free before the data offset. mdadm would have to back up blocks elsewhere"
                    + " during the reshape, and the array would not start automatically after a power"
                    + " failure.",
                "Replace the members with larger disks, or create a second array from the new disks."));
  }

  private static Finding tooSmall(RaidView view, RaidView.Member member) {
    Size used = view.array().flatMap(MdArray::used).orElseThrow().size();
    return Finding.error(Code.RAID_MEMBER_TOO_SMALL)
        .at(Location.on(view.node(), member.path()))
        .saw(
            member.found().map(Device::size).map(Size::toString).orElse("nothing"),
            "more than " + used + ", the size that " + view.layer().name() + " uses of each member")
        .because(
            "mdadm rejects a member that is smaller than the used size.", "Use a larger disk.");
  }
}
