package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.contract.timeout.KillReport;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.service.InstalledService;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Service;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.proposal.MountInspection;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The layers that the key {@code protect} refers to. */
sealed interface Protection permits ProtectedStack, CopiedStack {
  /** Empty without the key, or if the resource has neither shape. */
  static Optional<Protection> of(Cluster cluster) {
    return ProtectedStack.of(cluster).<Protection>map(it -> it).or(() -> CopiedStack.of(cluster));
  }

  /** The resource with two replicas that the key names. */
  static Optional<Drbd> resourceOf(Cluster cluster) {
    return DeclaredResources.all(cluster).stream()
        .filter(resource -> cluster.protects().equals(Optional.of(resource.name())))
        .filter(resource -> cluster.nodesOf(resource).size() == 2 && !cluster.adopts())
        .findFirst();
  }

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

  /** The first mount point, which stands for all in the guard of a job. */
  default String mount() {
    return mounts().getFirst();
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

  /** A reinstalled source has no resource file either, but its peer has the data. */
  default boolean isUnreplicated(Context context) {
    ResourceView view = view(context);
    return view.file(source()).isEmpty() && view.on(peer()).filter(on -> !on.isNew()).isEmpty();
  }

  /** A cause of refusal for each service that has the data in use, and is no layer. */
  default Stream<String> undeclaredUsers(MountInspection seen) {
    return seen.users().stream()
        .map(MountInspection.User::unit)
        .filter(unit -> !seen.idleUnits().contains(unit))
        .filter(unit -> services().stream().noneMatch(service -> service.unit().equals(unit)))
        .map(unit -> unit + " depends on it, and has no layer");
  }

  /** The steps that make the services on the source depend on the data; a reload must follow. */
  default List<Step> registrations(Context context) {
    return services().stream()
        .flatMap(
            service ->
                new InstalledService(service, cluster()).register(source(), context).stream())
        .toList();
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
        + serviceLibrary()
        + "\n";
  }

  /** The text of services.sh, without its inputs. */
  static String serviceLibrary() {
    return script("services.sh")
        .withShell("reportedStop", KillReport.around("systemctl stop -- \"$@\"").indent(2).strip())
        .text();
  }

  static Script script(String name) {
    return Script.resource(Protection.class, name).withoutFinalNewline();
  }

  static String shell(List<Command> commands) {
    return commands.stream().map(Command::toShell).collect(Collectors.joining("\n"));
  }
}
