package io.cairn.engine.lvm.check;

import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.step.ManagedFile;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.plan.LvmConfig;
import io.cairn.engine.lvm.plan.PvVisibility;
import io.cairn.engine.lvm.state.DeviceFilter;
import io.cairn.engine.lvm.state.EffectiveSettings;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.LvmWarning;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The node-wide checks of LVM: its warnings and its device filter. */
public record LvmNodeRules(NodeName node, PvVisibility view, LvmFacts facts) {

  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    if (facts.isNotInstalled()) {
      return findings;
    }
    facts.unknown().map(this::unknown).ifPresent(findings::add);
    facts.complaints().stream().flatMap(c -> complaint(c).stream()).forEach(findings::add);
    if (facts.hasDevicesFile()) {
      findings.add(devicesFile());
    }
    facts.settings().found().ifPresent(settings -> findings.addAll(filters(settings)));
    return List.copyOf(findings);
  }

  private Finding unknown(String why) {
    return Finding.error(Code.LVM_NO_ANSWER)
        .at(Location.of(node))
        .saw(why, "output from pvs, vgs, lvs and lvmconfig")
        .because(
            "Cairn could destroy volumes that it cannot see.",
            "Check the output of LVM on " + node + ":\n  pvs");
  }

  private Optional<Finding> complaint(LvmWarning complaint) {
    return switch (complaint) {
      case LvmWarning.Duplicate(var text, var uuid) ->
          Optional.of(
              seenTwice(uuid)
                  .at(Location.of(node))
                  .saw(text, "each physical volume on one device")
                  .because(
                      "LVM could write to a backing device, bypassing replication or the cache.",
                      "Find out which device is the right one, and hide the other from LVM:\n"
                          + "  pvs --all --options pv_name,pv_uuid,vg_name,pv_duplicate"));
      // LVM repeats this warning with the group's name
      case LvmWarning.MissingDevice(_, var group) when group.isEmpty() -> Optional.empty();
      case LvmWarning.MissingDevice(var text, var group) ->
          Optional.of(
              missing(group.orElseThrow())
                  .at(Location.of(node))
                  .saw(text, "all physical volumes of the volume group")
                  .because(
                      "Logical volumes on the missing device are incomplete.",
                      "Reconnect the device. To identify it:\n  pvs --options"
                          + " pv_name,pv_uuid,vg_name,pv_missing"
                          + (isManaged(group.get())
                              ? "\nIf it was a cache SSD, check whether it can be removed without data loss:\n"
                                  + "  cairn replace "
                                  + node
                                  + " "
                                  + group.get()
                                  + " --dry-run"
                              : "")));
      case LvmWarning.Mismatch(var text) ->
          Optional.of(
              Finding.error(Code.LVM_WRONG_DEVICE)
                  .at(Location.of(node))
                  .saw(text, "the device that the filter accepts")
                  .because(
                      "The volume was activated while LVM saw another device with the same data.",
                      "Deactivate the volume group and activate it again."));
      // a secondary's device cannot be opened, and LVM should not read it anyway
      case LvmWarning.Unreadable(_, var device) when isHeldBack(device) -> Optional.empty();
      case LvmWarning.Unreadable(var text, _) -> Optional.of(other(text));
      // the plan repairs Cairn's own groups
      case LvmWarning.Uneven(_, var group) when group.isEmpty() || isManaged(group.get()) ->
          Optional.empty();
      case LvmWarning.Uneven(var text, _) -> Optional.of(other(text));
      case LvmWarning.Other(var text) -> Optional.of(other(text));
    };
  }

  private Finding seenTwice(String uuid) {
    return facts.foreignDuplicates(view.groups()).contains(uuid)
        ? Finding.warning(Code.LVM_DUPLICATE_PV)
        : Finding.error(Code.LVM_DUPLICATE_PV);
  }

  /** Only a warning for a foreign volume group: its owner repairs it, and it blocks no plan. */
  private Finding missing(String group) {
    return isDeclared(group)
        ? Finding.error(Code.LVM_PV_MISSING)
        : Finding.warning(Code.LVM_PV_MISSING);
  }

  private boolean isHeldBack(String device) {
    return device.startsWith("/dev/drbd");
  }

  private Finding other(String text) {
    return Finding.warning(Code.LVM_WARNING)
        .at(Location.of(node))
        .saw(text, "output without warnings")
        .because(
            "LVM continues after a warning, although the cause can become dangerous.",
            "See lvm(8).");
  }

  private Finding devicesFile() {
    return Finding.error(Code.LVM_DEVICES_FILE)
        .at(Location.of(node))
        .saw("/etc/lvm/devices/system.devices, and use_devicesfile = 1", "a filter")
        .because(
            "With a devices file LVM ignores all filters, and DRBD devices have no stable ID"
                + " in that file.",
            "Review the devices file, then disable it:\n  mv /etc/lvm/devices/system.devices"
                + " /etc/lvm/devices/system.devices.old");
  }

  private List<Finding> filters(EffectiveSettings settings) {
    List<Finding> findings = new ArrayList<>();
    Optional<DeviceFilter> own = settings.filter("filter");
    if (own.isEmpty()) {
      findings.add(unreadable("filter", settings));
      return findings;
    }
    if (isSomebodyElses(settings)) {
      findings.add(otherFilter(settings));
    }
    findings.addAll(seen(own.get()));
    return findings;
  }

  private Finding unreadable(String name, EffectiveSettings settings) {
    return Finding.error(Code.LVM_INVALID_FILTER)
        .at(Location.of(node))
        .saw(
            name + " = " + String.join(", ", settings.patterns(name)),
            "patterns such as a|^/dev/sda$|")
        .because("LVM does not run with this filter.", "Correct the filter in /etc/lvm/lvm.conf.");
  }

  private boolean isSomebodyElses(EffectiveSettings settings) {
    List<String> patterns = settings.patterns("global_filter");
    boolean isDefault = patterns.isEmpty() || patterns.equals(List.of("a|.*|"));
    return !isDefault && !patterns.equals(block());
  }

  /** The patterns in Cairn's block on the node, from the current or an older cluster file. */
  private List<String> block() {
    return facts
        .node()
        .file(LvmPaths.LOCAL)
        .found()
        .map(
            text -> {
              var block = new ManagedFile.Content.Block(LvmConfig.BLOCK, "");
              int from = text.indexOf(block.begin());
              int to = text.indexOf(block.end());
              return from < 0 || to < from
                  ? List.<String>of()
                  : text.substring(from, to)
                      .lines()
                      .map(String::strip)
                      .filter(line -> line.startsWith("\""))
                      .map(line -> line.replaceAll("^\"|\",?$", ""))
                      .toList();
            })
        .orElse(List.of());
  }

  private Finding otherFilter(EffectiveSettings settings) {
    return Finding.error(Code.LVM_FOREIGN_FILTER)
        .at(Location.on(node, "global_filter"))
        .saw(String.join(", ", settings.patterns("global_filter")), "none, or Cairn's")
        .because(
            "Cairn sets global_filter in lvmlocal.conf, which would override this one.",
            "Move the patterns to 'filter' in /etc/lvm/lvm.conf: a device has to pass both"
                + " filters.");
  }

  /** Evaluates Cairn's filter together with the administrator's over all devices. */
  private List<Finding> seen(DeviceFilter own) {
    DeviceFilter ours = view.filter();
    Set<Device> members = devices(view.physicalVolumes());
    Set<Device> hidden = devices(view.hidden());
    List<Finding> findings = new ArrayList<>();
    for (Device device : facts.node().blocks().devices()) {
      Set<String> paths = facts.node().blocks().paths(device);
      boolean accepted = ours.accepts(paths) && own.accepts(paths);
      if (members.contains(device) && !accepted) {
        findings.add(notSeen(device, own));
      } else if (accepted && (hidden.contains(device) || isVolumeOfOthers(device, members))) {
        findings.add(seenBelow(device));
      }
    }
    facts.physicalVolumes().found().stream()
        .flatMap(List::stream)
        .flatMap(pv -> lost(pv, ours).stream())
        .forEach(findings::add);
    return findings;
  }

  private Set<Device> devices(List<DevicePath> paths) {
    return paths.stream()
        .flatMap(path -> facts.node().blocks().at(path).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  private boolean isVolumeOfOthers(Device device, Set<Device> members) {
    return view.nesting() == PvVisibility.Nesting.NESTED
        && device.type().equals("lvm")
        && !members.contains(device)
        // internal volumes have no link that marks them, and LVM recognizes them by name
        && facts.node().blocks().paths(device).stream()
            .anyMatch(path -> path.startsWith("/dev/disk/by-id/dm-uuid-LVM-"));
  }

  private Finding notSeen(Device device, DeviceFilter own) {
    return Finding.error(Code.LVM_FILTER_HIDES_PV)
        .at(Location.on(node, device.path()))
        .saw("filter = " + String.join(", ", own.texts()), "a filter that accepts the device")
        .because(
            "LVM would not find the volume group.",
            "Accept the device in 'filter' of /etc/lvm/lvm.conf.");
  }

  private Finding seenBelow(Device device) {
    return Finding.error(Code.LVM_FILTER_ACCEPTS_BACKING)
        .at(Location.on(node, device.path()))
        .saw("LVM would scan the device", "hidden")
        .because(
            "The device exposes the same physical volume as the layer above it.",
            "This is a bug in Cairn: please report it with the output of 'cairn survey'.");
  }

  /** A foreign physical volume that LVM sees now, and that the filter would hide. */
  private Optional<Finding> lost(Pv pv, DeviceFilter ours) {
    if (!DevicePath.isValid(pv.path()) || (pv.group().isPresent() && isManaged(pv.group().get()))) {
      return Optional.empty();
    }
    return facts
        .node()
        .blocks()
        .at(new DevicePath(pv.path()))
        .filter(device -> !isScanned(device) || !ours.accepts(facts.node().blocks().paths(device)))
        .filter(device -> !devices(view.hidden()).contains(device))
        .map(
            device ->
                Finding.error(Code.LVM_FILTER_HIDES_VG)
                    .at(Location.on(node, device.path()))
                    .saw(
                        "a physical volume of " + pv.group().orElse("no volume group"),
                        "no physical volume on this device")
                    .because(
                        "The physical volume is on a logical volume. With Cairn's settings, LVM scans"
                            + " only the logical volumes that a declared volume group is over.",
                        "If Cairn created the volume group, declare it. If it is a VM's, reject the device in"
                            + " 'filter' of /etc/lvm/lvm.conf. Otherwise move it off that logical volume."));
  }

  /** Cairn's {@code scan_lvs} overrides the administrator's (lvm.conf(5)). */
  private boolean isScanned(Device device) {
    return view.nesting() == PvVisibility.Nesting.NESTED || !device.type().equals("lvm");
  }

  /** Whether the group is declared, and not as existing. */
  private boolean isManaged(String group) {
    return view.groups().stream()
        .anyMatch(layer -> layer.name().text().equals(group) && !layer.isExisting());
  }

  private boolean isDeclared(String group) {
    return view.groups().stream().anyMatch(layer -> layer.name().text().equals(group));
  }
}
