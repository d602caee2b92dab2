package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Service;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The layers that the key {@code protect} refers to. */
sealed interface Protection permits ProtectedStack {
  Cluster cluster();

  Drbd resource();

  /** The server that has the data. */
  NodeName source();

  List<FileSystem> fileSystems();

  default LayerName name() {
    return resource().name();
  }

  default NodeName peer() {
    return cluster().nodesOf(resource()).stream()
        .filter(node -> !node.equals(source()))
        .findFirst()
        .orElseThrow();
  }

  default List<String> mounts() {
    return fileSystems().stream().map(FileSystem::mount).toList();
  }

  /** The directory on the source with the former settings, and the markers of the stages. */
  default String record() {
    return DrbdPaths.protection(name());
  }

  default List<Service> services() {
    return fileSystems().stream()
        .flatMap(fileSystem -> cluster().above(fileSystem).stream())
        .filter(Service.class::isInstance)
        .map(Service.class::cast)
        .distinct()
        .toList();
  }

  default ResourceView view(Context context) {
    return ResourceView.of(resource(), context, MinorPortAllocation.in(context));
  }

  /** Whether the file has two nodes, these layers with those below them, and no further feature. */
  default boolean hasOnlyStorageAndServices() {
    Cluster cluster = cluster();
    return cluster.nodes().size() == 2
        && cluster.failover() == Failover.MANUAL
        && Stream.of(cluster.backup(), cluster.firewall(), cluster.notifications(), cluster.ups())
            .allMatch(Optional::isEmpty)
        && fileSystems().stream().allMatch(fileSystem -> fileSystem.snapshots().isEmpty())
        && cluster.layers().values().stream()
            .allMatch(
                layer ->
                    fileSystems().stream().anyMatch(cluster.upFrom(layer)::contains)
                        || (layer instanceof Service service && services().contains(service)));
  }

  /** Shell that defines the functions of services.sh. */
  default String serviceFunctions() {
    return Script.of("mounts=@mounts@ record=@record@ resource=@resource@ services=@services@\n")
            .with("mounts", String.join(" ", mounts()))
            .with("record", record())
            .with("resource", name())
            .with(
                "services", services().stream().map(Service::unit).collect(Collectors.joining(" ")))
            .text()
        + script("services.sh").text()
        + "\n";
  }

  static Script script(String name) {
    return Script.resource(Protection.class, name).withoutFinalNewline();
  }

  static String shell(List<Command> commands) {
    return commands.stream().map(Command::toShell).collect(Collectors.joining("\n"));
  }
}
