package io.cairn.engine.pacemaker;

import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import java.util.List;

/** What Cairn installs for automatic failover, for tests outside this package. */
public final class InstalledFiles {
  private InstalledFiles() {}

  /** The scripts that decide about a replica. */
  public static List<ManagedFile> scripts(Cluster cluster) {
    return Scripts.deciding(new Members(cluster));
  }

  /** The configuration section of the CIB. */
  public static String cib(Cluster cluster) {
    return new Cib(new Members(cluster), OperationTimeouts.USUAL, OmittedResources.NONE)
        .configuration()
        .text();
  }
}
