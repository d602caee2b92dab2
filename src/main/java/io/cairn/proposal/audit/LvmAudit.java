package io.cairn.proposal.audit;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.state.EffectiveSettings;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of one server's LVM filter and thin pools (lvm.conf(5), lvmthin(7)). */
record LvmAudit(ForeignServer server, ForeignCluster cluster) {
  private static final List<String> FILTERS = List.of("global_filter", "filter");

  /** The usage, in percent, at which dmeventd begins to warn. */
  private static final int NEARLY_FULL = 80;

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (EffectiveSettings settings : server.lvm().settings().found().stream().toList()) {
      FILTERS.forEach(name -> findings.addAll(idlePatterns(settings, name)));
      for (DrbdConf.Resource resource : server.drbd().resources().values()) {
        scanned(resource, settings).ifPresent(findings::add);
      }
      for (Lv pool : volumes().filter(volume -> volume.type().equals("thin-pool")).toList()) {
        pool(pool, settings).ifPresent(findings::add);
      }
    }
    return findings;
  }

  private BlockDevices blocks() {
    return server.facts().blocks();
  }

  private static Stream<String> allPaths(ForeignServer server) {
    BlockDevices blocks = server.facts().blocks();
    return blocks.devices().stream().flatMap(device -> paths(blocks, device).stream());
  }

  /** LVM also knows each device as /dev/block/MAJOR:MINOR, whose numbers are not surveyed. */
  private static List<String> paths(BlockDevices blocks, BlockDevices.Device device) {
    return Stream.concat(blocks.paths(device).stream(), Stream.of("/dev/block/0:0")).toList();
  }

  private Stream<Lv> volumes() {
    return server.lvm().volumes().found().stream().flatMap(List::stream);
  }

  // Distributions reject devices that a server may never have, such as /dev/cdrom or /dev/zd.*.
  private List<Finding> idlePatterns(EffectiveSettings settings, String name) {
    return settings.filter(name).stream()
        .flatMap(filter -> filter.patterns().stream())
        .filter(
            pattern ->
                !pattern.text().matches(".*(cdrom|/sr|/zd|/rbd|/nbd|loop|drbd|/dev/block).*"))
        // only the primary has the volumes on DRBD
        .filter(
            pattern ->
                cluster.servers().stream().flatMap(LvmAudit::allPaths).noneMatch(pattern::matches))
        .map(
            pattern ->
                Finding.warning(Code.ADOPT_FILTER_MATCHES_NOTHING)
                    .at(Location.on(server.name(), "lvm.conf, " + name))
                    .saw(pattern.text(), "a pattern that matches a device")
                    .because(
                        "The device that it was written for has another name now, and is no longer filtered.",
                        "Correct the pattern, with a path in /dev/disk/by-id, or remove it."))
        .toList();
  }

  /** User's Guide 8.4, "Configuring a DRBD resource as a Physical Volume". */
  private Optional<Finding> scanned(DrbdConf.Resource resource, EffectiveSettings settings) {
    boolean holdsPv =
        cluster
            .physicalVolumes()
            .anyMatch(pv -> pv.group().isPresent() && resource.provides(pv.path()));
    return Optional.ofNullable(resource.replicas().get(server.name().text()))
        .flatMap(replica -> blocks().behind(replica.disk()))
        .filter(disk -> holdsPv || isPv(disk))
        .filter(disk -> !disk.type().equals("lvm") || settings.number("scan_lvs").orElse(1) != 0)
        .filter(
            _ -> settings.number("use_devicesfile").orElse(0) == 0 || !server.hasLvmDevicesFile())
        .filter(
            disk ->
                FILTERS.stream()
                    .flatMap(name -> settings.filter(name).stream())
                    .allMatch(filter -> filter.accepts(paths(blocks(), disk))))
        .map(
            disk ->
                Finding.warning(Code.ADOPT_BACKING_DISK_SCANNED)
                    .at(Location.on(server.name(), disk.path()))
                    .saw(
                        "accepted by the filters, below the physical volume on " + resource.name(),
                        "rejected")
                    .because(
                        "At boot, LVM can activate the volume group directly on the backing disk. Those writes are not replicated.",
                        "Reject every path of the disk in global_filter of lvm.conf, then:\n  update-initramfs -u"));
  }

  private boolean isPv(BlockDevices.Device disk) {
    return server.lvm().physicalVolumes().found().stream()
        .flatMap(List::stream)
        .anyMatch(pv -> pv.group().isPresent() && blocks().paths(disk).contains(pv.path()));
  }

  private Optional<Finding> pool(Lv pool, EffectiveSettings settings) {
    Size virtual =
        new Size(
            volumes()
                .filter(
                    thin ->
                        thin.group().equals(pool.group())
                            && thin.pool().equals(Optional.of(pool.name())))
                .mapToLong(thin -> thin.size().bytes())
                .sum());
    boolean isOvercommitted = virtual.compareTo(pool.size()) > 0;
    boolean isExtended = isAutoextended(pool, settings);
    double used = Math.max(pool.fill().data().orElse(0.0), pool.fill().metadata().orElse(0.0));
    boolean isMetadataFull = pool.fill().metadata().orElse(0.0) >= NEARLY_FULL;
    return isExtended || !(isOvercommitted || isMetadataFull)
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_POOL_CAN_FILL)
                .at(Location.on(server.name(), pool.group() + "/" + pool.name()))
                .saw(
                    "%s of thin volumes in %s, %d %% used, no automatic extension"
                        .formatted(virtual, pool.size(), Math.round(used)),
                    "automatic extension, with free space in the volume group")
                .because(
                    "A full pool blocks or fails the writes of all its volumes, on every replica at the same time.",
                    "Set thin_pool_autoextend_threshold to 70 in lvm.conf, and keep free space in the volume group."));
  }

  // a profile may set the threshold for one pool; its content is not surveyed
  private boolean isAutoextended(Lv pool, EffectiveSettings settings) {
    boolean hasThreshold =
        pool.profile().isPresent()
            || settings.number("thin_pool_autoextend_threshold").orElse(100) < 100;
    boolean hasSpace =
        server.lvm().groups().found().stream()
            .flatMap(List::stream)
            .anyMatch(group -> group.name().equals(pool.group()) && group.free().count() > 0);
    return hasThreshold && hasSpace && pool.monitoring() != Lv.Monitoring.NOT_WATCHED;
  }
}
