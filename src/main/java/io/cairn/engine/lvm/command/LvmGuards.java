package io.cairn.engine.lvm.command;

import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Guard;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.PoolCreationMarker;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The guards and checks for one volume group.
 *
 * @param foreign duplicate physical volumes of foreign groups; LVM warns about them in every report
 * @param isExisting whether the group is the administrator's, and needs no tag
 */
public record LvmGuards(LayerName group, String tag, List<String> foreign, boolean isExisting) {
  public LvmGuards {
    foreign = List.copyOf(foreign);
  }

  LvmGuards(LayerName group, String tag) {
    this(group, tag, List.of());
  }

  LvmGuards(LayerName group, String tag, List<String> foreign) {
    this(group, tag, foreign, false);
  }

  // LVM only warns, and exits 0, when a physical volume is duplicate or missing
  private String ask(String tool, String columns, String of) {
    return """
        said=$(LVM_SUPPRESS_FD_WARNINGS=1 %s --noheadings --options %s -- %s 2>&1) || { echo "$said"; exit 1; }
        %scase $said in *WARNING*) echo "$said"; exit 1 ;; esac
        """
        .formatted(tool, columns, Shell.quote(of), without(foreign));
  }

  /** A shell fragment that removes all lines about these physical volumes from {@code $said}. */
  public static String without(Collection<String> foreign) {
    return foreign.isEmpty()
        ? ""
        : "said=$(printf '%s\\n' \"$said\" | sed"
            + foreign.stream().map(uuid -> " -e '/" + uuid + "/d'").collect(Collectors.joining())
            + ")\n";
  }

  /**
   * The volume group is managed by Cairn or declared as existing, and has no missing or duplicate
   * physical volume.
   */
  public Guard isOurs() {
    if (isExisting) {
      return Guard.that(
          group + " exists, and LVM sees each of its physical volumes once",
          ask("vgs", "vg_missing_pv_count", group.text())
              + "set -- $said\n[ \"$1\" = 0 ] || { echo \"$1 devices are missing\"; exit 1; }");
    }
    return Guard.that(
        group + " is managed by Cairn, and LVM sees each of its physical volumes once",
        ask("vgs", "vg_missing_pv_count,vg_tags", group.text())
            + "set -- $said\n[ \"$1\" = 0 ] || { echo \"$1 devices are missing\"; exit 1; }\n"
            + "case ,${2-}, in *,"
            + tag
            + ",*) ;; *) echo \"tags: ${2-}\"; exit 1 ;; esac");
  }

  /**
   * The volume group is managed by Cairn, and its only fault is inconsistent metadata between its
   * physical volumes.
   */
  public Guard isOursThoughUneven() {
    return Guard.that(
        group + " is managed by Cairn, and has no fault except inconsistent metadata",
        """
        said=$(LVM_SUPPRESS_FD_WARNINGS=1 vgs --noheadings --options vg_missing_pv_count,vg_tags -- %1$s 2>&1) || { echo "$said"; exit 1; }
        said=$(printf '%%s\\n' "$said" | sed -e '/gnoring metadata seqno .* for VG %1$s[.]$/d' -e '/Inconsistent metadata found for VG %1$s[.]$/d' -e '/See vgck --updatemetadata/d')
        case $said in *WARNING*) echo "$said"; exit 1 ;; esac
        set -- $said
        [ "$1" = 0 ] || { echo "$1 devices are missing"; exit 1; }
        case ,${2-}, in *,%2$s,*) ;; *) echo "tags: ${2-}"; exit 1 ;; esac"""
            .formatted(group, tag));
  }

  /** The creation of the group was started and not finished. */
  public Guard isBegun() {
    return Guard.that(
        "the creation of " + group + " is unfinished",
        "[ -e " + Shell.quote(LvmPaths.started(group).path()) + " ]");
  }

