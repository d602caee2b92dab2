package io.cairn.engine.firewall;

import io.cairn.contract.Context;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit.Kind;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The openings in a node's confirmed rules: the reverse of {@link Ruleset}. */
record InstalledRules(List<FirewallPorts> openings) {
  private static final Pattern RULE =
      Pattern.compile(
          "(?m)^ +(?:ip6? saddr \\{ (?<from>.+) } )?(?:meta l4proto 112|(?<transport>tcp|udp) dport (?<first>\\d{1,5})(?:-(?<last>\\d{1,5}))?) accept comment \"(?<what>.+)\"$");

  InstalledRules {
    openings = List.copyOf(openings);
  }

  static InstalledRules of(NodeFacts facts) {
    return new InstalledRules(
        RULE.matcher(facts.file(Ruleset.RULES).found().orElse(""))
            .results()
            .flatMap(rule -> opening(rule).stream())
            .toList());
  }

  /** Empty if the sources cannot be read: a rule without sources would admit everybody. */
  private static Optional<FirewallPorts> opening(MatchResult rule) {
    List<Subnet> from =
        Stream.ofNullable(rule.group("from"))
            .flatMap(sources -> Stream.of(sources.split(", ")))
            .flatMap(
                source ->
                    IpAddress.parse(source)
                        .map(Subnet::host)
                        .or(() -> Subnet.parse(source))
                        .stream())
            .toList();
    String first = Objects.requireNonNullElse(rule.group("first"), "0");
    return Optional.of(
            new FirewallPorts(
                rule.group("what"),
                FirewallPorts.Transport.valueOf(
                    Objects.requireNonNullElse(rule.group("transport"), "vrrp")
                        .toUpperCase(Locale.ROOT)),
                Integer.parseInt(first),
                Integer.parseInt(Objects.requireNonNullElse(rule.group("last"), first)),
                from))
        .filter(_ -> rule.group("from") == null || !from.isEmpty());
  }

  /** The declared openings, and the installed ones that omitted layers may need. */
  List<FirewallPorts> withOmitted(List<FirewallPorts> declared, Context context) {
    OmittedLayers omitted = OmittedLayers.onAnyNode(context);
    return KeptEntries.merge(
        declared,
        openings,
        rule ->
            isNeeded(rule, omitted, context.cluster())
                && declared.stream().noneMatch(other -> replaces(other, rule)));
  }

  /**
   * The port of a renamed service, or one that {@code firewall} lists, has the declared sources.
   */
  private static boolean replaces(FirewallPorts declared, FirewallPorts rule) {
    return declared.transport() == rule.transport()
        && declared.ports().equals(rule.ports())
        && (declared.from().isEmpty() || declared.from().containsAll(rule.from()));
  }

  /** By the rule's comment. The omitted layer may be on another node, as for Tang. */
  private static boolean isNeeded(FirewallPorts rule, OmittedLayers omitted, Cluster cluster) {
    String layer = rule.layer();
    return switch (rule.purpose()) {
      case DECLARED, TIME, UPS, WIREGUARD -> false;
      case COROSYNC, QNETD, DLM -> omitted.hasAny(Kind.RESOURCE);
      case TANG -> omitted.hasAny(Kind.LUKS);
      case LIVE_MIGRATION -> omitted.hasAny(Kind.VM);
      case DRBD -> omitted.hasResource(layer);
      case GLUSTER -> omitted.hasLayer(layer);
      // the unit of a service does not name its layer, and exports stay with an omitted resource
      case LAYER ->
          omitted.hasLayer(layer)
              || (omitted.hasAny(Kind.SERVICE, Kind.RESOURCE)
                  && cluster.layers().keySet().stream()
                      .map(LayerName::text)
                      .noneMatch(layer::equals));
    };
  }

  /** The ports that these rules would close, as in {@code 443/tcp}. */
  List<String> closedBy(Ruleset wanted) {
    return openings.stream()
        .filter(
            rule ->
                !wanted.includes(rule.transport(), rule.first())
                    || !wanted.includes(rule.transport(), rule.last()))
        .map(
            rule ->
                rule.transport() == FirewallPorts.Transport.VRRP
                    ? "VRRP"
                    : rule.ports() + "/" + rule.transport().word())
        .distinct()
        .toList();
  }
}
