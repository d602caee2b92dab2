package io.cairn.cluster.grammar;

import io.cairn.graph.node.Bond;
import java.util.stream.Stream;

/**
 * The single definition of the cluster file, from which the parser, the JSON Schema and the
 * reference pages are derived.
 *
 * <p>The layer types are in {@link LayerGrammar}.
 */
public final class Grammar {
  public static final Form VOLUME =
      Form.of(
          Key.required(
              "size",
              new Shape.Text(TextRule.SIZE),
              "The size of the volume, rounded up to whole GiB.",
              "100G"),
          Key.optional(
              "type",
              new Shape.Text(TextRule.CLOUD_NAME),
              "the cloud's default type",
              "The volume type, as `openstack volume type list` shows it.",
              "SSD"));

  private static final Shape SIZE_OR_VOLUME =
      new Shape.TextOrFields(new Shape.Text(TextRule.SIZE), VOLUME);

  public static final Form NODE =
      Form.of(
              Key.required(
                  "ssh",
                  new Shape.Text(TextRule.SSH),
                  "The SSH target. A user other than root needs sudo. Your ssh_config supplies the rest: user, port, keys, jump hosts.",
                  "root@10.1.0.5"),
              Key.optional(
                  "address",
                  new Shape.Text(TextRule.ADDRESS),
                  "the SSH address, if it is private and either no network is declared or it is in the only one; otherwise a"
                      + " DRBD resource on the node needs a `network` that contains the SSH address",
                  "The node's IP address in the replication network, used by DRBD.",
                  "10.0.254.1"),
              FailoverGrammar.FENCE,
              Key.optional(
                  "host",
                  new Shape.Text(TextRule.COMPUTER),
                  "a host of its own",
                  "If the node is a VM: the host that it runs on. Two replicas of the same data on one host are refused.",
                  "blade1"),
              Key.optional(
                  "disks",
                  new Shape.Named(TextRule.LAB_DISK, SIZE_OR_VOLUME),
                  "none",
                  "With a `provider`: the instance's data disks, each a size or the keys of a cloud volume. Layers refer to them as /dev/disk/by-id/virtio-NAME.",
                  "{ www: 50G }"),
              Key.optional(
                  "flavor",
                  new Shape.Text(TextRule.CLOUD_FLAVOR),
                  "the provider's flavor",
                  "With a `provider`: the flavor of the instance.",
                  "m1.small"))
          .instead("ssh", "disks", "flavor");

  public static final Form OPENSTACK =
      Form.of(
          Key.required(
              "cloud",
              new Shape.Text(TextRule.CLOUD_NAME),
              "The name of the cloud in your clouds.yaml.",
              "shop"),
          Key.required(
              "image",
              new Shape.Text(TextRule.CLOUD_NAME),
              "The image that the instances boot from: Debian 12 or 13.",
              "debian-13"),
          Key.required(
              "flavor",
              new Shape.Text(TextRule.CLOUD_FLAVOR),
              "The flavor of the instances.",
              "m1.medium"),
          Key.optional(
              "root-disk",
              SIZE_OR_VOLUME,
              "the flavor's root disk; for a flavor without one, a volume of 20G, or more if the image needs it",
              "The volume that each new instance boots from: a size, or the keys of a cloud volume.",
              "40G"),
          Key.optional(
              "external",
              new Shape.Text(TextRule.CLOUD_NAME),
              "none; you route the subnet, and Cairn connects to the private addresses",
              "The external network from which each instance gets a public IP.",
              "public"),
          Key.optional(
              "subnet",
              new Shape.Text(TextRule.SUBNET),
              "the first of `networks` that all instances have, else "
                  + DefaultsResolver.CLOUD_SUBNET,
              "The subnet of the primary network, in which the instances boot and have their default route.",
              "10.1.0.0/24"),
          Key.optional(
              "dns",
              new Shape.ListOf(TextRule.ADDRESS),
              "the cloud's own",
              "The name servers of the primary subnet, for a cloud that provides none.",
              "[192.0.2.53]"),
          Key.optional(
              "key",
              new Shape.Text(TextRule.OWN_FILE),
              "the first of id_ed25519.pub, id_ecdsa.pub and id_rsa.pub in ~/.ssh",
              "The SSH public key to authorize on the instances.",
              "~/.ssh/cloud.pub"),
          Key.optional(
              "fence",
              new Shape.Text(TextRule.CLOUD_USER),
              "none; required for `failover: automatic`",
              "The cloud user that the instances fence each other with. `cairn apply` prompts for the password.",
              "cairn"),
          Key.optional(
              "user",
              new Shape.Text(TextRule.CLOUD_USER),
              DefaultsResolver.CLOUD_USER,
              "The image's default login user.",
              "debian"),
          Key.optional(
              "verify-host-keys",
              new Shape.Flag(),
              "false",
              "With `true` a new instance is refused if its console log does not show its SSH host keys; otherwise its first key is then trusted.",
              "true"));

