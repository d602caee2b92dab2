package io.cairn.engine.lvm;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;

/** The probes for LVM's reports of PVs, VGs and LVs (lvmreport(7)). */
final class ReportProbes {
  // LVM need not warn about the shell's open descriptors. The node's report settings (lvm.conf(5),
  // "report") are reset to their defaults. With --all, pvs includes the devices without a PV, and
  // so shows what passes the filter. By default, 2.03.31 moves its warnings from standard error
  // into a JSON report (tools/reporter.c, report_format_init).
  private static final String REPORT =
      "LVM_SUPPRESS_FD_WARNINGS=1 %s --config 'report { binary_values_as_numeric=0"
          + " mark_hidden_devices=1 list_item_separator=\",\" } log { report_command_log=0 }%s'"
          + " --all --reportformat json --units b --nosuffix";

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

  // Like "pvs --all", --nohints reads every device: the hints hide a new copy of a PV
  // (lib/label/hints.c). No subreport can be turned off, so the unused ones get one cheap column.
  private static final String FULL_REPORT =
      String.join(
          " --configreport ",
          REPORT.formatted("lvm fullreport --nohints", ""),
          "pv --sort pv_name --options " + PV_COLUMNS,
          "vg --options " + VG_COLUMNS,
          "seg --sort lv_name,seg_start --options " + LV_COLUMNS,
          "lv --options lv_name",
          "pvseg --options pvseg_start");

  private static final SharedQuery QUERY =
      new SharedQuery(
          "lvm",
          Script.resource(ReportProbes.class, "full-report.sh")
              .withShell("fullReport", FULL_REPORT)
              .text(),
          List.of());

  private ReportProbes() {}

  /** One call each of pvs(8), vgs(8) and lvs(8); {@code config} continues their settings. */
  static List<Probe> separate(String config) {
    return List.of(
        new Probe(LvmFacts.PVS_PROBE, call("pvs", config, PV_COLUMNS)).scanningDevices(),
        new Probe(LvmFacts.VGS_PROBE, call("vgs", config, VG_COLUMNS)).scanningDevices(),
        new Probe(LvmFacts.LVS_PROBE, call("lvs", config, LV_COLUMNS)).scanningDevices());
  }

  /**
   * The same reports from one lvm-fullreport(8). That omits the devices without a PV
   * (tools/commands.h: it lacks ENABLE_ALL_DEVS), by which {@link LvmFacts#hides} tells a blank
   * DRBD device from an unreadable one. So pvs still runs if one of the replicated groups is not
   * listed.
   */
  static List<Probe> shared(List<LayerName> replicated) {
    String areListed =
        replicated.stream()
            .map(group -> Shell.quote("\"vg_name\":\"" + group + "\""))
            .map(" && case ${shared_lvm_vg-} in *%s*) ;; *) false ;; esac"::formatted)
            .collect(Collectors.joining());
    return List.of(
        part(LvmFacts.PVS_PROBE, "pv", PV_COLUMNS, QUERY.answered() + areListed),
        part(LvmFacts.VGS_PROBE, "vg", VG_COLUMNS, QUERY.answered()),
        part(LvmFacts.LVS_PROBE, "lv", LV_COLUMNS, QUERY.answered()));
  }

  private static Probe part(String name, String report, String columns, String isSettled) {
    String script =
        """
        if %1$s; then printf '{"report": [{"%2$s": [\\n%%s\\n]}]}\\n' "${shared_lvm_%2$s-}"
        else %3$s; fi"""
            .formatted(isSettled, report, call(report + "s", "", columns));
    return new Probe(name, script).scanningDevices().sharing(List.of(QUERY));
  }

  private static String call(String tool, String config, String columns) {
    return REPORT.formatted(tool, config) + " --options " + columns;
  }
}
