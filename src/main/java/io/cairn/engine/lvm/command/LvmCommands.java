package io.cairn.engine.lvm.command;

import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.FilterPattern;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.graph.Cache;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.VgLayout.Part;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.storage.PoolMetadata;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The LVM commands (lvm(8)). Sizes are in extents or bytes, never in units that LVM would round.
 */
public final class LvmCommands {
  /**
   * The option for a second attempt at an activation. A power cut can leak blocks of a thin pool
   * without damaging data. thin_check 1.x fails on such leaks unless it may repair them
   * (src/thin/check.rs). This is upstream LVM's default, but Debian 13 builds LVM with only "-q".
   */
  static final String RELEASE_LEAKS =
      "--config 'global/thin_check_options=[\"-q\",\"--clear-needs-check-flag\"]'";

  private LvmCommands() {}

  /**
   * Creates the group. vgcreate(8) also creates the physical volumes; it asks before it overwrites
   * a signature, and refuses without a terminal.
   *
   * <p>With autoactivation off (since 2.03.12), only the unit activates the group: neither the
   * initramfs does, nor LVM's event for DRBD's backing device.
   */
  public static Command createGroup(LayerName group, String tag, List<DevicePath> devices) {
    List<String> argv =
        words(
            "vgcreate",
            "--physicalextentsize",
            bytes(Extents.SIZE),
            "--setautoactivation",
            "n",
            "--addtag",
            tag,
            "--",
            group.text());
    devices.forEach(device -> argv.add(device.text()));
    return new Command.Exec(argv);
  }

  /** Activates all volumes of the group. */
  public static Command activateGroup(LayerName group) {
    return activate("vgchange", group.text());
  }

  /** Activates one volume, and the pool that it is in. */
  public static Command activateVolume(LayerName group, String volume) {
    return activate("lvchange", group + "/" + volume);
  }

  private static Command activate(String tool, String target) {
    return Command.script(
        "%1$s --activate y -- %2$s || %1$s --activate y %3$s -- %2$s"
            .formatted(tool, Shell.quote(target), RELEASE_LEAKS));
  }

  /** Adds blank devices to the group; vgextend(8) also creates the physical volumes. */
  public static Command extendGroup(LayerName group, List<DevicePath> devices) {
    List<String> argv = words("vgextend", "--", group.text());
    devices.forEach(device -> argv.add(device.text()));
    return new Command.Exec(argv);
  }

  /** Creates a linear volume, and wipes any remains of a removed volume at its start. */
  public static Command createVolume(
      LayerName group, String name, String tag, Extents data, List<DevicePath> on) {
    return create(
        group,
        on,
        words(
            "lvcreate",
            "--yes",
            "--type",
            "linear",
            "--name",
            name,
            "--extents",
            count(data),
            "--wipesignatures",
            "y",
            "--zero",
            "y",
            "--addtag",
            tag));
  }

  /** Creates the cache pool or cache volume. */
  public static Command createCache(
      LayerName group, LogicalVolume volume, String tag, Part part, List<DevicePath> on) {
    String name = AttachedCache.nameBeforeAttach(volume);
    return part.cacheMetadata().equals(Extents.NONE)
        ? createVolume(group, name, tag, part.cache(), on)
        : create(
            group,
            on,
            words(
                "lvcreate",
                "--yes",
                "--type",
                "cache-pool",
                "--name",
                name,
                "--extents",
                count(part.cache()),
                "--poolmetadatasize",
                bytes(part.cacheMetadata().size()),
                "--chunksize",
                bytes(PoolMetadata.cacheChunkOf(part.cache().size())),
                "--addtag",
                tag));
  }

  /** Attaches the cache to the volume. */
  public static List<Command> attachCache(LayerName group, LogicalVolume volume, Cache cache) {
    String target = group + "/" + volume.name();
    String from = group + "/" + AttachedCache.nameBeforeAttach(volume);
    return switch (cache.kind()) {
      case DM_CACHE ->
          List.of(
              Command.exec(
                  "lvconvert",
                  "--yes",
                  "--type",
                  "cache",
                  "--cachepool",
                  from,
                  "--cachemode",
                  cache.mode().name().toLowerCase(Locale.ROOT),
                  "--",
                  target));
      // lvconvert accepts only an inactive cache volume. Its block size must not exceed that of the
      // volume's content, which LVM can detect only for a file system directly on it (lvmcache(7)).
      case DM_WRITECACHE ->
          List.of(
              Command.exec("lvchange", "--activate", "n", "--", from),
              Command.exec(
                  "lvconvert",
                  "--yes",
                  "--type",
                  "writecache",
                  "--cachevol",
                  from,
                  "--cachesettings",
                  "block_size=512",
                  "--",
                  target));
    };
  }

