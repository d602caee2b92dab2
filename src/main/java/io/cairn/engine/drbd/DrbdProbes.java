package io.cairn.engine.drbd;

import io.cairn.contract.FencePeer;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.command.DrbdUnits;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.plan.BackingDiskRename;
import io.cairn.engine.drbd.plan.NodeSetup;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.KernelLog;
import io.cairn.engine.drbd.state.LargeDisk;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Partition;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The DRBD probes of a node. */
final class DrbdProbes {

  /** A disk above this size is not read in full in a survey. */
  static final long READ_LIMIT = LargeDisk.LIMIT.bytes();

  /** The services that may bring up the addresses that DRBD needs. */
  private static final List<String> NETWORK =
      List.of("networking.service", "systemd-networkd.service", "NetworkManager.service");

  // modinfo reports the version before the module is loaded; a missing tool exits 127
  private static final String NODE_SCRIPT =
      Script.resource(DrbdProbes.class, "node-probe.sh")
          .withShell("networkUnits", String.join(" ", NETWORK))
          .withShell("pacemakerMarker", FencePeer.DECIDES)
          .text()
          .stripTrailing();

  // awk terminates the last line, so a file truncated by a power loss cannot swallow the next one.
  // The secret is replaced by its placeholder in plans; only the file's checksum leaves the node.
  private static final String FILES_SCRIPT =
      Script.resource(DrbdProbes.class, "config-probe.sh")
          .withShell(
              "secretPlaceholder",
              ManagedFile.secretIn(DrbdPaths.SECRETS + "/").replaceAll("@$", ""))
          .text()
          .stripTrailing();

  // Runs only when a peer is missing, because reading the journal is slow. Generation identifiers
  // reveal diverged replicas before the nodes connect and drop the connection. No --lines: with
  // --grep it reverses the order.
  private static final String LOG_SCRIPT =
      """
      grep -q -e cs:StandAlone -e cs:WFConnection /proc/drbd 2>/dev/null || exit 0
      journalctl --dmesg --no-pager --quiet --output=short-iso \\
        --grep='drbd.*(Split-Brain|%s)' | tail -n 40"""
          .formatted(KernelLog.LOSS);

  // follows the variables that script() sets, and $blocked: the reason not to read the disk
  private static final String RESOURCE_SCRIPT =
      Script.resource(DrbdProbes.class, "resource-probe.sh").text().stripTrailing();

  private static final String DISKS_SCRIPT =
      Script.resource(DrbdProbes.class, "disks-probe.sh")
          .withShell("secrets", DrbdPaths.SECRETS)
          .text();

  private DrbdProbes() {}

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<Drbd> resources = DeclaredResources.on(cluster, node);
    if (resources.isEmpty()) {
      return List.of();
    }
    List<Probe> probes = new ArrayList<>();
    probes.add(DrbdFacts.PROC);
    List<String> units = new ArrayList<>(NETWORK);
    units.add("drbd.service");
    probes.add(new Probe(DrbdFacts.NODE_PROBE, NODE_SCRIPT, units));
    probes.add(new Probe(DrbdFacts.FILES_PROBE, FILES_SCRIPT));
    probes.add(new Probe(DrbdFacts.LOG_PROBE, LOG_SCRIPT));
    probes.add(Probe.file(DrbdPaths.MODULES));
    probes.add(Probe.file(DrbdPaths.SCRIPT));
    if (ExternalMetadata.isOn(node, cluster)) {
      probes.add(Probe.file(DrbdPaths.METADATA_SCRIPT));
    }
    if (NodeSetup.takesSnapshots(node, cluster)) {
      probes.add(Probe.file(DrbdPaths.RESYNC_SCRIPT));
    }
    for (Drbd resource : resources) {
      String script = script(cluster, resource, node);
      probes.add(
          new Probe(
                  DrbdFacts.resourceProbe(resource.name()),
                  new ReplicaLag(resource).probe() + "blocked=\n" + script,
                  units(resource.name()))
              .sharing(List.of(disks(cluster, resource, node)))
              .withFallback("blocked='reading it blocks'\n" + script));
      DrbdUnits.files(resource, node, cluster).forEach(file -> probes.add(file.probe()));
      BackingDiskRename.probe(resource, node, cluster).ifPresent(probes::add);
    }
    return List.copyOf(probes);
  }

  /** A stacked resource asks for itself: only the node knows its disk. */
  private static SharedQuery disks(Cluster cluster, Drbd resource, NodeName node) {
    return new SharedQuery(
        "disks",
        DISKS_SCRIPT,
        resource.pair().isPresent()
            ? List.of()
            : List.of(resource.name() + ":" + Probe.pathBelow(resource, node, cluster)),
        true);
  }

  private static String script(Cluster cluster, Drbd resource, NodeName node) {
    LayerName name = resource.name();
    return Script.of(
                "name=@name@; disk=@disk@; base=@baseDisk@; limit=@readLimit@\nmark=@marker@; secret=@secret@; roles=@roles@; growing=@growing@; changed=@changed@; restoring=@restoring@; protection=@protection@; units='@units@'\n")
            .withShell("name", name)
            .withShell("disk", disk(cluster, resource, node))
            .with("baseDisk", baseDisk(cluster, resource, node).orElse(""))
            .withShell("readLimit", READ_LIMIT)
            .withShell("marker", Units.holderMark(name))
            .withShell("secret", DrbdPaths.secret(name))
            .withShell("roles", DrbdPaths.roles(name))
            .withShell("growing", DrbdPaths.growing(name))
            .withShell("changed", DrbdPaths.changed(name))
            .withShell("restoring", DrbdPaths.restoring(name))
            .withShell("protection", DrbdPaths.protection(name))
            .withShell("units", String.join(" ", units(name)))
            .text()
        + ExternalMetadata.of(resource, node, cluster).map(DrbdProbes::external).orElse("meta=\n")
        + RESOURCE_SCRIPT;
  }

  private static String external(ExternalMetadata metadata) {
    return "meta=%s; pairing=%s\n%s\n"
        .formatted(
            Shell.quote(metadata.device().text()),
            DrbdPaths.pairing(metadata.resource()),
            ExternalMetadata.FUNCTIONS);
  }

  private static List<String> units(LayerName name) {
    return List.of(DrbdPaths.upUnit(name), DrbdPaths.bootUnit(name), DrbdPaths.primaryUnit(name));
  }

  /** The path of the backing disk as a shell word; a lower resource's file determines its minor. */
  private static String disk(Cluster cluster, Drbd resource, NodeName node) {
    return resource
        .pair()
        .filter(_ -> DrbdUnits.isOverPair(resource, node, cluster))
        .map(pair -> "$(drbdadm sh-dev " + pair.lower() + " 2>/dev/null || true)")
        .orElseGet(() -> Probe.wordBelow(resource, node, cluster));
  }

  /** The physical disk, which shows the future content of a partition that does not exist yet. */
  static Optional<String> baseDisk(Cluster cluster, Layer layer, NodeName node) {
    return switch (cluster.below(layer, node)) {
      case Below.OnDisk(var path) -> Optional.of(path.text());
      case Below.OnLayer(var lower) when cluster.layer(lower) instanceof Partition partition ->
          baseDisk(cluster, partition, node);
      // no disk shows the future content of an array, volume or resource
      case Below.OnLayer _ -> Optional.empty();
    };
  }
}
