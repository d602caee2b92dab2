package io.cairn.engine.drbd.command;

import io.cairn.contract.FencePeer;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Fence;
import io.cairn.graph.policy.Failover;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The handlers that DRBD runs on a lost connection when failover is automatic. */
public record FencePeerHandlers(Drbd resource, Cluster cluster) {
  /** The resource's handlers section, with the fencing handlers added. */
  public Optional<String> with(Optional<String> handlers) {
    if (cluster.failover(resource) == Failover.MANUAL) {
      return handlers;
    }
    List<NodeName> nodes = cluster.nodesOf(resource);
    String line =
        "    fence-peer \"/bin/sh %s %s %s%s\";\n"
            .formatted(
                FencePeer.SCRIPT,
                resource.name(),
                nodes.stream().map(NodeName::text).collect(Collectors.joining(" ")),
                resource.isShared() ? " both" + headStart(nodes) : "");
    return Optional.of(
        handlers
            .map(section -> section.replaceFirst("handlers \\{\n", "handlers {\n" + line))
            .orElse("  handlers {\n" + line + "  }\n"));
  }

  /** The second node must not fence while the cloud is still powering it off. */
  private String headStart(List<NodeName> nodes) {
    boolean isInCloud =
        nodes.stream()
            .flatMap(node -> cluster.node(node).fencing().devices().stream())
            .anyMatch(device -> device.protocol() instanceof Fence.Protocol.OpenStack);
    return isInCloud ? " " + FencePeer.CLOUD_SECONDS : "";
  }
}
