package io.cairn.proposal;

import io.cairn.graph.Manual;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A proposed layout for one, two or three plain servers, with the reason for each choice.
 *
 * <p>A single server keeps its data on an array if it has the disks. Two servers each hold a
 * replica. Three form pairs: each is primary for one resource, and secondary for a neighbour's.
 */
public final class Proposal {
  /** With more servers there is no obvious way to pair them. */
  public static final int MOST_SERVERS = 3;

  private final List<Server> servers;
  private final Answers answers;
  private final ChosenDisks disks;
  private final GroupVolumes volumes;
  private final LayerLines layers = new LayerLines();

  private Proposal(List<Server> servers, Answers answers) {
    this.servers = servers;
    this.answers = answers;
    this.disks = ChosenDisks.of(servers);
    this.volumes = new GroupVolumes(servers);
  }

  /**
   * The user's answers to what a survey cannot tell.
   *
   * @param cluster the cluster's name
   * @param network the replication network; empty for a single server, or if none is shared
   * @param mount the mount point
   * @param rehearse whether to leave room for the snapshot of a rehearsal
   */
  public record Answers(
      String cluster, Optional<ReplicationNetwork> network, String mount, boolean rehearse) {}

  /** The common prefix of the servers' names, such as {@code db} for db1 and db2. */
  public static String clusterName(List<Server> servers) {
    String common = servers.getFirst().name().host();
    for (Server server : servers) {
      while (!server.name().host().startsWith(common)) {
        common = common.substring(0, common.length() - 1);
      }
    }
    String name = common.replaceFirst("[-0-9]+$", "");
    return name.isEmpty() ? "cluster1" : name;
  }

  /** The reason why no proposal is possible; empty if one is. */
  public static Optional<String> obstacle(List<Server> servers) {
    if (new GroupVolumes(servers).areNeeded()) {
      return Optional.empty();
    }
    return servers.stream()
        .filter(server -> server.disks().stream().noneMatch(ServerDisk::isFree))
        .findFirst()
        .map(
            server ->
                """
                %s has no free disk: its disks are in use or not blank (see above).
                If these servers already are a cluster: cairn adopt. To use the system's disks, see %s. Otherwise see %s."""
                    .formatted(server.name(), Manual.SYSTEM_DISKS, Manual.DISK_WITH_DATA));
  }

  /** The text of the cluster file. */
  public static String text(List<Server> servers, Answers answers) {
    return new Proposal(servers, answers).text();
  }

  private String text() {
    switch (servers.size()) {
      case 1 -> fileSystem(volumes.unused("data"), single().toString(), answers.mount());
      case 2 -> {
        PerNodeValue device = single();
        replicas(volumes.unused("r0"), device, servers);
        fileSystem(volumes.unused("data"), volumes.unused("r0"), answers.mount());
        shortForm(volumes.unused("r0"), volumes.unused("data"), device.toString());
      }
      default -> pairs();
    }
    return """
        # Proposed by `cairn init`. `cairn plan` shows the steps; nothing changes until `cairn apply`.
        cluster: %s

        nodes:
        %s%s
        layers:
        %s%s%s"""
        .formatted(
            YamlScalars.text(answers.cluster()),
            nodes(),
            networks(),
            layers,
            leftOver(),
            failover());
  }

  private String failover() {
    return servers.size() != 2
        ? ""
        : """

        # For automatic failover, add any small third server to the nodes, write `fence: watchdog` for both servers, and:
        # failover: automatic
        # witness: NAME
        """;
  }

  private String nodes() {
    return servers.stream()
        .map(
            server ->
                "  %s: { ssh: %s%s }\n"
                    .formatted(
                        server.name(),
                        YamlScalars.text(server.ssh().toString()),
                        answers
                            .network()
                            .map(
                                net ->
                                    ", address: "
                                        + YamlScalars.text(net.addressOf(server).shortText()))
                            .orElse("")))
        .collect(Collectors.joining());
  }

  private String networks() {
    return answers
        .network()
        .map(
            network ->
                """

                networks:
                  # %s
                  replication: { subnet: %s, interface: %s }
                """
                    .formatted(
                        network.login()
                            ? "replication traffic; a dedicated link would be faster and safer"
                            : "dedicated link for replication traffic",
                        YamlScalars.text(network.subnet().shortText()),
                        network.nic()))
        .orElse("");
  }

  /** All the space of each server as one device. */
  private PerNodeValue single() {
    if (volumes.areNeeded()) {
      return volumes.add(layers);
    }
    PerNodeValue data = array("disks", PerNodeValue.of(disks.data()), disks.width());
    return disks.isCached() || answers.rehearse()
        ? volume("volume", servers, group(data), 1)
        : data;
  }

  private void pairs() {
    PerNodeValue data = array("disks", PerNodeValue.of(disks.data()), disks.width());
    Group group = group(data);
    for (int i = 0; i < servers.size(); i++) {
      List<Server> pair = List.of(servers.get(i), servers.get((i + 1) % servers.size()));
      int number = i + 1;
      replicas("r" + number, volume("half" + number, pair, group, 2), pair);
      fileSystem("data" + number, "r" + number, answers.mount() + number);
    }
    shortForm("r1", "data1", "half1");
  }

