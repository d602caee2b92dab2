package io.cairn.provider.openstack;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.Subnet;
import io.cairn.provider.openstack.CloudStep.Until;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/**
 * The cluster's resources in the cloud, as openstack(1) lists them.
 *
 * @param rows the cluster's resources of each kind, by name
 * @param isRouted whether the network is connected to its router
 * @param rules the rules of the security group
 * @param shown by name, the details that listings lack: of each secondary network, and with
 *     floating IPs of each instance's ports
 */
record CloudFacts(
    Map<Kind, Map<String, JsonNode>> rows,
    boolean isRouted,
    List<JsonNode> rules,
    Map<String, JsonNode> shown) {
  /** The final status of an instance or volume, by transitional status. */
  private static final Map<String, String> ENDS =
      Map.of(
          "BUILD",
          "ACTIVE",
          "creating",
          "available",
          "downloading",
          "available",
          "attaching",
          "in-use");

  private static final int ETHERNET_MTU = 1500;

  /** The kinds of resource, in the order of their creation. */
  enum Kind {
    KEY("keypair", "list", ""),
    NETWORK("network", "list", "networks"),
    SUBNET("subnet", "list --long", "subnets"),
    ROUTER("router", "list", "routers"),
    SECURITY_GROUP("security group", "list", "secgroups"),
    SERVER_GROUP("server group", "list --long", "server-groups"),
    VOLUME("volume", "list --long", "volumes"),
    PORT("port", "list --long", "ports"),
    SERVER("server", "list --long", "instances"),
    FLOATING_IP("floating ip", "list --long", "floating-ips");

    private final String word;
    private final String listing;
    private final String limit;

    Kind(String word, String listing, String limit) {
      this.word = word;
      this.listing = listing;
      this.limit = limit;
    }

    /**
     * The name of the project's limit in {@code openstack quota show}; empty for key pairs, which
     * belong to users.
     */
    Optional<String> limit() {
      return Optional.of(limit).filter(name -> !name.isEmpty());
    }

    /** The client's command words for this kind. */
    List<String> words() {
      return List.of(word.split(" "));
    }

    /**
     * Neutron lists the resources of all projects to a user with the admin role (neutron_lib,
     * model_query_scope_is_project), and another project may have a cluster of the same name.
     */
    List<String> listing(String project) {
      String scope =
          switch (this) {
            case NETWORK, SUBNET, ROUTER, SECURITY_GROUP, PORT, FLOATING_IP ->
                " --project " + project;
            case KEY, SERVER_GROUP, VOLUME, SERVER -> "";
          };
      return List.of((word + " " + listing + scope).split(" "));
    }
  }

  CloudFacts {
    rows = Map.copyOf(rows);
    rules = List.copyOf(rules);
    shown = Map.copyOf(shown);
  }

  /** Queries all of the cluster's resources. */
  static CloudFacts ask(Client client, ResourceNames names) {
    Map<Kind, Map<String, JsonNode>> rows = new EnumMap<>(Kind.class);
    Map<Kind, List<String>> listings = new EnumMap<>(Kind.class);
    String project = client.project();
    for (Kind kind : Kind.values()) {
      listings.put(kind, kind.listing(project));
    }
    client.askAll(listings).forEach((kind, answer) -> rows.put(kind, own(kind, answer, names)));
    boolean isRouted =
        !rows.getOrDefault(Kind.ROUTER, Map.of()).isEmpty()
            && !client
                .ask(List.of("router", "show", names.all()))
                .path("interfaces_info")
                .isEmpty();
    List<JsonNode> rules =
        rows.getOrDefault(Kind.SECURITY_GROUP, Map.of()).isEmpty()
            ? List.of()
            : each(client.ask(List.of("security", "group", "rule", "list", names.all())));
    CloudFacts listed = new CloudFacts(rows, isRouted, rules, Map.of());
    return new CloudFacts(rows, isRouted, rules, client.askAll(listed.details(names)));
  }

  /** The queries for {@link #shown}. */
  private Map<String, List<String>> details(ResourceNames names) {
    Map<String, List<String>> queries = new LinkedHashMap<>();
    if (names.hasMovingAddresses(names(Kind.PORT))) {
      names(Kind.PORT).stream()
          .filter(port -> names.movingAddress(port).isEmpty())
          .forEach(
              port ->
                  queries.put(port, List.of("port", "show", port, "-c", "allowed_address_pairs")));
    }
    names(Kind.NETWORK).stream()
        .filter(names::isSecondary)
        .forEach(network -> queries.put(network, List.of("network", "show", network, "-c", "mtu")));
    return queries;
  }

  /** Refuses to choose between two volumes or instances, such as one and its restored backup. */
  static Map<String, JsonNode> own(Kind kind, JsonNode list, ResourceNames names) {
    Map<String, JsonNode> own = new LinkedHashMap<>();
    for (JsonNode row : list) {
      if (names.isOwn(kind, row)) {
        String name = text(row, kind == Kind.FLOATING_IP ? "ID" : "Name");
        JsonNode other = own.put(name, row);
        if (other != null && (kind == Kind.VOLUME || kind == Kind.SERVER)) {
          throw new CloudFailure(
              "the %ss %s and %s are both called %s. Rename the one that is not the cluster's, and remove its property:\n  openstack %1$s set --name kept ID\n  openstack %1$s unset --property cairn ID"
                  .formatted(kind.word, text(other, "ID"), text(row, "ID"), name));
        }
      }
    }
    return own;
  }

  static String text(JsonNode row, String column) {
    return row.path(column).asString("");
  }

  Optional<JsonNode> row(Kind kind, String name) {
    return Optional.ofNullable(rows.getOrDefault(kind, Map.of()).get(name));
  }

  Collection<JsonNode> all(Kind kind) {
    return rows.getOrDefault(kind, Map.of()).values();
  }

  boolean has(Kind kind, String name) {
    return row(kind, name).isPresent();
  }

  /** The fixed address of a port. */
  Optional<String> address(String port) {
    return row(Kind.PORT, port)
        .flatMap(row -> each(row.path("Fixed IP Addresses")).stream().findFirst())
        .map(fixed -> fixed.path("ip_address").asString(""));
  }

  /** Whether an instance has the port; Nova sets the owner to compute:ZONE. */
  boolean isBound(String port) {
    return row(Kind.PORT, port)
        .filter(row -> text(row, "Device Owner").startsWith("compute:"))
        .isPresent();
  }

  /** The address range of one of the cluster's subnets. */
  Optional<Subnet> range(String subnet) {
    return row(Kind.SUBNET, subnet).flatMap(row -> Subnet.parse(text(row, "Subnet")));
  }

  /** The MTU of a secondary network; Ethernet's if the cloud reports none. */
  int mtu(String network) {
    return Optional.ofNullable(shown.get(network))
        .map(details -> details.path("mtu").asInt(ETHERNET_MTU))
        .orElse(ETHERNET_MTU);
  }

  /** The names of the cluster's resources of that kind. */
  Set<String> names(Kind kind) {
    return rows.getOrDefault(kind, Map.of()).keySet();
  }

  /** The OpenStack floating IP that is associated with a port. */
  Optional<String> floating(String port) {
    String id = row(Kind.PORT, port).map(row -> text(row, "ID")).orElse("none");
    return all(Kind.FLOATING_IP).stream()
        .filter(row -> text(row, "Port").equals(id))
        .map(row -> text(row, "Floating IP Address"))
        .findFirst();
  }

  /** The allowed address pairs of a port: IP addresses, each with a MAC address. */
  List<JsonNode> allowed(String port) {
    return Optional.ofNullable(shown.get(port)).stream()
        .flatMap(details -> each(details.path("allowed_address_pairs")).stream())
        .toList();
  }

  /** Whether the security group has an ingress rule with that value in that column. */
  boolean letsIn(String column, String value) {
    return rules.stream()
        .filter(rule -> text(rule, "Direction").equals("ingress"))
        .anyMatch(rule -> text(rule, column).equals(value));
  }

  /** Whether the security group admits its own members with that IP version. */
  boolean admitsMembers(String group, String ethertype) {
    return rules.stream()
        .filter(rule -> text(rule, "Direction").equals("ingress"))
        .filter(rule -> rule.path("Ethertype").asString("IPv4").equals(ethertype))
        .anyMatch(rule -> text(rule, "Remote Security Group").equals(group));
  }

  /** The incoming rules by address for exactly that protocol and port range. */
  List<JsonNode> rulesFor(String protocol, String range) {
    return rules.stream()
        .filter(rule -> text(rule, "Direction").equals("ingress"))
        .filter(rule -> text(rule, "IP Protocol").equals(protocol))
        .filter(rule -> portRange(rule).equals(range))
        .filter(rule -> text(rule, "Remote Security Group").isEmpty())
        .filter(rule -> text(rule, "Remote Address Group").isEmpty())
        .toList();
  }

  /** Neutron stores the range of all TCP or UDP ports as none (db/securitygroups_db.py). */
  private static String portRange(JsonNode rule) {
    String range = text(rule, "Port Range");
    return range.isEmpty() && Set.of("tcp", "udp").contains(text(rule, "IP Protocol"))
        ? "1:65535"
        : range;
  }

  /** The resources that an interrupted command started and that the cloud is still building. */
  List<Until.Status> unfinished() {
    List<Until.Status> unfinished = new ArrayList<>();
    for (Kind kind : List.of(Kind.SERVER, Kind.VOLUME)) {
      all(kind)
          .forEach(
              row ->
                  Optional.ofNullable(ENDS.get(text(row, "Status")))
                      .ifPresent(
                          status ->
                              unfinished.add(new Until.Status(kind, text(row, "ID"), status))));
    }
    return unfinished;
  }

  /** Whether the volume is attached to that server. */
  boolean isAttached(String volume, NodeName server) {
    String id = row(Kind.SERVER, server.text()).map(row -> text(row, "ID")).orElse("none");
    if (row(Kind.VOLUME, volume)
        .filter(row -> text(row, "Status").equals("attaching"))
        .isPresent()) {
      return true;
    }
    return row(Kind.VOLUME, volume).stream()
        .flatMap(row -> each(row.path("Attached to")).stream())
        .anyMatch(attached -> attached.path("server_id").asString("").equals(id));
  }

  static List<JsonNode> each(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).toList();
  }
}
