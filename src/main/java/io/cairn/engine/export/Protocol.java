package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Export;
import io.cairn.graph.name.NodeName;
import java.util.List;

/** The part of an {@link ExportServer} that differs between NFS, SMB and iSCSI. */
sealed interface Protocol permits NfsServer, SambaServer, IscsiServer {

  Requirements requirements();

  /** The server's own configuration files, the same on all nodes. */
  List<ManagedFile> configuration();

  /** The unit file or the drop-ins, the same on all nodes. */
  List<ManagedFile> units();

  /** Further units that the package starts, and that must not keep their former settings. */
  default List<String> helpers() {
    return List.of();
  }

  /** Whether the node's files differ in a setting that the server reads only at its start. */
  default boolean needsRestart(NodeFacts facts) {
    return false;
  }

  /** The arguments with which the protocol's script receives an export. */
  List<String> arguments(Export export, NodeName node, Context context);

  /** The address of an export, as a client types it. */
  String location(Export export);

  /** Shell that prints each export of the node's administrator that Cairn's server would end. */
  default String foreignExports() {
    return ":";
  }

  /**
   * Shell that prints each reason why the server would not work on this node, also on a standby.
   */
  default String obstacles() {
    return ":";
  }

  /** Shell that succeeds if the running server works; see {@link HealthCheck#script}. */
  String check();
}
