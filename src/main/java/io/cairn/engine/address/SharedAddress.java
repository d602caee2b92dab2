package io.cairn.engine.address;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.Service;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Network;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A floating IP for a layer that is active on several nodes at once: one of the healthy nodes holds
 * it. Nothing is lost if two hold it for a moment, so it needs no fencing: keepalived(8) decides.
 */
record SharedAddress(Vip layer, Context context) {
  private static final String HOME = "/usr/local/lib/cairn/address-";

  /** All shared floating IPs, in the order of the file. */
  private static List<Vip> all(Cluster cluster) {
    return cluster.layers().values().stream()
        .filter(each -> each instanceof Vip && cluster.isShared(each))
        .map(Vip.class::cast)
        .toList();
  }

  private Cluster cluster() {
    return context.cluster();
  }

  private List<NodeName> nodes() {
    return cluster().nodesOf(layer);
  }

  private String unit() {
    return AddressUnit.name(layer, cluster());
  }

  /** The files that the survey reads for the address, besides its unit. */
  static List<String> files(Vip layer) {
    return List.of(configuration(layer), answers(layer));
  }

  private static String configuration(Vip layer) {
    return HOME + layer.name() + ".conf";
  }

  private static String answers(Vip layer) {
    return HOME + layer.name() + ".sh";
  }

  /**
   * The virtual router ID, from 1 to 255 (RFC 9568, 5.2.3): the last byte of the address, or the
   * next unused number.
   */
  int number() {
    List<Integer> taken = new ArrayList<>();
    for (Vip each : all(cluster())) {
      byte[] bytes = each.address().address().value().getAddress();
      int number = Math.max(1, bytes[bytes.length - 1] & 0xff);
      while (taken.contains(number)) {
        number = number % 255 + 1;
      }
      if (each.equals(layer)) {
        return number;
      }
      taken.add(number);
    }
    throw new IllegalStateException("This is a bug in Cairn: no shared address: " + layer.name());
  }

  /** The first address prefers the first node, the second the second, which spreads the load. */
  private int priority(NodeName node) {
    int size = nodes().size();
    int first = all(cluster()).indexOf(layer) % size;
    return 200 - Math.floorMod(nodes().indexOf(node) - first, size);
  }

  private List<ManagedFile> files(NodeName node) {
    return List.of(
        ManagedFile.whole(answers(layer), check()).checkedBy("sh", "-n", ManagedFile.CANDIDATE),
        ManagedFile.whole(configuration(layer), configuration(node)),
        ManagedFile.whole(
            Units.path(unit()),
            """
            [Unit]
            Description=Address %1$s, on one of several nodes (Cairn)
            Wants=network-online.target
            After=network-online.target

            [Service]
            ExecStart=/usr/sbin/keepalived --dont-fork --log-console --no-syslog --vrrp --use-file=%2$s \\
              --pid=/run/%3$s.pid --vrrp_pid=/run/%3$s-vrrp.pid
            Restart=always
            RestartSec=2

            [Install]
            WantedBy=multi-user.target
            """
                .formatted(
                    layer.address().address(),
                    configuration(layer),
                    unit().replace(".service", ""))));
  }

  /** A check that all its backing layers work on this node. */
  private String check() {
    return cluster().downFrom(layer).stream()
            .flatMap(
                below ->
                    switch (below) {
                      case Service service ->
                          Optional.of(
                              "systemctl --quiet is-active -- "
                                  + Shell.quote(service.unit())
                                  + ReadinessProbe.test(service, cluster())
                                      .map(test -> " && " + test)
                                      .orElse(""))
                              .stream();
                      case GlusterMount mount -> mounted(mount.mount()).stream();
                      case FileSystem mount when cluster().isShared(mount) ->
                          mounted(mount.mount()).stream();
                      case ExistingLayer _,
                          Partition _,
                          Raid _,
                          Luks _,
                          LvmLayer _,
                          Drbd _,
                          FileSystem _,
                          TopLayer _ ->
                          Optional.<String>empty().stream();
                    })
            .collect(Collectors.joining(" &&\n  "))
        + "\n";
  }

  private static Optional<String> mounted(String path) {
    return Optional.of("mountpoint --quiet -- " + Shell.quote(path));
  }

  // keepalived.conf(5). If the check fails everywhere, one node still holds the address, since the
  // check may be wrong. Peers use unicast, because many networks carry no multicast. The address
  // fails back to a recovered service only after "rise" good checks. Not preempt_delay: it also
  // delays the takeover from a node whose check fails (keepalived 2.2.7, vrrp_state_backup).
  // Version 2.3.3 rejects the link /bin/sh as an insecure script, and runs without the check.
  private String configuration(NodeName node) {
    Network network = cluster().network(layer.sites().first().network().orElseThrow());
    return """
        global_defs {
          enable_script_security
          script_user root
        }
        vrrp_script works {
          script "/usr/bin/dash %s"
          interval 2
          timeout 10
          fall 2
          rise 10
          weight -100
        }
        %svrrp_instance %s {
          state BACKUP
          interface %s
          virtual_router_id %d
          priority %d
          advert_int 1
        %s  virtual_ipaddress {
            %s
          }
          track_script {
            works
          }
        %s}
        """
        .formatted(
            answers(layer),
            isMovable()
                ? "track_file moved {\n  file \"%s\"\n  weight 1\n  init_file 0\n}\n"
                    .formatted(AddressMove.bonusFile(layer))
                : "",
            layer.name(),
            network.carrierOn(node),
            number(),
            priority(node),
            peers(node, network),
            AddressUnit.onInterface(layer, node, cluster()),
            isMovable() ? "  track_file {\n    moved\n  }\n" : "");
  }

