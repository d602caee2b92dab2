package io.cairn.failover;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The kinds of cluster that the search covers; variants of a recorded case. */
enum Design {
  MANUAL,
  BMCS,
  BMCS_AND_WITNESS,
  WATCHDOGS,
  BMCS_AND_WATCHDOGS,
  /** Like WATCHDOGS, with failback, and a layer that can fail or be stopped. */
  FAILBACK,
  /** Like MANUAL, but the first node has never had a peer, and the second has a blank replica. */
  FIRST_PEER;

  /** The designs in which all faults are combined. */
  static final Set<Design> WITHOUT_LAYER =
      Collections.unmodifiableSet(EnumSet.range(MANUAL, BMCS_AND_WATCHDOGS));

  static final Path CASE = Path.of("src/test/resources/cases/plan/automatic/witness");
  static final List<NodeName> NODES = List.of(new NodeName("db1"), new NodeName("db2"));
  static final NodeName WITNESS = new NodeName("arbiter");

  boolean isAutomatic() {
    return this != MANUAL && this != FIRST_PEER;
  }

  boolean hasWitness() {
    return isAutomatic() && this != BMCS;
  }

  boolean hasBmcs() {
    return isAutomatic() && this != WATCHDOGS && !hasLayer();
  }

  boolean hasWatchdogs() {
    return this == WATCHDOGS || this == BMCS_AND_WATCHDOGS || hasLayer();
  }

  boolean hasLayer() {
    return this == FAILBACK;
  }

  /**
   * A pattern for the faults that the fencing covers. A BMC loses power with its node. A hang that
   * a watchdog ends is the event {@code reset}.
   */
  String coveredFaults() {
    return hasWatchdogs() ? "(?!pause)" : "(?!power-off db)";
  }

  Cluster cluster() throws IOException {
    String text = Files.readString(CASE.resolve("cluster.yaml"));
    text = hasWitness() ? text : text.replace("witness: arbiter", "");
    text =
        switch (this) {
          case MANUAL, FIRST_PEER -> text.replaceAll(" *fence: .*\n|failover: .*", "");
          case BMCS, BMCS_AND_WITNESS -> text.replace(", watchdog]", "]");
          case WATCHDOGS -> text.replaceAll("fence: .*", "fence: watchdog");
          case BMCS_AND_WATCHDOGS -> text;
          case FAILBACK -> text.replaceAll("fence: .*", "fence: watchdog") + "failback: true\n";
        };
    return switch (ClusterFile.parse("cluster.yaml", text)) {
      case ParseResult.Parsed(var file) -> file.cluster();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems);
    };
  }
}
