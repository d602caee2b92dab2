package io.cairn.provider.openstack;

import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.FirewallPorts.Transport;
import io.cairn.graph.Layer;
import io.cairn.graph.Share;
import io.cairn.graph.Vip;
import io.cairn.graph.net.Subnet;
import io.cairn.provider.openstack.CloudFacts.Kind;
import io.cairn.provider.openstack.CloudStep.Until;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The planner for the security group and its rules. */
record SecurityGroupRules(Cluster cluster, CloudFacts facts) {
  private static final int SSH = 22;

  List<CloudStep> steps() {
    String all = new ResourceNames(cluster).all();
    List<CloudStep> steps = new ArrayList<>();
    Optional<JsonNode> group = facts.row(Kind.SECURITY_GROUP, all);
    if (group.isEmpty()) {
      steps.add(
          CloudStep.of(
              "Create a security group that denies all inbound traffic",
              "security",
              "group",
              "create",
              "--tag",
              all,
              all));
    }
    String id = group.map(row -> CloudFacts.text(row, "ID")).orElse("none");
    if (!facts.admitsMembers(id, "IPv4")) {
      steps.add(rule("Allow traffic between the instances", all, "--remote-group", all));
    }
    if (hasIpv6() && !facts.admitsMembers(id, "IPv6")) {
      steps.add(
          rule(
              "Allow IPv6 traffic between the instances",
              all,
              "--ethertype",
              "IPv6",
              "--remote-group",
              all));
    }
    if (!facts.letsIn("IP Protocol", "icmp")) {
      steps.add(rule("Allow ping", all, "--protocol", "icmp"));
    }
    for (int port : ports()) {
      List<Subnet> sources =
          cluster
              .firewall()
              .filter(_ -> port != SSH)
              .map(rules -> rules.sources(port))
              .orElse(List.of());
      steps.addAll(sources.isEmpty() ? open(port, all) : restricted(port, sources, all));
    }
    for (FirewallPorts opening : furtherOpenings()) {
      steps.addAll(allow(opening, all));
    }
    return steps;
  }

  private boolean hasIpv6() {
    return CloudPlanner.machines(cluster).stream()
        .flatMap(node -> node.machine().orElseThrow().addresses().stream())
        .anyMatch(address -> !address.isIpv4());
  }

  /**
   * The rules of {@code firewall} that are not about a service's own port, and the clients of NFS
   * exports. SMB and iSCSI name no addresses, and are not opened to a public network unasked.
   */
  private List<FirewallPorts> furtherOpenings() {
    Set<Integer> own = ports();
    Stream<FirewallPorts> declared =
        cluster.firewall().stream()
            .flatMap(firewall -> firewall.open().stream())
            .filter(
                rule ->
                    rule.transport() != Transport.TCP
                        || rule.first() != rule.last()
                        || !own.contains(rule.first()));
    Stream<FirewallPorts> nfs =
        cluster.layers().values().stream()
            .flatMap(
                layer ->
                    layer instanceof Export(_, _, Share.Nfs share)
                        ? share.clients().stream()
                            .map(
                                client ->
                                    new FirewallPorts(
                                        "NFS",
                                        Transport.TCP,
                                        share.port(),
                                        share.port(),
                                        List.of(client)))
                        : Stream.empty());
    // Neutron refuses a rule that the group has already
    Set<List<?>> seen = new HashSet<>();
    return Stream.concat(declared, nfs)
        .filter(rule -> seen.add(List.of(rule.transport(), rule.ports(), rule.from())))
        .toList();
  }

  private List<CloudStep> allow(FirewallPorts opening, String group) {
    String protocol = opening.transport().word();
    String range = opening.first() + ":" + opening.last();
    List<JsonNode> rules = facts.rulesFor(protocol, range);
    Optional<Subnet> source = opening.from().stream().findFirst();
    if (rules.stream().anyMatch(rule -> source.map(only -> isFor(rule, only)).orElse(true))) {
      return List.of();
    }
    List<String> options = new ArrayList<>(List.of("--protocol", protocol, "--dst-port", range));
    source.ifPresent(
        only ->
            options.addAll(
                List.of(
                    "--ethertype",
                    only.address().isIpv4() ? "IPv4" : "IPv6",
                    "--remote-ip",
                    only.toString())));
    return List.of(
        rule(
            "Allow %s to reach port %s/%s"
                .formatted(
                    source.map(Subnet::toString).orElse("any source"), opening.ports(), protocol),
            group,
            options.toArray(String[]::new)));
  }

  private List<CloudStep> open(int port, String group) {
    // a rule that was restricted, also by hand, is never widened
    return !facts.rulesFor("tcp", port + ":" + port).isEmpty()
        ? List.of()
        : List.of(
            rule(
                "Allow any source to reach port " + port,
                group,
                "--protocol",
                "tcp",
                "--dst-port",
                Integer.toString(port)));
  }

  // Neutron stores no prefix for "any address"; the client shows that as 0.0.0.0/0
  private static boolean isForAll(JsonNode rule) {
    String range = CloudFacts.text(rule, "IP Range");
    return range.isEmpty() || range.endsWith("/0");
  }

  /** The new rules come first, so that the declared clients are never shut out. */
  private List<CloudStep> restricted(int port, List<Subnet> sources, String group) {
    List<JsonNode> rules = facts.rulesFor("tcp", port + ":" + port);
    List<CloudStep> steps = new ArrayList<>();
    for (Subnet source : sources) {
      if (rules.stream().noneMatch(rule -> isFor(rule, source))) {
        steps.add(
            rule(
                "Allow " + source + " to reach port " + port,
                group,
                "--protocol",
                "tcp",
                "--dst-port",
                Integer.toString(port),
                "--ethertype",
                source.address().isIpv4() ? "IPv4" : "IPv6",
                "--remote-ip",
                source.toString()));
      }
    }
    for (JsonNode rule : rules) {
      if (sources.stream().noneMatch(source -> isFor(rule, source))) {
        steps.add(
            CloudStep.of(
                "Close port %d to %s"
                    .formatted(
                        port, isForAll(rule) ? "all others" : CloudFacts.text(rule, "IP Range")),
                "security",
                "group",
                "rule",
                "delete",
                CloudFacts.text(rule, "ID")));
      }
    }
    return steps;
  }

  private static boolean isFor(JsonNode rule, Subnet source) {
    return Subnet.parse(CloudFacts.text(rule, "IP Range")).filter(source::equals).isPresent();
  }

  private static CloudStep rule(String says, String group, String... what) {
    List<String> command = new ArrayList<>(List.of("security", "group", "rule", "create"));
    command.addAll(List.of(what));
    command.add(group);
    return new CloudStep(says, command, new Until.Returned());
  }

  /** The ports of SSH, of the services and of the load balancers. */
  private SequencedSet<Integer> ports() {
    SequencedSet<Integer> ports = new LinkedHashSet<>(List.of(SSH));
    for (Layer layer : cluster.layers().values()) {
      if (layer instanceof Application service) {
        service.port().ifPresent(ports::add);
      } else if (layer instanceof Vip address) {
        ports.addAll(address.balance());
      }
    }
    return ports;
  }
}
