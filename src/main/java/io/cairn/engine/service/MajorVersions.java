package io.cairn.engine.service;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.Context;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a standby whose packages are too old for the data that the active node writes. */
record MajorVersions(Layer.Service layer, Context context) {
  /**
   * After the epoch (deb-version(7)), the first two of at least three numbers, as in MariaDB
   * 10.11.6 and Redis 7.2.4; otherwise the first number.
   */
  private static final Pattern MAJOR =
      Pattern.compile("(?:\\d+:)?(\\d{1,9})(?:\\.(\\d{1,9})\\.\\d)?");

  /**
   * Only a node that serves clients is a reference, so a failed upgrade can be moved back. Major
   * versions of PostgreSQL are installed side by side; see {@link PostgresqlClusters}.
   */
  Optional<Finding> finding(NodeName node) {
    if (!ServiceUnit.hasMovingData(layer, context.cluster())
        || PostgresqlClusters.appliesTo(layer, context.cluster())
        || context.facts(node).isEmpty()) {
      return Optional.empty();
    }
    return context.activeOn(layer).stream()
        .filter(
            active ->
                context
                    .facts(active)
                    .filter(facts -> ServiceFacts.of(layer, facts).answers())
                    .isPresent())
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

  private Stream<String> older(NodeName node, NodeName active) {
    Drift drift = new Drift(layer, context);
    Map<String, String> newer = drift.versions(active);
    return new TreeMap<>(drift.versions(node))
        .entrySet().stream()
            .filter(
                here ->
                    Arrays.compare(
                            major(here.getValue()), major(newer.getOrDefault(here.getKey(), "")))
                        < 0)
            .map(
                here ->
                    "%s is %s here and %s on %s"
                        .formatted(
                            here.getKey(), here.getValue(), newer.get(here.getKey()), active));
  }

  private static int[] major(String version) {
    Matcher found = MAJOR.matcher(version);
    return found.lookingAt()
        ? Stream.of(found.group(1), found.group(2))
            .filter(Objects::nonNull)
            .mapToInt(Integer::parseInt)
            .toArray()
        : new int[0];
  }
}
