package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.SiteAddresses;
import io.cairn.graph.Vip;
import io.cairn.graph.name.LayerName;
import java.util.List;

/** The grammar of the floating IP and service types. */
final class ServiceGrammar {
  static final LayerType ADDRESS =
      new LayerType(
          "address",
          ProvidedKind.ADDRESS,
          List.of(
              ProvidedKind.FILE_SYSTEM,
              ProvidedKind.SHARED,
              ProvidedKind.REPLICA,
              ProvidedKind.SERVICE),
          "A floating IP follows a layer that is active on one node.",
          Form.of(
                  Key.required(
                      "type",
                      Shape.Choice.of("vip", "address"),
                      "The type of the layer; `address` is an older name for `vip`.",
                      "vip"),
                  LayerGrammar.over(
                      "The file system, DRBD resource or service that this floating IP follows.",
                      "data"),
                  Key.required(
                      "network",
                      new Shape.ByNode(new Shape.Text(TextRule.NETWORK_NAME)),
                      "The network of the floating IP. Leave it out for a single address that `route` directs to the node.",
                      "lan"),
                  Key.required(
                      "address",
                      new Shape.ByNode(new Shape.Text(TextRule.ADDRESS)),
                      "The floating IP; the prefix length is optional. Per-node values give it an address for each site.",
                      "10.1.0.30/24"),
                  Key.optional(
                      "external",
                      new Shape.Flag(),
                      "false",
                      "With a `provider`: whether a public IP is associated with the floating IP and follows it.",
                      "true"),
                  Key.optional(
                      "balance",
                      new Shape.ListOf(TextRule.PORT),
                      "the node that holds the floating IP serves all connections",
                      "Over a service that runs on several nodes: the ports whose connections are load-balanced across the healthy nodes.",
                      "[80, 443]"),
                  RouteGrammar.KEY,
                  RouteGrammar.PACKAGES,
                  ServiceFileGrammar.OF_ROUTE)
              .instead("network", RouteGrammar.ROUTE),
          new LayerPage(
              "Floating IP",
              """
              A floating IP (VIP) that follows the active node, so that clients need not know which
              node that is.""",
              List.of(
                  "Checks the network for a duplicate address before adding the IP.",
                  "Announces the new location to the neighbours at once (gratuitous ARP).",
                  "During a move, removes the IP from the old node before adding it to the new one."),
              List.of(
                  "An IP address outside its network, or one that another host uses.",
                  "A local layer that exists on several nodes: each would hold the IP. Over a shared file system, one node holds it."),
              """
              r0:   { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
              data: { type: ext4, over: r0, mount: /srv/data }
              ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
              """),
          ServiceGrammar::address);

  static final LayerType SERVICE =
      new LayerType(
          "service",
          ProvidedKind.SERVICE,
          List.of(
              ProvidedKind.FILE_SYSTEM,
              ProvidedKind.SHARED,
              ProvidedKind.VOLUME,
              ProvidedKind.THIN,
              ProvidedKind.ADDRESS,
              ProvidedKind.SERVICE),
          "A service depends on its data, its floating IP, or another service.",
          Form.of(
                  LayerGrammar.typeKey("service"),
                  LayerGrammar.overSeveral(
                      "The service's dependencies: the file system or volume with its data, its floating IP, other services. A service without storage has `nodes` instead.",
                      "[data, ip]"),
                  ShortFormGrammar.serviceStorage(),
                  ShortFormGrammar.address(),
                  Key.optional(
                      "nodes",
                      new Shape.ListOf(TextRule.NODE_NAME),
                      "the nodes of the layers in `over`",
                      "Instead of `over`, for a service without storage: the nodes that all run it at the same time.",
                      "[web1, web2]"),
                  Key.required(
                      "unit",
                      new Shape.Text(TextRule.UNIT),
                      "The systemd unit.",
                      "postgresql.service"),
                  Key.optional(
                      "packages",
                      new Shape.ListOf(TextRule.PACKAGE),
                      "none; the unit must already exist on each node",
                      "The packages that provide the unit.",
                      "[postgresql]"),
                  ServiceFileGrammar.KEY,
                  Key.optional(
                      "node-specific",
                      new Shape.ListOf(TextRule.NODE_FILE),
                      "none",
                      "The files and directories below /etc that are meant to differ between the nodes, so that `status` does not warn about them.",
                      "[/etc/mysql/conf.d/server-id.cnf]"),
                  Key.optional(
                      "local",
                      new Shape.ListOf(TextRule.LOCAL_DATA),
                      "none",
                      "The paths outside the replicated storage at which each node is meant to have its own data, so that `status` and `move` accept them.",
                      "[/var/lib/scratch]"),
                  ReadyGrammar.ready(
                      "ready as soon as the unit is active",
                      "The check runs on the node; without a host it connects to any local address that listens on the port.",
                      "5432"),
                  ReadyGrammar.timeout(),
                  TimeoutGrammar.start("the unit's own, then 5m"),
                  TimeoutGrammar.stop("the unit's own"),
                  BackupGrammar.trial(),
                  RehearsalGrammar.key("beside the copy"),
                  LayerGrammar.yields())
              .instead("over", "nodes", ShortFormGrammar.STORAGE),
          new LayerPage(
              "Service",
              """
              A systemd service from the distribution's packages, such as a database. It runs on the node
              where its data is mounted, or without storage on all its `nodes`. Its `files` are the same on all nodes.""",
              List.of(
                  "Installs the packages on each node that may run the service, without starting it.",
                  "Mounts the file system before installing packages, so that their initial data is stored on it.",
                  "Disables the unit at boot and ties it to its data instead: started after the mount, stopped before the unmount.",
                  "Writes its `files` before the first start. Validates a change, and reloads or restarts the service.",
                  "Creates the users of well-known packages with the same UID and GID on all nodes.",
                  "Compares the nodes: the UIDs and GIDs that own the service's data, its package versions, and its configuration below /etc."),
              List.of(
                  "A local file system that exists on several nodes.",
                  "A mount point that already contains files, for example from an earlier installation: move them away first,"
                      + " and back once the file system is mounted."),
              """
              r0:   { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
              data: { type: ext4, over: r0, mount: /var/lib/postgresql }
              ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
              db:   { type: service, over: [data, ip], unit: postgresql.service, packages: [postgresql], ready: 5432 }
              """),
          ServiceGrammar::service);

  static final List<LayerType> TYPES = List.of(ADDRESS, SERVICE, ComposeGrammar.COMPOSE);

  private ServiceGrammar() {}

  private static Layer address(LayerName name, Below over, Value.Fields layer) {
    DraftAddress sites = new DraftAddress(layer);
    return new Vip(
        name,
        over,
        new SiteAddresses(sites.first(), sites.byNode()),
        layer.word("external").filter(word -> FieldValues.isTrue(word.text())).isPresent(),
        FieldValues.texts(layer, "balance").stream().map(Integer::valueOf).distinct().toList(),
        RouteGrammar.read(layer));
  }

  private static Layer service(LayerName name, Below over, Value.Fields layer) {
    return new Service(
        name,
        over,
        FieldValues.nodes(layer),
        FieldValues.text(layer, "unit"),
        FieldValues.texts(layer, "packages"),
        ReadyGrammar.read(layer),
        TimeoutGrammar.read(layer),
        FieldValues.layer(layer, LayerGrammar.YIELDS),
        ServiceFileGrammar.read(layer),
        FieldValues.texts(layer, "node-specific"),
        FieldValues.texts(layer, "local"),
        RehearsalGrammar.read(layer));
  }
}
