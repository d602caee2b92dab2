package io.cairn.proposal;

import io.cairn.graph.LayerName;
import io.cairn.graph.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.proposal.HeartbeatFiles.Group;
import io.cairn.proposal.HeartbeatFiles.Resource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A cluster file converted from a Heartbeat configuration. */
public final class HeartbeatProposal {
  private static final int USUAL_PREFIX = 24;

  /** The init script names that are also valid systemd unit names. */
  private static final Pattern UNIT = Pattern.compile("[A-Za-z0-9][A-Za-z0-9:_.@-]{0,200}");

  private final HeartbeatFiles files;
  private final DrbdConf drbd;
  private final LayerLines layers = new LayerLines();
  private final Set<String> names = new HashSet<>();
  private final NetworkLines networks = new NetworkLines();
  private final Set<String> left = new LinkedHashSet<>();
  private final Set<String> wrong = new LinkedHashSet<>();

  private HeartbeatProposal(HeartbeatFiles files, DrbdConf drbd) {
    this.files = files;
    this.drbd = drbd;
  }

  /** The result of the conversion. */
  public sealed interface Result {
    /**
     * The text of a cluster file.
     *
     * @param left the Heartbeat settings that were not converted, in sentences
     */
    record Written(String text, List<String> left) implements Result {}

    /** A refusal because the files are incomplete or contradictory. */
    record Refused(List<String> why) implements Result {}
  }

  /** Converts the texts of ha.cf, haresources and drbd.conf (with its included files). */
  public static Result of(String haCf, String haresources, String drbdConf) {
    return new HeartbeatProposal(HeartbeatFiles.parse(haCf, haresources), DrbdConf.parse(drbdConf))
        .result();
  }

  private Result result() {
    contradictions();
    for (Group group : files.groups()) {
      group(group);
    }
    if (!wrong.isEmpty()) {
      return new Result.Refused(List.copyOf(wrong));
    }
    files.others().forEach(line -> left.add("ha.cf: " + line + instead(line)));
    String text =
        """
        # Written by `cairn import heartbeat`. Compare it with the servers using `cairn plan`: it refuses to touch a DRBD resource that Cairn did not create.
        cluster: %s

        nodes:
        %s
        networks:
        %s
        layers:
        %s
        # Heartbeat failed over automatically. To keep that, declare each node's BMC (fence:), and write: automatic
        failover: manual
        """
            .formatted(YamlScalars.text(clusterName()), nodes(), networks, layers);
    return new Result.Written(text, List.copyOf(left));
  }

  private static String instead(String line) {
    return switch (line.replaceFirst("\\s.*", "")) {
      case "auto_failback" -> " (no automatic failback: use cairn move)";
      case "stonith", "stonith_host" -> " (declare each node's BMC with fence:)";
      case "serial" -> " (Corosync uses the declared networks)";
      default -> "";
    };
  }

  private void contradictions() {
    if (files.others().stream()
        .anyMatch(line -> line.matches("(crm|pacemaker) (yes|on|true|respawn|1)"))) {
      wrong.add(
          "ha.cf enables Pacemaker: haresources is then ignored, and Cairn does not read the CIB.");
    }
    if (files.nodes().size() != 2) {
      wrong.add(
          "ha.cf names %d nodes, but haresources supports only two."
              .formatted(files.nodes().size()));
    }
    files.nodes().stream()
        .filter(node -> !NodeName.isValid(node))
        .forEach(node -> wrong.add("ha.cf: '" + node + "' is not a valid host name."));
    Set<String> seen = new HashSet<>();
    for (Group group : files.groups()) {
      if (!files.nodes().contains(group.node())) {
        wrong.add("haresources names " + group.node() + ", which is not in ha.cf.");
      }
      for (Resource resource : group.resources()) {
        // several groups may notify the same address
        if (!resource.agent().equals("MailTo") && !seen.add(resource.text())) {
          wrong.add("haresources has " + resource.text() + " twice: it would run on two nodes.");
        }
      }
    }
    if (files.groups().isEmpty()) {
      wrong.add("haresources names no resource.");
    }
  }

  private void group(Group group) {
    String line =
        "from haresources: "
            + group.node()
            + " "
            + group.resources().stream().map(Resource::text).collect(Collectors.joining(" "));
    // a service depends on all of these layers, and a VIP on a layer that fails over
    List<String> over = new ArrayList<>();
    List<Resource> addresses = new ArrayList<>();
    List<Resource> services = new ArrayList<>();
    for (Resource resource : group.resources()) {
      switch (resource.agent()) {
        case "drbddisk", "drbdupper" -> replicated(resource, group, line).ifPresent(over::add);
        case "Filesystem" -> fileSystem(resource, over, line);
        case "IPaddr", "IPaddr2" -> addresses.add(resource);
        case "LVM", "MailTo", "IPsrcaddr", "SendArp", "portblock", "ServeRAID" ->
            left.add("haresources: " + resource.text());
        default -> services.add(resource);
      }
    }
    if (over.isEmpty()) {
      addresses.addAll(services);
      addresses.forEach(
          resource -> left.add("haresources: " + resource.text() + " (no data moves with it)"));
      return;
    }
    String data = over.getLast();
    List<String> below = new ArrayList<>(List.of(data));
    addresses.forEach(resource -> address(resource, data, line).ifPresent(below::add));
    services.forEach(resource -> service(resource, below, line));
  }