  /** The creation of the group on that device was started and not finished. */
  public Guard wasBegun(DevicePath device) {
    return Guard.that(
        "the creation of " + group + " was started on " + device,
        LvmPaths.started(group).names(device));
  }

  public Guard isEmpty() {
    return Guard.that(
        group + " has no logical volumes",
        """
        found=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_name -- %s)
        [ -z "$found" ] || { echo "logical volumes: $found"; exit 1; }"""
            .formatted(group));
  }

  /** The volume is a remnant of a pool's creation: linear, not open, and newer than the marker. */
  public Guard isLeft(Lv volume, PoolCreationMarker making) {
    return Guard.that(
        volume.name() + " is a leftover of an interrupted pool creation",
        ask("lvs", "lv_uuid,segtype,lv_device_open", group + "/" + volume.name())
            + "set -- $said\ncase $* in '"
            + volume.uuid()
            // LVM cannot tell whether a volume without a device is open
            + " linear' | '"
            + volume.uuid()
            + " linear unknown') ;; *) echo \"lvs reports: $*\"; exit 1 ;; esac\n{ "
            + making.isNewSince(volume.uuid())
            + "; } || { echo 'the volume existed before the pool creation began'; exit 1; }");
  }

  public Guard isAbsent() {
    return Guard.that(
        "volume group " + group + " does not exist",
        """
        found=$(LVM_SUPPRESS_FD_WARNINGS=1 vgs --noheadings --options vg_uuid --select vg_name=%s)
        [ -z "$found" ] || { echo "already exists, with UUID $found"; exit 1; }"""
            .formatted(Shell.quote(group.text())));
  }

  /**
   * The device has no signature, or is an orphan physical volume left by an interruption of this
   * step or of the group's removal. That includes a label that is marked in use and has a metadata
   * area, but belongs to no group.
   */
  public Guard isBlankOrBegun(DevicePath device) {
    return Guard.that(
        device + " is blank, or an orphan physical volume left by an interrupted step",
        """
        found=$(wipefs --no-act --noheadings --output TYPE,LABEL,UUID -- %1$s)
        blkid --probe --output full -- %1$s > /dev/null || [ $? = 2 ] || { echo "blkid failed, or found conflicting signatures"; exit 1; }
        [ -z "$found" ] || {
          %2$s || { echo "found: $found"; exit 1; }
          said=$(LVM_SUPPRESS_FD_WARNINGS=1 pvs --noheadings --options pv_in_use,pv_mda_used_count,vg_name -- %1$s 2>&1) || { echo "$said"; exit 1; }
          said=$(printf '%%s\\n' "$said" | sed -e '/is marked in use but no VG was found using it/d' -e '/might need repairing/d')
          set -- $said
          case $* in 1 | 'used 1 [unknown]') ;; *) echo "pvs reports: $said"; exit 1 ;; esac
        }"""
            .formatted(Shell.quote(device.text()), LvmPaths.started(group).names(device)));
  }

  /**
   * Complements {@link #isBlankOrBegun}: a device without a signature starts with zeros, or this
   * step has already begun on it.
   */
  public Guard isZeroOrBegun(DevicePath device) {
    return Guard.that(
        device
            + " begins with zeros, unless it has an LVM label or an interrupted step wrote to it",
        "[ -n \"$(wipefs --no-act --noheadings --output TYPE -- %s)\" ] || %s || %s"
            .formatted(
                Shell.quote(device.text()),
                LvmPaths.started(group).names(device),
                BlankDevice.isZeroAtItsBeginning(device).test().toShell()));
  }

  /** Sets {@code $1}, ... to LVM's report of that device, scanned alone. */
  private static String askOnlyAt(DevicePath device, String columns) {
    return """
        said=$(LVM_SUPPRESS_FD_WARNINGS=1 pvs --config %s --noheadings --units b --nosuffix --options %s -- %s 2>&1) || { echo "$said"; exit 1; }
        case $said in *WARNING*) echo "$said"; exit 1 ;; esac
        set -- $said
        """
        .formatted(Shell.quote(LvmCommands.onlyAt(device)), columns, Shell.quote(device.text()));
  }

