package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a standby whose packages are too old for the data that the active node writes. */
record MajorVersions(Service layer, Context context) {
  /** The first two numbers after the epoch (deb-version(7)). */
  private static final Pattern NUMBERS = Pattern.compile("(?:\\d+:)?(\\d{1,9})(?:\\.(\\d{1,9}))?");

  /** Their data format can change with the second number, as from MariaDB 10.6 to 10.11. */
  private static final Pattern TWO_NUMBERS =
      Pattern.compile("(?:mariadb|mysql|redis|valkey)(?:-.*)?");

  /**
   * Only a node that serves clients is a reference, so a failed upgrade can be moved back. Major
   * versions of PostgreSQL are installed side by side; see {@link PostgresqlClusters}.
   */
  Optional<Finding> finding(NodeName node) {
    return references(node)
        .flatMap(active -> older(node, active))
        .findFirst()
        .map(
            seen ->
                Finding.warning(Code.SERVICE_OLDER_VERSION)
                    .at(Location.on(node, layer.name()))
                    .saw(seen, "at least the major version of the active node")
                    .because(
                        "After a failover, the older version may refuse or damage the data that the newer one has written.",
                        "Give both nodes the same package sources, then:\n  cairn upgrade "
                            + node));
  }

  /**
   * Release notes of Debian 13, on major version upgrades of MariaDB. A move shuts down cleanly.
   */
  Optional<Finding> crashRecovery(NodeName node) {
    return references(node)
        .filter(active -> older(active, node).anyMatch(seen -> seen.startsWith("mariadb")))
        .findFirst()
        .map(
            active ->
                Finding.warning(Code.SERVICE_NO_CRASH_RECOVERY)
                    .at(Location.on(node, layer.name()))
                    .saw("a newer major version than on " + active, "the same major version")
                    .because(
                        "MariaDB upgrades its data only after a clean shutdown. After a crash, only the older version can start.",
                        "Finish the upgrade, or move the service to the newer version:\n  cairn move %s %s"
                            .formatted(layer.name(), node)));
  }

  private Stream<NodeName> references(NodeName node) {
    if (!ServiceUnit.hasMovingData(layer, context.cluster())
        || PostgresqlClusters.appliesTo(layer, context.cluster())
        || context.facts(node).isEmpty()) {
      return Stream.empty();
    }
    return context.activeOn(layer).stream()
        .filter(
            active ->
                context
                    .facts(active)
                    .filter(facts -> ServiceFacts.of(layer, facts).answers())
                    .isPresent());
  }

  /** Shell that prints the major versions of the declared packages. */
  static String fingerprint(Service layer) {
    return layer.packages().stream()
        .map(
            name ->
                "dpkg-query --show --showformat='${Version}' -- %s | sed 's/.*://' | grep -o '[0-9]*' | head -n %d"
                    .formatted(Shell.quote(name), majorNumbers(name)))
        .collect(Collectors.joining("\n"));
  }

  private static int majorNumbers(String name) {
    return TWO_NUMBERS.matcher(name).matches() ? 2 : 1;
  }

  private Stream<String> older(NodeName one, NodeName other) {
    Drift drift = new Drift(layer, context);
    Map<String, String> newer = drift.versions(other);
    Map<String, String> here = drift.versions(one);
    return here.keySet().stream()
        .sorted()
        .filter(name -> layer.packages().contains(name) || name.endsWith("-server"))
        .filter(name -> Arrays.compare(major(name, here), major(name, newer)) < 0)
        .map(
            name ->
                "%s is %s here and %s on %s"
                    .formatted(name, here.get(name), newer.get(name), other));
  }

  private static int[] major(String name, Map<String, String> versions) {
    Matcher found = NUMBERS.matcher(versions.getOrDefault(name, ""));
    return found.lookingAt()
        ? Stream.of(found.group(1), found.group(2))
            .limit(majorNumbers(name))
            .filter(Objects::nonNull)
            .mapToInt(Integer::parseInt)
            .toArray()
        : new int[0];
  }
}