  /** A survey cannot tell which service the servers are for, so its entry is a comment. */
  private void shortForm(String resource, String fileSystem, String device) {
    layers.comment(
        "For a service, replace %s and %s before the first apply with one entry:"
            .formatted(resource, fileSystem));
    layers.comment(
        volumes.unused("db")
            + ": { type: service, unit: postgresql, packages: [postgresql], ready: 5432,");
    layers.comment(
        "      storage: { over: %s, mount: /var/lib/postgresql }%s }"
            .formatted(device, answers.rehearse() ? ", " + RehearsalOffer.KEY : ""));
    layers.comment(
        answers.network().filter(ReplicationNetwork::login).isPresent()
            ? "For a floating IP in the network above, add `address: IP` to it."
            : "For a floating IP, add `address: IP` to it, and the clients' network to `networks`.");
    offerRehearsals();
  }

  private void offerRehearsals() {
    if (answers.rehearse() || volumes.areNeeded()) {
      RehearsalOffer.describe(layers);
    } else if (!disks.isCached()) {
      RehearsalOffer.describe(layers);
      layers.comment(
          "It needs LVM, and %d%% of the space. For that layout: cairn init --rehearse"
              .formatted(100 - RehearsalOffer.PERCENT));
    }
  }

  /** The reason why those servers get no layout for rehearsals; empty if they do. */
  public static Optional<String> rehearsalObstacle(List<Server> servers) {
    if (servers.size() == 1) {
      return Optional.of("a rehearsal needs a second server");
    }
    return !new GroupVolumes(servers).areNeeded() && ChosenDisks.of(servers).isCached()
        ? Optional.of("these disks get a volume with an SSD cache, which cannot be rehearsed")
        : Optional.empty();
  }

  /** A volume group with its physical volumes for data and, if any, for a cache. */
  private record Group(PerNodeValue data, Optional<PerNodeValue> cache) {}

  private Group group(PerNodeValue data) {
    if (!disks.isCached()) {
      layers.add("store", "volume group of each server", "type: vg", "over: " + data);
      return new Group(data, Optional.empty());
    }
    PerNodeValue cache = array("ssd", PerNodeValue.of(disks.cache()), disks.cacheWidth());
    layers.add(
        "store",
        "hard disks and SSDs in one volume group, so that the SSDs can act as cache",
        "type: vg",
        "over: " + data.and(cache));
    return new Group(data, Optional.of(cache));
  }

  private PerNodeValue array(String name, PerNodeValue members, int count) {
    if (count == 1) {
      return members;
    }
    record Kind(String type, String why) {}
    Kind kind =
        switch (count) {
          case 2 -> new Kind("raid1", "mirror of two disks: one can fail");
          case 3 -> new Kind("raid5", "three disks with the capacity of two: one can fail");
          default ->
              new Kind(
                  "raid6",
                  count + " disks with the capacity of " + (count - 2) + ": any two can fail");
        };
    layers.add(name, kind.why(), "type: " + kind.type(), "over: " + members);
    return members.layer(name);
  }

  private PerNodeValue volume(String name, List<Server> on, Group group, int parts) {
    PerNodeValue data = group.data().on(on);
    layers.add(
        name,
        group.cache().isPresent()
            ? "on the hard disks, with an SSD cache that can fail without data loss"
            : share(parts),
        "type: lv",
        "over: store",
        on.size() < servers.size() ? "nodes: " + names(on) : "",
        group.cache().isPresent() ? "on: " + data : "",
        "size: " + (answers.rehearse() ? RehearsalOffer.PERCENT : 100) / parts + "%",
        group
            .cache()
            .map(cache -> "cache: { on: " + cache.on(on) + ", size: " + cacheSize(parts) + " }")
            .orElse(""));
    return data.layer(name);
  }

  private String share(int parts) {
    if (!answers.rehearse()) {
      return "half of the space: each server is in two pairs";
    }
    return (parts == 1 ? "" : "each server is in two pairs; ")
        + "the free space is for the snapshots of rehearsals and backups";
  }

  /** Nine tenths of the space, which leaves the rest for the cache's metadata and its spare. */
  private String cacheSize(int parts) {
    long mebibytes = disks.smallestCache().bytes() / Size.mebibytes(1).bytes() / parts * 9 / 10;
    return mebibytes < 10_240 ? mebibytes + "M" : mebibytes / 1024 + "G";
  }

  private void replicas(String name, PerNodeValue over, List<Server> pair) {
    layers.add(
        name,
        "a replica on each server; %s is primary until a move or failover"
            .formatted(pair.getFirst().name()),
        "type: drbd",
        "over: " + over,
        "nodes: " + names(pair),
        "prefer: " + pair.getFirst().name());
  }

  private void fileSystem(String name, String over, String mount) {
    layers.add(
        name,
        "can grow online, and shrink",
        "type: ext4",
        "over: " + over,
        "mount: " + YamlScalars.text(mount));
  }

  private static String names(List<Server> servers) {
    return servers.stream()
        .map(server -> server.name().text())
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private String leftOver() {
    String left =
        servers.stream()
            .flatMap(
                server ->
                    server.disks().stream()
                        .filter(disk -> disk.isFree() && !disks.uses(server.name(), disk))
                        .map(
                            disk ->
                                "#   %s: %s, %s\n"
                                    .formatted(server.name(), disk.path(), disk.size())))
            .collect(Collectors.joining());
    return left.isEmpty()
        ? ""
        : "\n# Free disks left unused, because the other servers have no matching disk:\n" + left;
  }
}