  private Optional<String> replicated(Resource resource, Group group, String line) {
    String name =
        resource.argument(0).isEmpty() && drbd.resources().size() == 1
            ? drbd.resources().keySet().iterator().next()
            : resource.argument(0);
    DrbdConf.Resource there = drbd.resources().get(name);
    if (there == null) {
      wrong.add(
          "haresources uses the DRBD resource '%s', but no drbd.conf defines it.".formatted(name));
      return Optional.empty();
    }
    if (!there.replicas().keySet().containsAll(files.nodes())) {
      wrong.add("drbd.conf does not define a replica of %s on each node of ha.cf.".formatted(name));
      return Optional.empty();
    }
    if (!LayerName.isValid(name) || !names.add(name)) {
      wrong.add("the DRBD resource '%s' needs another name: %s.".formatted(name, LayerName.RULE));
      return Optional.empty();
    }
    List<String> disks = files.nodes().stream().map(there::disk).distinct().toList();
    layers.add(
        name,
        line,
        "type: drbd",
        "over: "
            + (disks.size() == 1
                ? YamlScalars.text(disks.getFirst())
                : files.nodes().stream()
                    .map(node -> node + ": " + YamlScalars.text(there.disk(node)))
                    .collect(Collectors.joining(", ", "{ ", " }"))),
        "prefer: " + group.node());
    return Optional.of(name);
  }

  private void fileSystem(Resource resource, List<String> over, String line) {
    String mount = resource.argument(1);
    String format = resource.argument(2).isEmpty() ? "ext4" : resource.argument(2);
    Optional<String> below = drbd.owner(resource.argument(0)).filter(over::contains);
    if (below.isEmpty() || !mount.startsWith("/")) {
      left.add("haresources: " + resource.text() + " (not on a DRBD resource of the same line)");
      return;
    }
    if (!Set.of("ext4", "xfs", "btrfs").contains(format)) {
      left.add(
          "%s is %s, which Cairn does not support: convert it to ext4 first (tune2fs(8))"
              .formatted(mount, format));
      format = "ext4";
    }
    if (!resource.argument(3).isEmpty()) {
      left.add("haresources: the mount options " + resource.argument(3) + " of " + mount);
    }
    String name = name(mount.replaceFirst("/+$", "").replaceFirst(".*/", ""));
    layers.add(
        name, line, "type: " + format, "over: " + below.get(), "mount: " + YamlScalars.text(mount));
    over.add(name);
  }

  /**
   * Converts an address such as {@code 10.1.0.30/24/eth0/10.1.0.255}; only the first part is
   * required.
   */
  private Optional<String> address(Resource resource, String over, String line) {
    String[] parts = resource.argument(0).split("/");
    int prefix =
        parts.length > 1 && parts[1].matches("\\d+") ? Integer.parseInt(parts[1]) : USUAL_PREFIX;
    Optional<Subnet> subnet =
        parts[0].matches("[1-9]\\d{0,2}(\\.\\d{1,3}){3}")
            ? Subnet.parse(parts[0] + "/" + prefix)
            : Optional.empty();
    if (subnet.isEmpty()) {
      left.add("haresources: " + resource.text());
      return Optional.empty();
    }
    String device = parts.length > 2 ? parts[2].replaceFirst(":.*", "") : "eth0";
    String network = networks.named("lan", subnet.get(), device);
    String name = name("ip");
    layers.add(
        name,
        line,
        "type: vip",
        "over: " + over,
        "network: " + network,
        "address: " + parts[0] + "/" + prefix);
    return Optional.of(name);
  }

  private void service(Resource resource, List<String> below, String line) {
    String unit = resource.agent();
    if (!UNIT.matcher(unit).matches()) {
      left.add("haresources: " + resource.text());
      return;
    }
    if (!resource.arguments().isEmpty()) {
      left.add("haresources: the script arguments of " + resource.text());
    }
    layers.add(
        name(unit),
        line,
        "type: service",
        "over: " + (below.size() == 1 ? below.getFirst() : "[" + String.join(", ", below) + "]"),
        "unit: " + YamlScalars.text(unit + ".service"));
  }

  private String nodes() {
    StringBuilder text = new StringBuilder();
    for (String node : files.nodes()) {
      Optional<IpAddress> address =
          drbd.resources().values().stream()
              .map(resource -> resource.replicas().get(node))
              .filter(Objects::nonNull)
              .flatMap(replica -> IpAddress.parse(replica.address()).stream())
              .findFirst();
      text.append("  %1$s: { ssh: root@%1$s".formatted(node));
      address.ifPresent(
          there -> {
            networks.named(
                "replication",
                new Subnet(there, there.isIpv4() ? USUAL_PREFIX : 64),
                replicationOn());
            text.append(", address: ").append(YamlScalars.text(there.toString()));
          });
      text.append(" }\n");
    }
    return text.toString();
  }

  /** Replication usually uses the heartbeat network. */
  private String replicationOn() {
    return files.ways().isEmpty() ? "eth1" : files.ways().getFirst();
  }

  private String clusterName() {
    String one = files.nodes().getFirst();
    String other = files.nodes().getLast();
    int same = 0;
    while (same < Math.min(one.length(), other.length())
        && one.charAt(same) == other.charAt(same)) {
      same++;
    }
    String common = one.substring(0, same).replaceFirst("[-.0-9]+$", "");
    return common.isEmpty() ? "cluster1" : common;
  }

  /** A valid and unique layer name, derived from the preferred one. */
  private String name(String wish) {
    String plain =
        wish.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]+", "-").replaceAll("^-+|-+$", "");
    String base = LayerName.isValid(plain) ? plain : "layer";
    String name = base;
    for (int i = 2; !names.add(name); i++) {
      name = base + i;
    }
    return name;
  }
}
