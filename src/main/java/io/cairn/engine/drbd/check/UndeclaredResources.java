package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.UndeclaredLayer;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The resources whose files Cairn wrote, and that are no longer declared on that node. */
record UndeclaredResources(NodeName node, Context context, DrbdFacts facts) {

  /** Omits resources whose disk is now declared for another resource: that is a separate error. */
  List<Finding> findings() {
    List<DevicePath> disks =
        DeclaredResources.on(context.cluster(), node).stream()
            .map(resource -> context.deviceBelow(resource, node))
            .toList();
    return Stream.concat(
            files()
                .filter(file -> disks.stream().noneMatch(disk -> names(file, disk)))
                .map(this::finding),
            needingPacemaker())
        .toList();
  }

  private Stream<Finding> needingPacemaker() {
    return OmittedLayers.on(node, context)
        .resources()
        .filter(
            _ -> facts.isDecidedByPacemaker() && context.cluster().failover() == Failover.MANUAL)
        .map(
            unit ->
                OmittedLayers.refusal(
                    node,
                    unit,
                    "Manual failover stops Pacemaker, without which this resource would suspend its I/O when it loses its peer."));
  }

  private Stream<ResourceFile> files() {
    List<String> declared =
        DeclaredResources.on(context.cluster(), node).stream()
            .map(resource -> DrbdPaths.resource(resource.name()))
            .toList();
    return facts.files().stream()
        .filter(file -> file.isOurs() && !file.resources().isEmpty())
        .filter(file -> !declared.contains(file.path()));
  }

  private static boolean names(ResourceFile file, DevicePath disk) {
    return file.effective().contains(" disk " + disk + ";");
  }

  private Finding finding(ResourceFile file) {
    String name = String.join(", ", file.resources());
    String devices =
        file.minors().stream()
            .map(minor -> "/dev/drbd" + minor)
            .flatMap(
                device ->
                    Stream.concat(
                        Stream.of(device),
                        facts.node().blocks().behind(device).stream()
                            .flatMap(found -> BlockDevices.mounted(found).stream())))
            .collect(Collectors.joining(", "));
    boolean isElsewhere =
        DeclaredResources.all(context.cluster()).stream()
            .anyMatch(resource -> resource.name().text().equals(name));
    return UndeclaredLayer.finding(
        Code.DRBD_UNDECLARED,
        node + ": " + name,
        "a DRBD resource, " + devices,
        isElsewhere
            ? "The file declares it, but not for " + node + ". Add the node to the layer again."
            : UndeclaredLayer.putBack(name));
  }

  /** A disk that is now declared for another resource holds the metadata of an undeclared one. */
  static Optional<Finding> onDisk(Drbd layer, ResourceView.OnNode on, Context context) {
    DevicePath disk = context.deviceBelow(layer, on.node());
    return new UndeclaredResources(on.node(), context, on.facts())
        .files()
        .filter(file -> names(file, disk))
        .findFirst()
        .map(file -> String.join(", ", file.resources()))
        .map(
            name ->
                Finding.error(Code.DRBD_OTHER_RESOURCE)
                    .at(Location.replica(layer.name(), on.node()).within(disk))
                    .saw("the replica of " + name + ", which Cairn created", "a blank disk")
                    .because("A resource cannot be renamed.", UndeclaredLayer.nameAgain(name)));
  }
}
