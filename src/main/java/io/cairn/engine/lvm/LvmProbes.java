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
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The LVM probes of a node. */
final class LvmProbes {

  // lvmreport(7). LVM need not warn about the shell's open descriptors. The node's report settings
  // (lvm.conf(5), "report") are reset to their defaults.
  private static final String REPORT =
      "LVM_SUPPRESS_FD_WARNINGS=1 %s --config 'report { binary_values_as_numeric=0"
          + " mark_hidden_devices=1 list_item_separator=\",\" }%s' --all --reportformat json --units b --nosuffix --options %s";

  // --all includes devices that are not physical volumes, and so shows what passes the filter.
  // "lvm fullreport --all" omits those, and the unused device of a duplicate PV (tools/commands.h:
  // it lacks ENABLE_ALL_DEVS and ENABLE_DUPLICATE_DEVS).
  private static final String PV_COLUMNS =
      "pv_name,pv_uuid,vg_name,pv_attr,dev_size,pv_pe_count,pv_pe_alloc_count,pv_missing,"
          + "pv_duplicate,pv_in_use,pe_start";
  private static final String VG_COLUMNS =
      "vg_name,vg_uuid,vg_attr,vg_extent_size,vg_extent_count,vg_free_count,vg_tags,"
          + "vg_missing_pv_count,vg_mda_count,vg_autoactivation";
  private static final String LV_COLUMNS =
      "vg_name,lv_name,lv_uuid,lv_attr,lv_size,segtype,lv_tags,pool_lv,origin,data_percent,"
          + "metadata_percent,lv_metadata_size,chunk_size,cache_mode,cache_total_blocks,"
          + "cache_used_blocks,cache_dirty_blocks,cache_read_hits,cache_read_misses,"
          + "cache_write_hits,cache_write_misses,kernel_cache_policy,cache_settings,"
          + "writecache_total_blocks,writecache_free_blocks,writecache_block_size,"
          + "lv_health_status,seg_monitor,lv_profile,devices";

  private static final String SETTINGS_SCRIPT =
      "LVM_SUPPRESS_FD_WARNINGS=1 lvmconfig --typeconfig full devices/filter"
          + " devices/global_filter devices/scan_lvs devices/use_devicesfile activation/monitoring"
          + " activation/thin_pool_autoextend_threshold"
          + " activation/snapshot_autoextend_threshold global/event_activation";

  private LvmProbes() {}

  /** The probes that do not depend on the cluster file; {@code config} continues their settings. */
  static List<Probe> reports(String config) {
    return List.of(
        new Probe(LvmFacts.PVS_PROBE, REPORT.formatted("pvs", config, PV_COLUMNS))
            .scanningDevices(),
        new Probe(LvmFacts.VGS_PROBE, REPORT.formatted("vgs", config, VG_COLUMNS))
            .scanningDevices(),
        new Probe(LvmFacts.LVS_PROBE, REPORT.formatted("lvs", config, LV_COLUMNS))
            .scanningDevices(),
        new Probe(LvmFacts.SETTINGS_PROBE, SETTINGS_SCRIPT));
  }

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<VolumeGroup> groups = VgLayers.on(cluster, node);
    if (groups.isEmpty()) {
      return List.of();
    }
    List<Probe> probes = new ArrayList<>(reports(""));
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
