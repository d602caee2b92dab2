package io.cairn.proposal.audit;

import io.cairn.diagnostic.Finding;
import io.cairn.engine.pacemaker.CibElement;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.proposal.foreign.HeartbeatFiles;
import java.util.ArrayList;
import java.util.List;

/** The entry points of the health check. */
public final class Audit {
  private Audit() {}

  /** All findings about running servers. */
  public static List<Finding> of(ForeignCluster cluster) {
    List<Finding> findings = new ArrayList<>(new ServerAudit(cluster).findings());
    findings.addAll(new DrbdStateAudit(cluster).findings());
    for (DrbdConf.Resource resource : cluster.drbd().resources().values()) {
      DrbdConfAudit audit = new DrbdConfAudit(resource);
      findings.addAll(audit.findings());
      if (cluster.isManaged(resource)) {
        findings.addAll(
            cluster.cib().isPresent()
                ? audit.underPacemaker(
                    cluster.servers().stream().anyMatch(ForeignServer::runsDrbd9))
                : audit.underHeartbeat());
      }
    }
    cluster.cib().ifPresent(cib -> findings.addAll(new PacemakerAudit(cib, cluster).findings()));
    List<CibElement> statuses =
        cluster.servers().stream()
            .filter(server -> server.cib().isPresent())
            .flatMap(server -> server.pacemakerStatus().stream())
            .toList();
    findings.addAll(new PacemakerStatusAudit(statuses).findings());
    for (ForeignServer server : cluster.servers()) {
      findings.addAll(new LvmAudit(server, cluster).findings());
      server
          .heartbeatFiles()
          .filter(files -> files.usesPacemaker() || cluster.cib().isEmpty())
          .ifPresent(
              files -> findings.addAll(new HeartbeatAudit(files, server.authkeys()).findings()));
    }
    return findings.stream().distinct().toList();
  }

  /** The findings that follow from the files of Heartbeat and DRBD alone. */
  public static List<Finding> of(HeartbeatFiles files, String authkeys, DrbdConf drbd) {
    List<Finding> findings = new ArrayList<>(new HeartbeatAudit(files, authkeys).findings());
    for (DrbdConf.Resource resource : drbd.resources().values()) {
      findings.addAll(new DrbdConfAudit(resource).findings());
      findings.addAll(new DrbdConfAudit(resource).underHeartbeat());
    }
    return findings;
  }
}
