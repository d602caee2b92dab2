package io.cairn.engine.lvm.state;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.PreviousNames.Rename;
import io.cairn.contract.fact.Seen;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The surveyed LVM facts of one node.
 *
 * @param volumes by their declared names, without those {@code left} by an interrupted pool
 *     creation
 * @param renames the names that some of these still have on the node (decision 0019)
 */
public record LvmFacts(
    NodeFacts node,
    Seen<List<Pv>> physicalVolumes,
    Seen<List<Vg>> groups,
    Seen<List<Lv>> volumes,
    List<Lv> left,
    List<Rename> renames,
    Seen<EffectiveSettings> settings,
    List<LvmWarning> complaints) {
  public static final String SETTINGS_PROBE = "lvm:settings";

  public static final String NODE_PROBE = "lvm:node";

  public static final String VGS_PROBE = "lvm:vgs";

  public static final String PVS_PROBE = "lvm:pvs";

  public static final String LVS_PROBE = "lvm:lvs";

  public LvmFacts {
    left = List.copyOf(left);
    renames = List.copyOf(renames);
    complaints = List.copyOf(complaints);
  }

  public static LvmFacts of(NodeFacts node) {
    return node.read(LvmFacts.class, LvmFacts::reading);
  }

  private static LvmFacts reading(NodeFacts node) {
    Reply notAsked = new Reply(1, "", "not probed");
    Reply pvs = node.reply(PVS_PROBE).orElse(notAsked);
    Seen<List<Lv>> volumes = LvmReport.volumes(node.reply(LVS_PROBE).orElse(notAsked));
    List<Rename> renames = renames(node, volumes.found().orElse(List.of()));
    return new LvmFacts(
        node,
        LvmReport.physicalVolumes(pvs),
        LvmReport.groups(node.reply(VGS_PROBE).orElse(notAsked)),
        volumes.map(
            all ->
                all.stream()
                    .filter(volume -> !isLeft(volume, node))
                    .map(volume -> volume.withNewNames(renames))
                    .toList()),
        volumes.found().stream()
            .flatMap(List::stream)
            .filter(volume -> isLeft(volume, node))
            .toList(),
        renames,
        EffectiveSettings.parse(node.reply(SETTINGS_PROBE).orElse(notAsked)),
        LvmWarning.parse(
            Stream.of(PVS_PROBE, VGS_PROBE, LVS_PROBE, SETTINGS_PROBE)
                .flatMap(probe -> node.reply(probe).stream())
                // a failed command is reported separately
                .filter(Reply::ok)
                .map(Reply::err)
                .collect(Collectors.joining("\n"))));
  }

  private static List<Rename> renames(NodeFacts node, List<Lv> volumes) {
    return node.previousNames().all().stream()
        .filter(rename -> isThere(volumes, rename.group(), rename.was()))
        .filter(rename -> !isThere(volumes, rename.group(), rename.name()))
        .toList();
  }

  private static boolean isThere(List<Lv> volumes, LayerName group, LayerName name) {
    return volumes.stream().anyMatch(volume -> volume.isNamed(group.text(), name.text()));
  }

  /** The volume's former name on the node; empty if it has the declared one. */
  public Optional<LayerName> previousName(LayerName group, LayerName name) {
    return renames.stream()
        .filter(one -> one.group().equals(group) && one.name().equals(name))
        .map(Rename::was)
        .findFirst();
  }

  private static boolean isLeft(Lv volume, NodeFacts node) {
    return LayerName.isValid(volume.group())
        && new PoolCreationMarker(new LayerName(volume.group())).isLeft(volume, node);
  }

  /** The remains of interrupted pool creations in that group. */
  public List<Lv> leftOf(LayerName group) {
    return left.stream().filter(volume -> volume.group().equals(group.text())).toList();
  }

  /** Whether LVM is not installed yet, so that the node has no groups either. */
  public boolean isNotInstalled() {
    return node.reply(PVS_PROBE).filter(reply -> reply.exit() == 127).isPresent();
  }

  /** The reason why the node's LVM state is unknown; empty if LVM answered. */
  public Optional<String> unknown() {
    if (isNotInstalled()) {
      return Optional.empty();
    }
    return Stream.of(physicalVolumes, groups, volumes, settings)
        .flatMap(seen -> seen instanceof Seen.Unknown<?>(var why) ? Stream.of(why) : Stream.empty())
        .findFirst();
  }

  public Optional<Vg> group(LayerName name) {
    return groups.found().stream()
        .flatMap(List::stream)
        .filter(group -> group.name().equals(name.text()))
        .findFirst();
  }

  /**
   * The extents available to autoextend, on the volume's own devices if it clings; empty if the
   * group is unknown.
   */
  public Optional<Extents> free(LayerName group, Lv grown) {
    return grown.clings()
        ? Optional.of(
            new Extents(
                members(group).stream()
                    .filter(pv -> grown.devices().contains(pv.path()))
                    .mapToLong(Pv::free)
                    .sum()))
        : group(group).map(Vg::free);
  }

  /** All volumes of the volume group, including internal ones. */
  public List<Lv> volumes(LayerName group) {
    return volumes.found().stream()
        .flatMap(List::stream)
        .filter(volume -> volume.group().equals(group.text()))
        .toList();
  }

  public Optional<Lv> volume(LayerName group, String name) {
    return volumes(group).stream().filter(volume -> volume.name().equals(name)).findFirst();
  }

  /** The thick snapshots of the volume, including those not taken by Cairn. */
  public List<String> thickSnapshots(LayerName group, Lv of) {
    return volumes(group).stream()
        .filter(each -> each.origin().equals(Optional.of(of.name())))
        .filter(each -> !each.type().equals("thin"))
        .map(Lv::name)
        .toList();
  }

  /** The physical volumes of the group. */
  public List<Pv> members(LayerName group) {
    return physicalVolumes.found().stream()
        .flatMap(List::stream)
        .filter(pv -> pv.group().equals(Optional.of(group.text())))
        .toList();
  }

  /** The UUIDs of duplicate physical volumes in undeclared volume groups. */
  public Set<String> foreignDuplicates(List<VolumeGroup> groups) {
    Set<String> declared =
        groups.stream().map(group -> group.name().text()).collect(Collectors.toSet());
    Set<String> foreign =
        physicalVolumes.found().stream()
            .flatMap(List::stream)
            .filter(pv -> pv.group().filter(group -> !declared.contains(group)).isPresent())
            .map(Pv::uuid)
            .collect(Collectors.toSet());
    return complaints.stream()
        .flatMap(
            c -> c instanceof LvmWarning.Duplicate(_, var uuid) ? Stream.of(uuid) : Stream.of())
        .filter(foreign::contains)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The allocated segments on the group's device; empty if the node does not report them. */
  public List<Segment> segments(VolumeGroup group) {
    return node.reply(NODE_PROBE).stream()
        .flatMap(reply -> Segment.parse(group.name(), reply.out()))
        .toList();
  }

  /**
   * A segment of a volume on its physical volume.
   *
   * @param count its number of extents
   * @param end the first extent after it
   */
  public record Segment(String volume, long count, long end) {
    private static final Pattern LINE =
        Pattern.compile(
            "^segment (\\S+) +(\\d+) +(\\d+) +\\[?([^\\s\\]]+)]? *$", Pattern.MULTILINE);

    // free segments have no volume name, and do not match
    private static Stream<Segment> parse(LayerName group, String text) {
      return LINE.matcher(text)
          .results()
          .filter(line -> line.group(1).equals(group.text()))
          .map(
              line ->
                  new Segment(
                      line.group(4),
                      Long.parseLong(line.group(3)),
                      Long.parseLong(line.group(2)) + Long.parseLong(line.group(3))));
    }
  }

  /** The devices that LVM reports as scanned; only the PVs if it lists every replicated group. */
  Set<String> visible() {
    return node.reply(PVS_PROBE)
        .flatMap(reply -> LvmReport.devices(reply).found())
        .orElse(Set.of());
  }

  /**
   * Whether the group is unreadable on this node because the resource below is not primary. An
   * unreadable group is never taken for empty.
   */
  public boolean hides(VgLayers layers, List<DevicePath> devices) {
    return layers.isReplicated()
        && group(layers.name()).isEmpty()
        && devices.stream().noneMatch(this::sees);
  }

  private boolean sees(DevicePath device) {
    return visible().stream()
        .anyMatch(
            path ->
                path.equals(device.text())
                    || (DevicePath.isValid(path)
                        && node.blocks().at(device).isPresent()
                        && node.blocks()
                            .at(new DevicePath(path))
                            .equals(node.blocks().at(device))));
  }

  /** Whether that unit is active. */
  public boolean isRunning(String unit) {
    return says("unit " + unit + " active");
  }

  /** Whether that unit starts at boot. */
  public boolean isEnabled(String unit) {
    return says("enabled " + unit);
  }

  /** Whether the node has a devices file, which would make LVM ignore every filter. */
  public boolean hasDevicesFile() {
    return says("devices file")
        && settings.found().filter(s -> s.isOn("use_devicesfile")).isPresent();
  }

  /** Whether the initramfs is older than the last change to lvmlocal.conf. */
  public boolean hasOlderInitramfs() {
    return says("initramfs older");
  }

  /** The size of the running kernel's initramfs, if it has one. */
  public Optional<Size> initramfsSize() {
    return node.reply(NODE_PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.matches("initrd \\d{1,18}"))
        .map(line -> new Size(Long.parseLong(line.substring("initrd ".length()))))
        .findFirst();
  }

  private boolean says(String line) {
    return node.reply(NODE_PROBE).stream()
        .flatMap(reply -> reply.out().lines())
        .anyMatch(line::equals);
  }
}