  static final Form PROVIDER =
      Form.of(
          Key.required(
              "openstack",
              new Shape.Fields(OPENSTACK),
              "An OpenStack cloud.",
              "{ cloud: shop, image: debian-13, flavor: m1.medium, external: public }"));

  public static final Form BOND =
      Form.of(
          Key.required(
              "members",
              new Shape.ByNode(new Shape.ListOf(TextRule.INTERFACE)),
              "The NICs of the bond. Names that differ are given by node, as in `{ db1: [eno1, eno2], db2: [eth0, eth1] }`;"
                  + " on a node that is left out, Cairn creates no bond.",
              "[eno1, eno2]"),
          Key.optional(
              "mode",
              Shape.Choice.of(
                  Stream.of(Bond.Mode.values()).map(Bond.Mode::word).toArray(String[]::new)),
              "active-backup",
              "`active-backup` works with any switch. `802.3ad` needs LACP on the switch ports.",
              "802.3ad"));

  public static final Form NETWORK =
      Form.of(
          Key.required(
              "subnet",
              new Shape.Text(TextRule.SUBNET),
              "The network address and prefix length.",
              "10.0.254.0/30"),
          Key.required(
              "interface",
              new Shape.ByNode(new Shape.Text(TextRule.INTERFACE)),
              "The NIC, bond or existing VLAN interface that connects each node to this network. Names that differ are given by node, as in"
                  + " `{ db1: eno2, db2: enp3s0f1 }`.",
              "eth1"),
          Key.optional(
              "nodes",
              new Shape.ListOf(TextRule.NODE_NAME),
              "the nodes that `interface` names; with a single name, all",
              "The nodes that have this network.",
              "[node1, node2]"),
          Key.optional(
              "bond",
              new Shape.Fields(BOND),
              "none; `interface` must exist",
              "The bond that Cairn creates under the name in `interface`. Other networks can name the same `interface`.",
              "{ members: [eno1, eno2], mode: active-backup }"),
          Key.optional(
              "vlan",
              // IEEE 802.1Q reserves 0 and 4095
              new Shape.Count(1, 4094),
              "none; the frames are untagged",
              "The VLAN ID. Cairn creates the interface `INTERFACE.ID`, and puts the address or bridge there.",
              "20"),
          Key.optional(
              "bridge",
              new Shape.Text(TextRule.INTERFACE),
              "none; containers and VMs cannot be attached",
              "The bridge that Cairn creates on that interface on each of these nodes, for containers and VMs.",
              "br0"),
          Key.optional(
              "gateway",
              new Shape.Text(TextRule.ADDRESS),
              "none",
              "The default gateway for nodes and containers in this network.",
              "10.1.0.1"),
          Key.optional(
              "ping",
              new Shape.Text(TextRule.ADDRESS),
              "the gateway",
              "With `failover: automatic`: an address that each node pings to monitor its connectivity to this network.",
              "10.1.0.2"),
          Key.optional(
              "mtu",
              // from the least that IPv6 allows (RFC 8200, section 5) to the largest usual jumbo
              // frame
              new Shape.Count(1280, 9216),
              "left as it is",
              "The MTU of the NIC, bond, VLAN and bridge, in bytes. Every switch between the nodes must carry it.",
              "9000"),
          TunnelGrammar.KEY);

  public static final Form LAB =
      Form.of(
          Key.optional(
              "system",
              Shape.Choice.of("debian/12", "debian/13"),
              "debian/13",
              "The operating system of the lab VMs.",
              "debian/12"),
          Key.optional(
              "memory", new Shape.Text(TextRule.SIZE), "1G", "The memory of each lab VM.", "768M"),
          Key.optional(
              "disks",
              new Shape.Named(TextRule.LAB_DISK, new Shape.Text(TextRule.SIZE)),
              "2G each",
              "The disk sizes, keyed by the last part of the device path without virtio-. Disk images are sparse, so real sizes work.",
              "{ store1: 1G }"));