  /**
   * Creates a thin pool. The metadata spare is created with the group's first pool, and grows with
   * the pools.
   */
  public static Command createPool(
      LayerName group, ThinPool pool, String tag, Part part, List<DevicePath> on) {
    return create(
        group,
        on,
        words(
            "lvcreate",
            "--yes",
            "--type",
            "thin-pool",
            "--name",
            pool.name().text(),
            "--extents",
            count(part.data()),
            "--poolmetadatasize",
            bytes(part.metadata().size()),
            "--poolmetadataspare",
            "y",
            "--chunksize",
            bytes(chunk(pool, part)),
            "--zero",
            "y",
            "--metadataprofile",
            LvmPaths.profileName(pool.name()),
            "--monitor",
            "y",
            "--addtag",
            tag));
  }

  /** Extends a volume, a pool's data or a thin volume to that size, online (lvextend(8)). */
  public static Command extend(LayerName group, String volume, Size size, List<DevicePath> on) {
    List<String> argv = words("lvextend", "--yes", "--size", bytes(size));
    if (on.size() > 1) {
      // a pool with the cling policy would otherwise stay on its current devices: see
      // PoolExtensionPvs
      argv.addAll(List.of("--alloc", "normal"));
    }
    argv.addAll(List.of("--", group + "/" + volume));
    argv.addAll(places(on));
    return new Command.Exec(argv);
  }

  /**
   * Extends a pool by its profile, as dmeventd(8) would; a pool below the threshold stays
   * unchanged.
   */
  public static Command extendAsDeclared(LayerName group, String pool) {
    return new Command.Exec(words("lvextend", "--use-policies", "--", group + "/" + pool));
  }

  /**
   * Reduces a volume to that size. Since 2.03.17 lvreduce(8) checks for a file system itself, but
   * does not know all types; a guard has just proved that the content fits.
   */
  public static Command reduce(LayerName group, String volume, Size size) {
    return Command.script(
        """
        if lvreduce --help 2>&1 | grep -q -e --fs; then set -- --fs ignore; else set --; fi
        lvreduce --yes "$@" --size %s -- %s"""
            .formatted(bytes(size), Shell.quote(group + "/" + volume)));
  }

  /**
   * Extends a pool's metadata; this comes before the data, so that the new chunks can be mapped.
   */
  public static Command extendMetadata(LayerName group, String pool, Size size) {
    return new Command.Exec(
        words("lvextend", "--yes", "--poolmetadatasize", bytes(size), "--", group + "/" + pool));
  }

  /** The pool's chunk size: as declared, else as LVM would choose. */
  public static Size chunk(ThinPool pool, Part part) {
    return pool.chunk()
        .orElseGet(() -> PoolMetadata.chunkOf(part.data().plus(part.metadata()).size()));
  }

  public static Command createThin(LayerName group, ThinVolume volume, LayerName pool, String tag) {
    return create(
        group,
        List.of(),
        words(
            "lvcreate",
            "--yes",
            "--type",
            "thin",
            "--name",
            volume.name().text(),
            "--virtualsize",
            bytes(volume.size()),
            "--thinpool",
            pool.text(),
            "--addtag",
            tag));
  }

  public static Command watch(LayerName group, LayerName pool) {
    return Command.exec("lvchange", "--monitor", "y", "--", group + "/" + pool);
  }

  public static Command useProfile(LayerName group, LayerName pool) {
    return Command.exec(
        "lvchange", "--metadataprofile", LvmPaths.profileName(pool), "--", group + "/" + pool);
  }

  public static Command removeVolume(LayerName group, String volume) {
    return Command.exec("lvremove", "--yes", "--", group + "/" + volume);
  }

