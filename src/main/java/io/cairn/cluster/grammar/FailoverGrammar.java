package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Fence;
import io.cairn.graph.node.Fencing;
import io.cairn.graph.policy.FailoverPolicy;
import io.cairn.graph.policy.MemoryPolicy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The keys of automatic failover: fence devices, the witness, timing. */
public final class FailoverGrammar {
  static final String WATCHDOG = "watchdog";

  /** The keys that each name a kind of fence device. */
  public static final List<String> DEVICE_KINDS = List.of("redfish", "ipmi", "libvirt", "proxmox");

  public static final Form DEVICE =
      Form.of(
              Key.optional(
                  "redfish",
                  new Shape.Text(TextRule.REDFISH),
                  "none",
                  "The URL of the server's system resource on its Redfish BMC.",
                  "https://10.1.9.5/redfish/v1/Systems/1"),
              Key.optional(
                  "ipmi",
                  new Shape.Text(TextRule.IPMI),
                  "none",
                  "The address of the server's IPMI BMC, with `:PORT` unless the port is 623. Fencing fails while a host name"
                      + " cannot be resolved, so add the name to `/etc/hosts` on the nodes.",
                  "10.1.9.5"),
              Key.optional(
                  "privlvl",
                  Shape.Choice.of("operator", "administrator"),
                  "administrator",
                  "With `ipmi`: the privilege level of the account. A BMC refuses a login at a higher level than the account has.",
                  "operator"),
              // suite 0 has no authentication (IPMI 2.0, "Cipher Suite IDs")
              Key.optional(
                  "cipher",
                  new Shape.Count(1, 17),
                  "chosen by ipmitool",
                  "With `ipmi`: the ID of the cipher suite, for a BMC that accepts only a certain one. Usually 3 or 17.",
                  "17"),
              Key.optional(
                  "libvirt",
                  new Shape.Text(TextRule.LIBVIRT),
                  "none",
                  "For a VM: its hypervisor, where the other nodes log in with a password.",
                  "qemu+ssh://root@10.1.9.5/system"),
              Key.optional(
                  "domain",
                  new Shape.Text(TextRule.DOMAIN),
                  "none",
                  "With `libvirt`: the domain name of the VM.",
                  "db1"),
              Key.optional(
                  "proxmox",
                  new Shape.Text(TextRule.PROXMOX),
                  "none",
                  "For a VM: a server of its Proxmox VE cluster.",
                  "https://10.1.9.5:8006"),
              Key.optional(
                  "vm",
                  new Shape.Count(100, 999_999_999),
                  "none",
                  "With `proxmox`: the ID of the VM.",
                  "101"),
              Key.optional(
                  "fingerprint",
                  new Shape.Text(TextRule.FINGERPRINT),
                  "none",
                  "With `redfish`: the SHA-256 fingerprint of the BMC's certificate. No other is accepted.",
                  "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"),
              Key.optional(
                  "ca",
                  new Shape.Text(TextRule.CA),
                  "none",
                  "With `redfish`: the PEM file on the nodes with the CA of the BMC's certificate. With `redfish` or `proxmox`:"
                      + " `system` for the CAs that the nodes trust.",
                  "/etc/ssl/bmc-ca.pem"),
              Key.required(
                  "user",
                  new Shape.Text(TextRule.FENCE_USER),
                  "The user name on the fence device; with `libvirt` it may be part of the URI. `cairn apply` prompts for the password.",
                  "cairn"))
          .instead("user", "libvirt");

  static final Key FENCE =
      Key.optional(
          "fence",
          new Shape.OneOrMore(DEVICE, List.of(WATCHDOG)),
          "none; required for `failover: automatic`",
          "The fencing (STONITH) method for this node: a fence device, or its own watchdog. A list is tried in order.",
          "{ redfish: \"https://10.1.9.5/redfish/v1/Systems/1\", user: cairn }");

  static final Key WITNESS =
      Key.optional(
          "witness",
          new Shape.Text(TextRule.NODE_NAME),
          "none",
          "With `failover: automatic` on two nodes: a third node without a replica that acts as quorum tiebreaker.",
          "arbiter");

  static final Key NODE_TIMEOUT =
      Key.optional(
          "node-timeout",
          new Shape.Text(TextRule.SHORT_DURATION),
          "3s; 10s with `link: wan`",
          "With `failover: automatic`: how long a node may be unresponsive before it is fenced.",
          "90s");

  static final Key MONITOR_INTERVAL =
      Key.optional(
          "monitor-interval",
          new Shape.Text(TextRule.SHORT_DURATION),
          "10s",
          "With `failover: automatic`: the pause between two health checks of the layers over a DRBD resource.",
          "30s");

  static final Key FAILBACK =
      Key.optional(
          "failback",
          new Shape.Flag(),
          "false",
          "With `failover: automatic`: whether a DRBD resource fails back to its `prefer` node once that replica is up to date.",
          "true");

