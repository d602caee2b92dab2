package io.cairn.engine.drbd.command;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Timer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.node.Network;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.storage.NearPair;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The systemd units of a resource (systemd.unit(5), systemd.service(5)). */
public final class DrbdUnits {
  private DrbdUnits() {}

  /** All unit files of the resource on that node. */
  public static List<ManagedFile> files(Drbd resource, NodeName node, Cluster cluster) {
    Optional<LayerName> lower = lower(resource, node, cluster);
    return List.of(
        lower
            .map(below -> upOverPair(resource, below, node, cluster))
            .orElseGet(() -> up(resource, node, cluster)),
        boot(
            new GroupBoot(resource, cluster.groupOf(resource)),
            cluster.failover() == Failover.AUTOMATIC
                ? "ConditionPathExists=!" + FencePeer.DECIDES + "\n"
                : "",
            lower.isPresent() ? "" : INSTALL),
        primary(resource, node, cluster),
        target(resource, cluster));
  }

  /**
   * Whether the resource is stacked on that node. It then comes up when the lower resource is
   * promoted, not at boot.
   */
  public static boolean isOverPair(Drbd resource, NodeName node, Cluster cluster) {
    return lower(resource, node, cluster).isPresent();
  }

  private static Optional<LayerName> lower(Drbd resource, NodeName node, Cluster cluster) {
    return resource
        .pair()
        .map(NearPair::lower)
        .filter(lower -> cluster.nodesOf(cluster.layer(lower)).contains(node));
  }

  private static final String INSTALL =
      """

      [Install]
      WantedBy=multi-user.target
      """;

  // Dependencies may start late or fail once, as a network service does on a loaded node. A backing
  // disk may take any time (see NodeScript). RestartSteps= would lengthen the pause, but systemd
  // 252 lacks it (systemd.service(5)).
  private static final String AGAIN =
      """
      Restart=on-failure
      RestartSec=30
      TimeoutStartSec=infinity
      TimeoutStopSec=5min
      """;

  // ordered after the network services, not only their target, so that they stop later at shutdown
  private static ManagedFile up(Drbd resource, NodeName node, Cluster cluster) {
    return unit(
        DrbdPaths.upUnit(resource.name()),
        """
        [Unit]
        Description=DRBD resource %1$s (Cairn)
        Wants=network-online.target
        After=network-online.target network.target networking.service systemd-networkd.service
        After=NetworkManager.service systemd-modules-load.service time-sync.target
        %3$sStartLimitIntervalSec=0

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=/bin/sh %2$s up %1$s
        ExecReload=/bin/sh %2$s up %1$s
        ExecStop=/bin/sh %2$s down %1$s
        """
                .formatted(
                    resource.name(),
                    DrbdPaths.upScript(resource),
                    Units.afterGroups(resource, node, cluster))
            + AGAIN
            + INSTALL);
  }

  // The floating IP exists exactly while the DR node may reach the resource here. The DR node
  // learns the new MAC address from the ARP request for its own (RFC 826, "Packet Reception").
  private static ManagedFile upOverPair(
      Drbd resource, LayerName lower, NodeName node, Cluster cluster) {
    ReplicationLink link = new ReplicationLink(cluster, resource);
    Network network = link.network().orElseThrow();
    NodeName far = DeclaredResources.drNode(resource, lower, cluster);
    InterfaceName device = network.carrierOn(node);
    return unit(
        DrbdPaths.upUnit(resource.name()),
        Script.of(
                    """
                    [Unit]
                    Description=DRBD resource @resource@, over @lower@ (Cairn)
                    Requires=@lowerPrimaryUnit@
                    After=@lowerPrimaryUnit@
                    PartOf=@lowerTarget@
                    StartLimitIntervalSec=0

                    [Service]
                    Type=oneshot
                    RemainAfterExit=yes
                    ExecStartPre=/sbin/ip address replace @floatingIp@
                    @announce@ExecStartPre=-/sbin/ip neighbour flush to @drAddress@ dev @interface@
                    ExecStartPre=-/bin/ping -q -c 1 -W 2 -I @sourceAddress@ @drAddress@
                    ExecStart=/bin/sh @script@ up @resource@
                    ExecReload=/bin/sh @script@ up @resource@
                    ExecStop=/bin/sh @script@ down @resource@
                    ExecStopPost=-/sbin/ip address delete @floatingIp@
                    """)
                .withShell("resource", resource.name())
                .withShell("script", DrbdPaths.SCRIPT)
                .withShell("lower", lower)
                .withShell("lowerPrimaryUnit", DrbdPaths.primaryUnit(lower))
                .withShell("lowerTarget", DrbdPaths.target(lower))
                .withShell("floatingIp", ReplicationLink.stackedAddress(resource, node, cluster))
                .withShell("drAddress", link.address(far).orElseThrow())
                .withShell("interface", device)
                .withShell("announce", link.isRouted() ? announce(resource, device) : "")
                .withShell("sourceAddress", resource.pair().orElseThrow().address())
                .text()
            + AGAIN);
  }

  /** A router learns the new MAC address from a gratuitous ARP request (RFC 5227, section 3). */
  private static String announce(Drbd resource, InterfaceName device) {
    return "ExecStartPre=-/usr/bin/env arping -U -q -c 2 -I %s %s\n"
        .formatted(device, resource.pair().orElseThrow().address());
  }

