package io.cairn.engine.lvm;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.lvm.plan.GuestDisks;
import io.cairn.engine.lvm.plan.PoolUsageTimer;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.PoolCreationMarker;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinPool;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The LVM probes of a node. */
final class LvmProbes {

  private static final String SETTINGS_SCRIPT =
      "LVM_SUPPRESS_FD_WARNINGS=1 lvmconfig --typeconfig full devices/filter"
          + " devices/global_filter devices/scan_lvs devices/use_devicesfile activation/monitoring"
          + " activation/thin_pool_autoextend_threshold"
          + " activation/snapshot_autoextend_threshold global/event_activation";

  private static final Probe SETTINGS = new Probe(LvmFacts.SETTINGS_PROBE, SETTINGS_SCRIPT);

  private LvmProbes() {}

  /** The probes that do not depend on the cluster file; {@code config} continues their settings. */
  static List<Probe> reports(String config) {
    return Stream.concat(ReportProbes.separate(config).stream(), Stream.of(SETTINGS)).toList();
  }

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<VolumeGroup> groups = VgLayers.on(cluster, node);
    if (groups.isEmpty()) {
      return List.of();
    }
    List<LayerName> replicated =
        groups.stream()
            .filter(group -> new VgLayers(group, cluster).isReplicated())
            .map(VolumeGroup::name)
            .toList();
    List<Probe> probes = new ArrayList<>(ReportProbes.shared(replicated));
    probes.add(SETTINGS);
    probes.add(node(units(groups, cluster), segments(groups, cluster)));
    probes.add(Probe.file(LvmPaths.LOCAL));
    GuestDisks.files(node, cluster).forEach(file -> probes.add(file.probe()));
    for (VolumeGroup group : groups) {
      probes.add(LvmPaths.started(group.name()).probe());
      probes.add(new PoolCreationMarker(group.name()).probe());
      cluster.allBelow(group, node).stream()
          .filter(
              backing ->
                  !group.isExisting()
                      || new VgLayers(group, cluster).addedArrays(node).contains(backing))
          .filter(backing -> BlankDevice.isToBeProven(backing, cluster))
          .forEach(backing -> probes.add(BlankDevice.probe(Probe.path(backing, node, cluster))));
      Units.active(group, cluster)
          .ifPresent(
              unit -> {
                probes.add(Probe.file(Units.path(unit)));
                probes.add(Probe.file(LvmPaths.SCRIPT));
              });
      if (group.isExisting()) {
        probes.add(Probe.file(LvmPaths.EXISTING_SCRIPT));
      }
      for (ThinPool pool : new VgLayers(group, cluster).pools()) {
        probes.add(Probe.file(LvmPaths.profile(pool.name())));
        pool.was().ifPresent(was -> probes.add(Probe.file(LvmPaths.profile(was))));
      }
      ThinSchedule.of(new VgLayers(group, cluster))
          .forEach(schedule -> probes.addAll(schedule.probes()));
    }
    probes.addAll(new PoolUsageTimer(node, cluster).probes());
    return List.copyOf(probes);
  }

  // the initramfs has a copy of /etc/lvm, and activates no declared group except the system's
  private static Probe node(List<String> units, String segments) {
    return new Probe(
        LvmFacts.NODE_PROBE,
        """
        for unit in %2$s; do unit "$unit"; echo "unit $unit $active"; [ -z "$enabled" ] || echo "enabled $unit"; done
        [ ! -e /etc/lvm/devices/system.devices ] || echo 'devices file'
        initrd=/boot/initrd.img-$(uname -r)
        [ ! -e "$initrd" ] || stat -c 'initrd %%s' "$initrd"
        if [ ! -e "$initrd" ]; then echo 'initramfs none'
        elif [ "$initrd" -nt %1$s ]; then echo 'initramfs current'
        else echo 'initramfs older'; fi"""
                .formatted(LvmPaths.LOCAL, Shell.join(units))
            + segments,
        units);
  }

  /**
   * Lists the used extents of groups whose end may have to be free: those below a stacked resource
   * that is not inserted yet, while the lower resource is primary.
   */
  private static String segments(List<VolumeGroup> groups, Cluster cluster) {
    StringBuilder script = new StringBuilder();
    for (VolumeGroup group : groups) {
      for (Layer lower : cluster.lowerLayers(group)) {
        if (lower instanceof Drbd drbd && drbd.pair().isPresent()) {
          script.append(
              """

              [ ! -e %s ] || [ -e %s ] || LVM_SUPPRESS_FD_WARNINGS=1 pvs --noheadings --segments --options vg_name,pvseg_start,pvseg_size,lv_name --select vg_name=%s 2> /dev/null | sed 's/^ */segment /'"""
                  .formatted(
                      Units.holderMark(drbd.pair().get().lower()),
                      Units.holderMark(drbd.name()),
                      group.name()));
        }
      }
    }
    return script.toString();
  }

  private static List<String> units(List<VolumeGroup> groups, Cluster cluster) {
    return Stream.concat(
            Stream.of("dm-event.socket"),
            groups.stream().flatMap(group -> Units.active(group, cluster).stream()))
        .toList();
  }
}