  public static final Form FILE =
      Form.of(
              Key.required(
                  "cluster",
                  new Shape.Text(TextRule.CLUSTER_NAME),
                  "The name of the cluster.",
                  "erp"),
              Key.required(
                  "nodes",
                  new Shape.Named(TextRule.NODE_NAME, new Shape.Fields(NODE)),
                  "The servers, keyed by host name (`uname -n`).",
                  "{ node1: { ssh: root@10.1.0.5 } }"),
              Key.optional(
                  "networks",
                  new Shape.Named(TextRule.NETWORK_NAME, new Shape.Fields(NETWORK)),
                  "none",
                  "The networks that the nodes share.",
                  "{ lan: { subnet: 10.1.0.0/24, interface: eth0 } }"),
              Key.optional(
                  "layers",
                  new Shape.Named(TextRule.LAYER_NAME, new Shape.OfType(LayerGrammar.TYPES)),
                  "none",
                  "The storage and service stack. Every layer has a name and a type, and is over another layer or a disk.",
                  "{ r0: { type: drbd, over: /dev/disk/by-id/virtio-store1 } }"),
              Key.optional(
                  "failover",
                  Shape.Choice.of("manual", "automatic"),
                  "manual",
                  "The failover mode: with `manual` an administrator runs `cairn failover`; with `automatic` Pacemaker fails over within seconds.",
                  "manual"),
              FailoverGrammar.WITNESS,
              FailoverGrammar.NODE_TIMEOUT,
              FailoverGrammar.MONITOR_INTERVAL,
              FailoverGrammar.FAILBACK,
              FailoverGrammar.PRIORITY,
              FailoverGrammar.MEMORY,
              Key.optional(
                  "stale",
                  Shape.Choice.of("ask", "refuse"),
                  "ask",
                  "What happens to an apply from a checkout that has not seen the [last revision](teams.md#stale-checkouts). With `refuse`, `--yes` does not let it proceed.",
                  "refuse"),
              Key.optional(
                  "adopt",
                  new Shape.Flag(),
                  "false",
                  "Whether `apply` takes over the running, hand-built cluster that the file describes. `cairn release` needs it too.",
                  "true"),
              Key.optional(
                  "protect",
                  new Shape.Text(TextRule.LAYER_NAME),
                  "none",
                  "The DRBD resource that takes over the mounted file system of its `source` node. Without `source`, its file systems get a copy of the files that its preferred node has at their mount points. `cairn protect` writes it, and `--undo` needs it.",
                  "r0"),
              Key.optional(
                  "backup",
                  new Shape.Fields(BackupGrammar.BACKUP),
                  "none",
                  "The backup repository, schedule and retention.",
                  "{ to: \"sftp:cairn@backup.example.com:/srv/cairn\" }"),
              Key.optional(
                  "notify",
                  new Shape.Fields(NotifyGrammar.NOTIFY),
                  "the nodes send no alerts",
                  "The receivers of alerts about failovers, failures and recoveries.",
                  "{ webhook: secret, mail: ops@example.com }"),
              Key.optional(
                  "ups",
                  new Shape.Fields(UpsGrammar.UPS),
                  "none",
                  "The UPS of the nodes. Its low battery shuts the cluster down.",
                  "{ node: node1 }"),
              Key.optional(
                  "firewall",
                  new Shape.ListOf(TextRule.OPENING),
                  "Cairn does not manage the firewall",
                  "The node firewall. `true` allows only the traffic that the cluster needs. A list opens further ports, to"
                      + " everyone or only `from` a source; `[]` is the same as `true`.",
                  "[443, 9100 from 10.1.9.0/24]"),
              Key.optional(
                  "provider",
                  new Shape.Fields(PROVIDER),
                  "the servers already exist",
                  "The cloud provider that creates the nodes without `ssh`.",
                  "{ openstack: { cloud: shop, image: debian-13, flavor: m1.medium } }"),
              Key.optional(
                  "lab",
                  new Shape.Fields(LAB),
                  "the lab's defaults",
                  "Settings for the lab VMs that `cairn lab up` creates. They have no effect on real nodes.",
                  "{ memory: 768M }"))
          .later("sites", "links", "snapshots");

  private Grammar() {}
}