  /** Fails the step if the volume holds data. Activates the volume in order to read it. */
  public static Command mustBeBlank(LayerName group, String volume) {
    String path = group + "/" + volume;
    DevicePath device = new DevicePath("/dev/" + path);
    return Command.script(
        Script.of(
                """
                lvchange --activate y -- @volume@
                @settle@
                found=$(
                [ -b @device@ ] || { echo 'its device node does not exist'; exit 1; }
                @isBlank@
                ) || { echo "@volume@ may contain data: $found. If the volume is not needed: lvremove @volume@" >&2; exit 1; }""")
            .withShell("volume", path)
            .withShell("settle", Command.SETTLE.toShell())
            .withShell("device", device)
            .withShell("isBlank", BlankDevice.isBlank(device).test().toShell())
            .text());
  }

  /**
   * Removes the labels of physical volumes that are marked in use but belong to no volume group,
   * which vgcreate(8) refuses. A guard has just proved that an interrupted Cairn step created them.
   * Like {@link LvmGuards#isBlankOrBegun}, this never matches a physical volume with a group name.
   */
  public static Command unlabelBegun(List<DevicePath> devices) {
    return Command.script(
        """
        for device in %s; do
          case $(LVM_SUPPRESS_FD_WARNINGS=1 pvs --noheadings --options pv_in_use,pv_mda_used_count,vg_name -- "$device" 2>/dev/null | tr -d ' ') in
            'used1[unknown]') pvremove --yes --force --force -- "$device" ;;
          esac
        done"""
            .formatted(Shell.join(devices.stream().map(DevicePath::text).toList())));
  }

  /** Removes the label of a physical volume, if it has one. */
  public static Command unlabel(DevicePath device) {
    return Command.script(
        "if LVM_SUPPRESS_FD_WARNINGS=1 pvs --noheadings --options pv_uuid -- %1$s > /dev/null 2>&1; then pvremove --yes --force --force -- %1$s; fi"
            .formatted(Shell.quote(device.text())));
  }

  /** Shrinks the physical volume to that many extents; refused if a later extent is in use. */
  public static Command cutDevice(DevicePath device, Extents extents) {
    return Command.exec(
        "pvresize",
        "--yes",
        "--config",
        onlyAt(device),
        "--setphysicalvolumesize",
        bytes(new Size(Extents.DATA_START.bytes() + extents.size().bytes())),
        "--",
        device.text());
  }

  /**
   * For {@code --config}: LVM scans this device alone, whatever the node's filter hides. The hints
   * file reflects the node's filter, so it is not used (lvm.conf(5)).
   */
  static String onlyAt(DevicePath device) {
    return "devices { global_filter = [ \"%s\", \"r|.*|\" ] hints = \"none\" }"
        .formatted(FilterPattern.exactly(FilterPattern.Verdict.ACCEPT, device.text()).text());
  }

  /** Removes the group and the labels of its physical volumes, which leaves the devices blank. */
  public static List<Command> removeGroup(LayerName group, List<DevicePath> devices) {
    List<String> unlabel = words("pvremove", "--");
    devices.forEach(device -> unlabel.add(device.text()));
    List<Command> commands = new ArrayList<>();
    commands.add(Command.exec("vgremove", "--", group.text()));
    commands.add(new Command.Exec(unlabel));
    // pvremove leaves the metadata text that follows the label
    devices.forEach(device -> commands.add(BlankDevice.zeroBeginning(device)));
    return List.copyOf(commands);
  }

  private static Command create(LayerName group, List<DevicePath> on, List<String> argv) {
    argv.add("--");
    argv.add(group.text());
    argv.addAll(places(on));
    return new Command.Exec(argv);
  }

  /**
   * Physical volumes as arguments of lvcreate and lvextend. These read an unescaped colon as the
   * start of an extent range (lvcreate(8), "PV"), and an array's stable name contains one.
   */
  public static List<String> places(List<DevicePath> on) {
    return on.stream().map(device -> device.text().replaceAll("[:@]", "\\\\$0")).toList();
  }

  private static List<String> words(String... words) {
    return new ArrayList<>(Arrays.asList(words));
  }

  private static String count(Extents extents) {
    return Long.toString(extents.count());
  }

  private static String bytes(Size size) {
    return size.bytes() + "b";
  }
}