  // Waits indefinitely, so the boot does not wait for it. It also waits for the resource to come
  // up; with Requires= it would end at the resource's first failure.
  private static ManagedFile boot(GroupBoot boot, String unless, String install) {
    LayerName name = boot.resource().name();
    return unit(
        DrbdPaths.bootUnit(name),
        Script.of(
                    """
                    [Unit]
                    Description=Start of what lies over DRBD resource @resource@, where it was before (Cairn)
                    Wants=@upUnit@
                    After=@upUnit@
                    PartOf=@upUnit@
                    ConditionPathExists=@marker@
                    @conditions@
                    [Service]
                    Type=exec
                    ExecStart=@command@
                    """)
                .withShell("resource", name)
                .withShell("command", boot.command())
                .withShell("upUnit", DrbdPaths.upUnit(name))
                .withShell("marker", Units.holderMark(name))
                .withShell("conditions", boot.conditions() + unless)
                .text()
            + install);
  }

  /**
   * Stops the layers that yield to the resource before its promotion, and lets them return
   * afterwards. The wait outlasts the default limit of a guest, whose memory is needed, and leaves
   * the resource agent most of its ten minutes.
   */
  private static String yielding(Drbd resource, NodeName node, Cluster cluster) {
    List<Layer> yielding = cluster.yieldingTo(resource, node);
    if (yielding.isEmpty()) {
      return "";
    }
    StringBuilder text =
        new StringBuilder(
            "TimeoutStartSec=5min\nExecStartPre=-/usr/bin/timeout 240 /bin/systemctl stop -- %s\n"
                .formatted(
                    yielding.stream()
                        .flatMap(layer -> Units.active(layer, cluster).stream())
                        .map(DrbdUnits::quoted)
                        .collect(Collectors.joining(" "))));
    // not after a failed start, because a retry is about to follow
    for (Layer layer : yielding.reversed()) {
      text.append(
          """
          ExecStopPost=-/bin/sh -c '[ "$$SERVICE_RESULT" = success ] && systemctl --quiet is-active -- "%s" \
          && exec systemctl start --no-block -- "%s"'
          """
              .formatted(
                  quoted(Units.below(layer, cluster).orElseThrow()),
                  quoted(Units.active(layer, cluster).orElseThrow())));
    }
    return text.toString();
  }

  /** Quotes a unit name as one word of a command line (systemd.service(5)). */
  private static String quoted(String unit) {
    return unit.replace("\\", "\\\\").replace("%", "%%");
  }

  private static ManagedFile primary(Drbd resource, NodeName node, Cluster cluster) {
    LayerName name = resource.name();
    return unit(
        DrbdPaths.primaryUnit(name),
        Script.of(
                """
                [Unit]
                Description=Primary role of DRBD resource @resource@ (Cairn)
                Requires=@upUnit@
                After=@upUnit@
                PartOf=@target@

                [Service]
                Type=oneshot
                RemainAfterExit=yes
                ExecStart=/bin/sh @script@ primary @resource@
                ExecStop=/bin/sh @script@ secondary @resource@
                TimeoutSec=2min
                @yielding@""")
            .withShell("resource", name)
            .withShell("script", DrbdPaths.SCRIPT)
            .withShell("upUnit", DrbdPaths.upUnit(name))
            .withShell("target", DrbdPaths.target(name))
            .withShell("yielding", yielding(resource, node, cluster))
            .text());
  }

  /**
   * The layers that the resource's target starts. In a group, the last member's target starts the
   * upper layers of all members, so nothing is mounted before all are primary.
   */
  private static Stream<Layer> startedBy(Drbd resource, Cluster cluster) {
    boolean isLast = cluster.groupOf(resource).last().equals(resource);
    return cluster.movingWith(resource).stream()
        // the resource agent monitors every unit of the target
        .filter(layer -> !(layer instanceof Timer))
        .filter(layer -> layer instanceof Drbd ? layer.equals(resource) : isLast);
  }

  /** The target unit, which starts the resource as primary with its upper layers. */
  public static ManagedFile target(Drbd resource, Cluster cluster) {
    String wanted =
        startedBy(resource, cluster)
            .flatMap(layer -> Units.active(layer, cluster).stream())
            .distinct()
            .map("Wants=%s\n"::formatted)
            .collect(Collectors.joining());
    // the stacked resource comes up here, and is promoted where it was primary before
    String over =
        cluster.above(resource).stream()
            .filter(Drbd.class::isInstance)
            .flatMap(
                layer ->
                    Stream.of(DrbdPaths.upUnit(layer.name()), DrbdPaths.bootUnit(layer.name())))
            .map("Wants=%s\n"::formatted)
            .collect(Collectors.joining());
    return unit(
        DrbdPaths.target(resource.name()),
        """
        [Unit]
        Description=DRBD resource %s and everything over it (Cairn)
        %s%s"""
            .formatted(resource.name(), wanted, over));
  }

  /** The unit file as that node needs it: a target goes on starting the node's omitted layers. */
  public static ManagedFile withOmitted(ManagedFile unit, NodeName node, Context context) {
    OmittedLayers omitted = OmittedLayers.on(node, context);
    return context
        .facts(node)
        .filter(_ -> unit.path().endsWith(".target"))
        .map(
            facts ->
                KeptEntries.of(unit.path(), facts)
                    .in(unit, line -> line.words().stream().anyMatch(omitted::hasUnit)))
        .orElse(unit);
  }

  private static ManagedFile unit(String name, String text) {
    return ManagedFile.whole(Units.path(name), text);
  }
}
