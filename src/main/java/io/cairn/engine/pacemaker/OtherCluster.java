package io.cairn.engine.pacemaker;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a cluster that the setup of Corosync and Pacemaker would stop. */
final class OtherCluster {
  /** Debian's own corosync.conf has one node, on the loopback address. */
  private static final Pattern MEMBER =
      Pattern.compile("(?m)^\\s*(?:ring0_addr|bindnetaddr|memberaddr):\\s*+(?!127\\.)(\\S+)");

  private OtherCluster() {}

  static Optional<Finding> on(NodeName node, NodeFacts facts) {
    PacemakerFacts seen = PacemakerFacts.of(facts);
    String file = facts.file(CorosyncConfig.PATH).found().orElse("");
    if (seen.decides() || file.startsWith(ManagedFile.HEADER)) {
      return Optional.empty();
    }
    String found =
        Stream.concat(
                MEMBER.matcher(file).results().map(member -> "member " + member.group(1)),
                seen.configuration().stream()
                    .flatMap(cib -> cib.all("primitive").stream())
                    .map(it -> "resource " + it.attribute("id")))
            .collect(Collectors.joining(", "));
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.HA_FOREIGN_CLUSTER)
                .at(Location.of(node))
                .saw(found, "no cluster, or that of Cairn")
                .because(
                    "Automatic failover replaces corosync.conf and restarts Pacemaker, which would stop the resources of that cluster.",
                    "Use 'failover: manual', or take a DRBD cluster over with 'cairn adopt'. If that cluster is no longer needed, stop it, and remove corosync.conf and /var/lib/pacemaker/cib/* from each node."));
  }
}