  /**
   * The device is a physical volume of the group, which is managed by Cairn. Works even if the
   * node's filter hides the device.
   */
  public Guard isOn(DevicePath device) {
    return Guard.that(
        device + " is a physical volume of " + group + ", which is managed by Cairn",
        askOnlyAt(device, "vg_name,vg_tags") + isOursThere());
  }

  private String isOursThere() {
    return """
        [ "${1-}" = %s ] || { echo "volume group: ${1:-none}"; exit 1; }
        case ,${2-}, in *,%s,*) ;; *) echo "tags: ${2-}"; exit 1 ;; esac"""
        .formatted(Shell.quote(group.text()), tag);
  }

  /** Like {@link #isOn}, and the group's last extent there ends within that size. */
  public Guard isWithin(DevicePath device, Size size) {
    return Guard.that(
        "%s is a physical volume of %s, which is managed by Cairn and uses at most %s"
            .formatted(device, group, size),
        askOnlyAt(device, "vg_name,vg_tags,pe_start,pv_pe_count,vg_extent_size")
            + isOursThere()
            + """

            [ $(($3 + $4 * $5)) -le %d ] || { echo "the physical volume uses $(($3 + $4 * $5)) bytes"; exit 1; }"""
                .formatted(size.bytes()));
  }

  /** All devices are physical volumes. */
  public Guard hasLabels(List<DevicePath> devices) {
    return Guard.that(
        "the physical volume labels of " + group + " still exist",
        "LVM_SUPPRESS_FD_WARNINGS=1 pvs --noheadings --options pv_uuid -- "
            + Shell.join(devices.stream().map(DevicePath::text).toList())
            + " > /dev/null");
  }

  public Guard hasDevices(List<DevicePath> devices) {
    return Guard.that(
        group
            + " is on "
            + devices.stream().map(DevicePath::text).collect(Collectors.joining(", ")),
        ask("vgs", "pv_name", group.text())
            + """
            seen=$(for device in $said; do readlink --canonicalize "$device"; done | sort)
            meant=$(for device in %s; do readlink --canonicalize "$device"; done | sort)
            [ "$seen" = "$meant" ] || { echo "physical volumes: $seen"; exit 1; }"""
                .formatted(Shell.join(devices.stream().map(DevicePath::text).toList())));
  }

  /** The group may have further devices. */
  public Guard hasAmongItsDevices(List<DevicePath> devices) {
    return Guard.that(
        group
            + " includes "
            + devices.stream().map(DevicePath::text).collect(Collectors.joining(", ")),
        devices.stream()
            .map(
                device ->
                    ask("pvs", "vg_name", device.text())
                        + "set -- $said\n[ \"${1-}\" = %s ] || { echo \"volume group: ${1:-none}\"; exit 1; }"
                            .formatted(Shell.quote(group.text())))
            .collect(Collectors.joining("\n")));
  }

  /** The device is a physical volume of the group without allocated extents. */
  public Guard isEmptyMember(DevicePath device) {
    return Guard.that(
        "no logical volume of " + group + " has extents on " + device,
        ask("pvs", "vg_name,pv_pe_alloc_count", device.text())
            + """
            set -- $said
            [ "${1-}" = %s ] || { echo "the device is not in that volume group"; exit 1; }
            [ "$2" = 0 ] || { echo "$2 extents are in use; 'pvs --segments --options +lv_name' lists them, and pvmove moves them"; exit 1; }"""
                .formatted(Shell.quote(group.text())));
  }

  public Guard hasNo(String volume) {
    return Guard.that(
        "logical volume " + group + "/" + volume + " does not exist",
        """
        found=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_uuid --select 'vg_name=%1$s && lv_name=%2$s')
        [ -z "$found" ] || { echo "already exists, with UUID $found"; exit 1; }"""
            .formatted(group, volume));
  }