  private boolean isMovable() {
    return AddressMove.isMovable(layer, cluster());
  }

  private String peers(NodeName node, Network network) {
    List<IpAddress> others =
        nodes().stream()
            .filter(other -> !other.equals(node))
            .flatMap(other -> network.addressOf(cluster().node(other)).stream())
            .toList();
    return network
        .addressOf(cluster().node(node))
        .filter(_ -> others.size() == nodes().size() - 1)
        .map(
            own ->
                "  unicast_src_ip %s\n  unicast_peer {\n%s  }\n"
                    .formatted(
                        own,
                        others.stream()
                            .map(other -> "    " + other + "\n")
                            .collect(Collectors.joining())))
        .orElse("");
  }

  /** The VRRP peers. */
  List<Subnet> talking() {
    return nodes().stream()
        .flatMap(node -> cluster().node(node).addresses().stream())
        .map(Subnet::host)
        .toList();
  }

  List<Step> steps(NodeName node, NodeFacts facts) {
    AddressFacts seen = AddressFacts.of(layer, facts);
    List<ManagedFile> missing = files(node).stream().filter(file -> !file.isIn(facts)).toList();
    if (missing.isEmpty() && seen.enabled() && seen.unitState().equals("active")) {
      return List.of();
    }
    if (seen.enabled()
        && seen.unitState().equals("active")
        && missing.stream().allMatch(file -> file.path().equals(answers(layer)))) {
      // keepalived runs the script afresh each time, and a restart would move the address
      return List.of(
          Step.layer(layer.name(), "check", node)
              .says(
                  "Update the health check of " + layer.address().address(),
                  "it is not as declared")
              .mark(PlanSymbol.CHANGE)
              .runs(missing.stream().map(Command::put).toList())
              .build());
    }
    return List.of(
        start(
            node,
            missing,
            missing.isEmpty()
                ? "keepalived does not run"
                : "its configuration is not as declared"));
  }

  Step start(NodeName node, List<ManagedFile> missing, String why) {
    return Step.layer(layer.name(), "start", node)
        .says("Run keepalived for floating IP " + layer.address().address(), why)
        .guard(hasNoOtherKeepalived())
        .runs(missing.stream().map(Command::put).toList())
        .runs(
            isMovable() ? List.of(Command.exec("mkdir", "--parents", "/var/lib/cairn")) : List.of())
        .runs(
            UnitCommands.enable(unit()),
            UnitCommands.renew(unit()),
            Command.exec("systemctl", "restart", "--", unit()))
        .check(
            Guard.that(
                "keepalived runs",
                """
                sleep 1
                systemctl --quiet is-active -- %1$s || { journalctl --unit=%1$s --no-pager --lines=8 --output=cat; exit 1; }"""
                    .formatted(unit())))
        .needs(NodeCondition.PACKAGES.on(node), NodeCondition.NETWORK.on(node))
        .needs(
            cluster().lowerLayers(layer).stream()
                .map(lower -> Condition.active(lower.name(), node))
                .toList())
        // one node at a time, so that some node always holds the address
        .needs(
            nodes().stream()
                .takeWhile(other -> !other.equals(node))
                .map(other -> Condition.active(layer.name(), other))
                .toList())
        .provides(Condition.active(layer.name(), node), Condition.ready(layer.name(), node))
        .build();
  }

  /**
   * Two instances would each add and remove the address. The package's unit reads /etc/keepalived
   * (keepalived(8)).
   */
  private Guard hasNoOtherKeepalived() {
    String address = layer.address().address().shortText();
    return Guard.that(
        "keepalived.service does not manage " + address,
        "! grep -R -s -i -E --include='*.conf' '^([^#!]*[{])?[[:space:]]*%s([/[:space:]]|$)' /etc/keepalived || ! systemctl --quiet is-active keepalived.service"
            .formatted(address.replace(".", "[.]")));
  }

  /** The nodes that currently hold the address. */
  List<NodeName> holders() {
    return nodes().stream()
        .filter(
            node ->
                context
                    .facts(node)
                    .filter(facts -> AddressFacts.of(layer, facts).isThere())
                    .isPresent())
        .toList();
  }

  List<LayerState> states() {
    List<NodeName> holders = holders();
    return nodes().stream().map(node -> state(node, holders)).toList();
  }

  private LayerState state(NodeName node, List<NodeName> holders) {
    String address = layer.address().address().shortText();
    Optional<AddressFacts> seen = context.facts(node).map(facts -> AddressFacts.of(layer, facts));
    if (seen.isEmpty()) {
      return state(node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer");
    }
    if (seen.get().isThere()) {
      return holders.size() == 1
          ? state(node, Health.OK, Activity.inUse("here"), address)
          : state(
              node,
              Health.FAILED,
              Activity.inUse("here too"),
              "the nodes do not receive each other's VRRP packets");
    }
    if (!seen.get().unitState().equals("active")) {
      return state(node, Health.ABSENT, Activity.ABSENT, "keepalived does not run");
    }
    return holders.isEmpty()
        ? state(
            node, Health.FAILED, Activity.idle("on no node"), "no node has taken the address yet")
        : state(node, Health.OK, Activity.STANDBY, address);
  }

  private LayerState state(NodeName node, Health health, Activity activity, String detail) {
    return new LayerState(
        layer.name(), node, health, activity, detail, Optional.empty(), List.of());
  }
}