  static final Key PRIORITY =
      Key.optional(
          "priority",
          new Shape.ListOf(TextRule.LAYER_NAME),
          "none; a lack of memory is only a warning",
          "The layers that start first after a failover, the most important first. With this key, a container or VM that does not fit into a node's memory stays off.",
          "[mysql, web]");

  public static final Form MEMORY_FORM =
      Form.of(
          Key.optional(
              "reserve",
              new Shape.Text(TextRule.SIZE),
              "a tenth of the node's memory, at most 4G",
              "The memory for the system, and for all workloads without a `memory` key.",
              "8G"),
          Key.optional(
              "overcommit",
              new Shape.Text(TextRule.SIZE),
              "none",
              "By how much the containers and VMs of a node may exceed the rest of its memory. Ignored under Xen.",
              "16G"));

  static final Key MEMORY =
      Key.optional(
          "memory",
          new Shape.Fields(MEMORY_FORM),
          "the default reserve, and no overcommitment",
          "How much of each node's memory its containers and VMs may have.",
          "{ reserve: 8G }");

  private FailoverGrammar() {}

  static FailoverPolicy policy(Value.Fields file) {
    return new FailoverPolicy(
        file.word("witness").map(word -> new NodeName(word.text())),
        file.word("node-timeout").map(word -> duration(word.text())),
        file.word("monitor-interval")
            .map(word -> duration(word.text()))
            .orElse(FailoverPolicy.DEFAULT.monitorInterval()),
        file.word("failback").filter(word -> FieldValues.isTrue(word.text())).isPresent(),
        FieldValues.texts(file, "priority").stream().map(LayerName::new).toList(),
        file.fields("memory").map(FailoverGrammar::memory).orElse(MemoryPolicy.DEFAULT));
  }

  private static MemoryPolicy memory(Value.Fields memory) {
    return new MemoryPolicy(
        FieldValues.size(memory, "reserve"),
        FieldValues.size(memory, "overcommit").orElse(MemoryPolicy.DEFAULT.overcommit()));
  }

  /** Parses a text that {@link TextRule#SHORT_DURATION} resembles. */
  static Duration duration(String text) {
    int number = Integer.parseInt(text.replaceAll("\\D", ""));
    return text.endsWith("s") ? Duration.ofSeconds(number) : Duration.ofMinutes(number);
  }

  public static boolean isWatchdog(Value.Fields level) {
    return !level.omits(WATCHDOG);
  }

  public static Fencing fencing(Value.Fields node) {
    List<Value.Fields> levels = node.several("fence");
    return new Fencing(
        levels.stream().filter(level -> !isWatchdog(level)).map(FailoverGrammar::device).toList(),
        levels.stream().anyMatch(FailoverGrammar::isWatchdog));
  }

  private static Fence device(Value.Fields device) {
    if (!device.omits("ipmi")) {
      IpmiAddress at = IpmiAddress.of(FieldValues.text(device, "ipmi"));
      return new Fence(
          at.host(),
          FieldValues.text(device, "user"),
          new Fence.Protocol.Ipmi(
              at.port(),
              device.word("privlvl").map(Value.Word::text),
              device.word("cipher").map(id -> Integer.valueOf(id.text()))));
    }
    if (!device.omits("libvirt")) {
      URI at = URI.create(FieldValues.text(device, "libvirt"));
      String user = Objects.requireNonNullElse(at.getUserInfo(), "root");
      return new Fence(
          host(at),
          device.word("user").map(Value.Word::text).orElse(user),
          new Fence.Protocol.Libvirt(port(at, 22), FieldValues.text(device, "domain")));
    }
    if (!device.omits("proxmox")) {
      URI at = URI.create(FieldValues.text(device, "proxmox"));
      return new Fence(
          host(at),
          FieldValues.text(device, "user"),
          new Fence.Protocol.Proxmox(
              port(at, 8006), Integer.parseInt(FieldValues.text(device, "vm")), trust(device)));
    }
    URI at = URI.create(FieldValues.text(device, "redfish"));
    return new Fence(
        host(at),
        FieldValues.text(device, "user"),
        new Fence.Protocol.Redfish(
            port(at, 443), at.getPath().replaceFirst("/$", ""), trust(device)));
  }

  private static Fence.Trust trust(Value.Fields device) {
    if (!device.omits("fingerprint")) {
      return new Fence.Trust.Fingerprint(FieldValues.text(device, "fingerprint"));
    }
    if (device.omits("ca")) {
      return new Fence.Trust.Any();
    }
    String ca = FieldValues.text(device, "ca");
    return ca.startsWith("/") ? new Fence.Trust.Ca(ca) : new Fence.Trust.SystemCas();
  }

  /** Whether the URI has a host that can be read. */
  static boolean hasHost(String uri) {
    try {
      return URI.create(uri).getHost() != null;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  public static String host(URI at) {
    return at.getHost().replaceAll("[\\[\\]]", "");
  }

  private static int port(URI at, int usual) {
    return at.getPort() < 0 ? usual : at.getPort();
  }
}