  /** The volume is managed by Cairn, of that type, and at least that size. */
  public Guard isMade(String volume, String type, Size size) {
    return Guard.that(
        volume + " is a " + type + " volume of " + size + ", managed by Cairn",
        LVM_VOLUME.formatted(Shell.quote(group + "/" + volume), tag, type)
            + "[ \"$2\" -ge "
            + size.bytes()
            + " ] || { echo \"the size is $2 bytes\"; exit 1; }");
  }

  /** The volume has exactly that size. */
  public Guard hasSize(String volume, Size size) {
    return Guard.that(
        "the size of " + volume + " is " + size,
        ask("lvs --units b --nosuffix", "lv_size", group + "/" + volume)
            + "set -- $said\n[ \"$1\" = "
            + size.bytes()
            + " ] || { echo \"the size is $1 bytes\"; exit 1; }");
  }

  /** The pool's metadata volume has at least that size. */
  public Guard hasMetadata(String pool, Size size) {
    return Guard.that(
        pool + " has " + size + " for metadata",
        ask("lvs --units b --nosuffix", "lv_metadata_size", group + "/" + pool)
            + "set -- $said\n[ \"$1\" -ge "
            + size.bytes()
            + " ] || { echo \"the size is $1 bytes\"; exit 1; }");
  }

  /** The volume has no snapshots except thin ones, which have their own mappings. */
  public Guard hasNoThickSnapshot(String volume) {
    return Guard.that(
        volume + " has no thick snapshots",
        """
        found=$(%s)
        [ -z "$found" ] || { echo "thick snapshots: $found"; exit 1; }"""
            .formatted(thickSnapshots(volume)));
  }

  /** The volume has no thick snapshots except these: lvremove(8) would remove them all. */
  public Guard hasNoThickSnapshotBut(String volume, List<String> known) {
    return Guard.that(
        "removing " + volume + " would remove no snapshots other than those listed",
        """
        for found in $(%s); do
          case ' %s ' in *" $found "*) ;; *) echo "snapshot $found would also be removed"; exit 1 ;; esac
        done"""
            .formatted(thickSnapshots(volume), String.join(" ", known)));
  }

  private String thickSnapshots(String volume) {
    return "LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_name --select 'vg_name=%s && origin=%s && segtype!=thin'"
        .formatted(group, volume);
  }

  /** The pool has no volumes: lvremove(8) would remove them all. */
  public Guard isEmptyPool(String pool) {
    return Guard.that(
        pool + " has no thin volumes",
        ask("lvs", "thin_count", group + "/" + pool)
            + "set -- $said\n[ \"$1\" = 0 ] || { echo \"thin volumes in the pool: $1\"; exit 1; }");
  }

  /** The volume is managed by Cairn and of that type. */
  public Guard isOurs(String volume, String type) {
    return Guard.that(
        volume + " is a " + type + " volume managed by Cairn",
        LVM_VOLUME.formatted(Shell.quote(group + "/" + volume), tag, type).stripTrailing());
  }

  private static final String LVM_VOLUME =
      """
      said=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --units b --nosuffix --options segtype,lv_size,lv_tags -- %1$s 2>&1) || { echo "$said"; exit 1; }
      case $said in *WARNING*) echo "$said"; exit 1 ;; esac
      set -- $said
      case ,${3-}, in *,%2$s,*) ;; *) echo "tags: ${3-}"; exit 1 ;; esac
      [ "$1" = %3$s ] || { echo "the segment type is $1"; exit 1; }
      """;

