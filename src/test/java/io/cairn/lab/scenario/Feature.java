package io.cairn.lab.scenario;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of the summary in docs/tested.md.
 *
 * @param words a regular expression for the name of a scenario or test class, or for a package in
 *     its {@code covers}
 */
record Feature(String name, String words) {
  private static final Feature OTHER = new Feature("other", "");

  static final List<Feature> ALL =
      List.of(
          new Feature("boot, and a power cut of all nodes", "blackout|BootLabTest"),
          new Feature("automatic failover", "engine.pacemaker"),
          new Feature("the failover model (no VMs)", "DeepSearchTest|KnownFaultsTest"),
          new Feature("DRBD", "engine.drbd"),
          new Feature("disks and partitions", "engine.disk"),
          new Feature("RAID", "engine.raid"),
          new Feature("LVM", "engine.lvm"),
          new Feature("file systems", "engine.filesystem"),
          new Feature("GFS2", ".*gfs2.*"),
          new Feature("GlusterFS", "engine.gluster|.*-gluster"),
          new Feature("encryption", "engine.luks"),
          new Feature("snapshots", "contract.snapshot"),
          new Feature("backups", "engine.backup"),
          new Feature("services", "engine.service|contract.(readiness|files)"),
          new Feature("Compose", "engine.compose"),
          new Feature("containers", "engine.lxc"),
          new Feature("VMs", "engine.machine"),
          new Feature("NFS, SMB and iSCSI", "engine.export"),
          new Feature("timers", "engine.timer"),
          new Feature("floating IPs", "engine.address"),
          new Feature("networks", "engine.network"),
          new Feature("WireGuard", "engine.wireguard"),
          new Feature("firewall", "engine.firewall"),
          new Feature("OpenStack", "provider.openstack"),
          new Feature("`init`", "init"),
          new Feature("`protect`", "protect(-.*)?"),
          new Feature("adoption", "handover"),
          new Feature("planned work", "pause|shutdown|stop-.*"),
          new Feature("upgrades", ".*upgrades?|downgrade"),
          new Feature("Rehearsals", "engine.rehearsal"),
          new Feature("UPS", "engine.ups"),
          new Feature("alerts", "engine.notify"),
          new Feature("the web page", "web"),
          new Feature("examples and reference systems", "reference-.*|(Examples|Recipes)LabTest"),
          new Feature("the lab", "provider.lab"),
          OTHER);

  /** The features that one of these words names; never empty. */
  static List<Feature> of(String words) {
    List<Feature> found = ALL.stream().filter(feature -> feature.isIn(words)).toList();
    return found.isEmpty() ? List.of(OTHER) : found;
  }

  private boolean isIn(String text) {
    return Pattern.compile(" +")
        .splitAsStream(text)
        .anyMatch(Pattern.compile(words).asMatchPredicate());
  }
}
