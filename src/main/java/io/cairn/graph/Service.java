package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Rehearsal;
import java.util.List;
import java.util.Optional;

/**
 * A systemd service, which runs where the layers below are active. Without any, it runs on all its
 * declared nodes.
 *
 * @param unit the unit name, as in {@code postgresql.service}
 * @param packages the packages that provide it; none if it is already installed
 * @param ready the readiness check; empty if an active unit is enough
 * @param files its configuration files
 * @param nodeSpecific the files and directories that are meant to differ between its nodes
 * @param local the paths at which each node is meant to have its own data
 */
public record Service(
    LayerName name,
    Below over,
    List<NodeName> declaredNodes,
    String unit,
    List<String> packages,
    Optional<Readiness> ready,
    Timeouts timeouts,
    Optional<LayerName> yields,
    List<ServiceFile> files,
    List<String> nodeSpecific,
    List<String> local,
    Optional<Rehearsal> rehearsal)
    implements Application {
  public Service {
    declaredNodes = List.copyOf(declaredNodes);
    files = List.copyOf(files);
    nodeSpecific = List.copyOf(nodeSpecific);
    local = List.copyOf(local);
    packages = List.copyOf(packages);
  }

  @Override
  public Optional<String> label() {
    return Optional.of(unit);
  }

  @Override
  public String type() {
    return "service";
  }
}