  /** The volume is a snapshot that Cairn took; an origin has no such tag. */
  public Guard isSnapshot(String volume) {
    return Guard.that(
        volume + " is a snapshot managed by Cairn",
        ask("lvs", "lv_tags", group + "/" + volume)
            + """
            tags=,$(printf '%%s' "$said" | tr -d ' '),
            case $tags in *,%1$s,*) ;; *) echo "tags: $said"; exit 1 ;; esac
            case $tags in *,%2$s,*) ;; *) echo "tags: $said"; exit 1 ;; esac"""
                .formatted(tag, SnapshotTags.TAG));
  }

  /** A thick snapshot that has overflowed is invalid: lvs(8), fifth character of the attributes. */
  public Guard isValid(String snapshot) {
    return Guard.that(
        snapshot + " has not overflowed",
        ask("lvs", "lv_attr", group + "/" + snapshot)
            + "case $(printf '%s' \"$said\" | tr -d ' ') in ????[IS]*) echo \"attributes: $said\"; exit 1 ;; esac");
  }

  /** The volume is not open; LVM reports "unknown" for one without a device. */
  public Guard isClosed(String volume) {
    return Guard.that(
        volume + " is not in use",
        ask("lvs", "lv_device_open", group + "/" + volume)
            + "case $(printf '%s' \"$said\" | tr -d ' ') in '' | unknown) ;; *) echo \"the volume is $said\"; exit 1 ;; esac");
  }

  /** dmeventd(8) monitors the pool or snapshot, which autoextend needs. */
  public Guard isWatched(String volume) {
    return Guard.that(
        volume + " is monitored by dmeventd",
        ask("lvs", "seg_monitor", group + "/" + volume)
            + "[ \"$(printf '%s' \"$said\" | tr -d ' ')\" = monitored ] || { echo \"monitoring status: $said\"; exit 1; }");
  }

  /** The pool's data and metadata usage are at most that percentage. */
  public Guard isAtMost(LayerName pool, int percent) {
    return Guard.that(
        pool + " is at most " + percent + " % full",
        ask("lvs", "data_percent,metadata_percent", group + "/" + pool)
            + "set -- $said\n[ \"${1%%.*}\" -le "
            + percent
            + " ] && [ \"${2%%.*}\" -le "
            + percent
            + " ] || { echo \"data is $1 % full, metadata $2 %\"; exit 1; }");
  }

  /** Every volume of the group is active, as it is while the group is in use. */
  public Guard isActive() {
    return Guard.that(
        "every logical volume of " + group + " is active",
        """
        found=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_name --select 'vg_name=%s && lv_active!=active && lv_skip_activation!="skip activation"')
        [ -z "$found" ] || { echo "inactive: $found"; exit 1; }"""
            .formatted(group));
  }

  /** That volume is active (lvs(8), fifth character of the attributes). */
  public Guard isActive(String volume) {
    return Guard.that(
        volume + " is active",
        ask("lvs", "lv_attr", group + "/" + volume)
            + "set -- $said\ncase $1 in ????a*) ;; *) echo \"attributes: $1\"; exit 1 ;; esac");
  }

  /** No volume of the group has a device. */
  public Guard isInactive() {
    return Guard.that(
        "no logical volume of " + group + " is active",
        """
        found=$(ls -d %s[!-]* 2>/dev/null) || exit 0
        echo "active: $found"; exit 1"""
            .formatted(LvmPaths.mappedGroup(group)));
  }

  /**
   * The thin volume maps no block after its first MiB. {@code dmsetup status} shows the number of
   * mapped sectors and the highest one (kernel documentation, thin-provisioning, "Thin target").
   */
  public static Guard isUnmapped(DevicePath thin) {
    return Guard.that(
        thin + " has no blocks allocated beyond its first MiB",
        """
        status=$(dmsetup status %s)
        case $status in
          *' thin 0 -') ;;
          *' thin '*[0-9]) [ "${status##* }" -lt 2048 ] || { echo "dmsetup status: $status"; exit 1; } ;;
          *) echo "dmsetup status: $status"; exit 1 ;;
        esac"""
            .formatted(Shell.quote(thin.text())));
  }
}
