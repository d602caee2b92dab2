package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.contract.Engines;
import io.cairn.diagnostic.Finding;
import io.cairn.proposal.AdoptionProposal;
import io.cairn.proposal.audit.Audit;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignProbes;
import java.util.List;
import java.util.Optional;

/**
 * {@code cairn adopt}: checks and describes a cluster that Cairn did not build. It only reads.
 *
 * @param hosts the servers, as ssh(1) takes them
 * @param name the cluster's name; in the lab, that of the lab
 */
public record AdoptCluster(Invocation invocation, List<String> hosts, Optional<String> name) {
  /** The engines whose probes make up the survey. */
  public static final Engines ENGINES = new Engines(List.of(new ForeignProbes()));

  public AdoptCluster {
    hosts = List.copyOf(hosts);
  }

  /** Runs the health check alone. */
  public Conversion check() {
    return new Conversion(Audit.of(survey()), Optional.empty());
  }

  /** Runs the health check, and writes the cluster file. */
  public Conversion describe() {
    invocation.source().requireNew();
    ForeignCluster cluster = survey();
    List<Finding> findings = Audit.of(cluster);
    if (cluster.servers().stream().anyMatch(server -> !server.unknown().isEmpty())) {
      invocation.reporter().findings(findings);
      throw new UserException("no file was written, because the survey is incomplete.");
    }
    if (cluster.drbd().resources().isEmpty() && cluster.managed().isEmpty()) {
      invocation.reporter().findings(findings);
      throw new UserException(
          "no file was written: these servers have no DRBD resource and no cluster manager. For a new cluster: cairn init");
    }
    return new Conversion(
        findings,
        Optional.of(
            Conversion.Written.to(invocation.source(), AdoptionProposal.of(cluster, name))));
  }

  /** Surveys the servers. A probe that does not answer becomes a finding. */
  public ForeignCluster survey() {
    if (hosts.isEmpty()) {
      throw new UserException(
          "name all nodes of the cluster, as in: cairn adopt root@10.1.0.5 root@10.1.0.6");
    }
    return new ForeignCluster(
        new NamedServers(invocation.with(ENGINES), hosts, name)
            .survey(session -> session.connection().survey()));
  }
}
