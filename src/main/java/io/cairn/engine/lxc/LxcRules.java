package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.UndeclaredLayer;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for container problems that a plan does not repair. */
final class LxcRules {
  private LxcRules() {}

  static List<Finding> of(Context context) {
    List<Finding> findings = new ArrayList<>();
    for (Lxc layer : LxcProbes.all(context.cluster())) {
      findings.addAll(of(layer, context));
    }
    LxcProbes.all(context.cluster()).stream()
        .flatMap(layer -> writable(layer, context))
        .distinct()
        .forEach(findings::add);
    return List.copyOf(findings);
  }

  static List<Finding> of(Lxc layer, Context context) {
    List<Finding> findings = new ArrayList<>();
    runsTwice(layer, context).ifPresent(findings::add);
    IdRange ids = SubIdAllocation.choose(context);
    for (NodeName node : context.cluster().nodesOf(layer)) {
      context.facts(node).ifPresent(facts -> findings.addAll(on(layer, node, context, facts, ids)));
    }
    return List.copyOf(findings);
  }

  private static List<Finding> on(
      Lxc layer, NodeName node, Context context, NodeFacts facts, IdRange ids) {
    List<Finding> findings = new ArrayList<>();
    ContainerFacts seen = ContainerFacts.of(layer, node, context, facts);
    ContainerPaths place = ContainerPaths.of(layer, context.cluster());
    if (seen.root() == ContainerFacts.Root.LOST) {
      findings.add(lost(layer, node, place));
    }
    if (seen.root() == ContainerFacts.Root.ABSENT) {
      missingImage(layer, node, facts).ifPresent(findings::add);
    }
    if (seen.isNameTaken()) {
      findings.add(otherContainer(layer, node, place));
    }
    if (seen.root() != ContainerFacts.Root.UNKNOWN) {
      otherIds(layer, node, context, facts).ifPresent(findings::add);
      facts
          .file(place.config())
          .found()
          .flatMap(ContainerConfig::origin)
          .filter(image -> !image.equals(layer.image()))
          .ifPresent(image -> findings.add(otherImage(layer, node, image)));
    }
    if (LxcEngine.isUnprivileged(layer)) {
      SubIdAllocation.of(facts)
          .otherOwner(ids)
          .ifPresent(owner -> findings.add(takenIds(node, ids, owner)));
    }
    return findings;
  }

  private static Optional<Finding> runsTwice(Lxc layer, Context context) {
    List<NodeName> nodes =
        context.cluster().nodesOf(layer).stream()
            .filter(
                node ->
                    context
                        .facts(node)
                        .filter(f -> ContainerFacts.of(layer, node, context, f).isUp())
                        .isPresent())
            .toList();
    if (nodes.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LXC_RUNS_TWICE)
            .at(Location.of(layer.name()))
            .saw("running on " + nodes, "on one node")
            .because(
                "Both instances use the same IP address, and their data diverges.",
                "Stop the container immediately on the node that is not primary:\nsystemctl stop "
                    + ContainerUnit.name(layer)));
  }

  private static Stream<Finding> writable(Lxc layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .flatMap(
            node ->
                context.facts(node).stream()
                    .flatMap(f -> ContainerFacts.of(layer, node, context, f).writable().stream())
                    .map(path -> writable(node, path)));
  }

  private static Finding writable(NodeName node, String path) {
    return Finding.warning(Code.LXC_WRITABLE_DIRECTORY)
        .at(Location.on(node, path))
        .saw("writable by users other than root", "a directory that only root can write to")
        .because(
            "Root starts the containers in this directory, and a container's configuration can run any command on the node.",
            "If a service needs this directory, give that service a separate file system. Then:\nchown root "
                + path
                + " && chmod go-w "
                + path);
  }

  private static Finding lost(Lxc layer, NodeName node, ContainerPaths place) {
    return Finding.error(Code.LXC_ROOTFS_MISSING)
        .at(Location.on(node, place.rootfs()))
        .saw("no root file system next to " + place.config(), "the container's files")
        .because(
            "Cairn creates containers atomically, so the root file system was moved or deleted. Recreating it would hide the loss.",
            "Restore a snapshot, or move the remaining files away so that Cairn recreates the container:\ncairn snapshot list "
                + layer.name()
                + "\nmv "
                + place.home()
                + " "
                + place.home()
                + ".old");
  }

  private static Optional<Finding> missingImage(Lxc layer, NodeName node, NodeFacts facts) {
    return facts
        .reply(LxcProbes.image(layer.image()))
        .filter(reply -> !reply.ok())
        .map(
            _ ->
                Finding.error(Code.LXC_IMAGE_NOT_FOUND)
                    .at(Location.on(node, layer.image()))
                    .saw("no such file", "a tarball of a root file system")
                    .because(
                        layer.name() + " is created from this image.",
                        "Copy the image to the node:\nscp FILE " + node + ":" + layer.image()));
  }

  private static Finding otherContainer(Lxc layer, NodeName node, ContainerPaths place) {
    return Finding.error(Code.LXC_NAME_TAKEN)
        .at(Location.on(node, place.link()))
        .saw("a container that Cairn did not create", "a link to " + place.home())
        .because(
            "Cairn does not modify containers that it did not create.",
            "Rename one of the two, for example the existing container:\nlxc-copy --rename --name="
                + layer.name()
                + " --newname="
                + layer.name()
                + "-old");
  }

  private static Optional<Finding> otherIds(
      Lxc layer, NodeName node, Context context, NodeFacts facts) {
    ContainerPaths place = ContainerPaths.of(layer, context.cluster());
    Optional<String> config = facts.file(place.config()).found();
    boolean mapped = config.filter(text -> text.contains("lxc.idmap")).isPresent();
    if (config.isEmpty() || mapped == LxcEngine.isUnprivileged(layer)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.LXC_PRIVILEGE_CHANGED)
            .at(Location.on(node, place.home()))
            .saw(
                mapped ? "an unprivileged container" : "a privileged container",
                mapped ? "a privileged one" : "an unprivileged one")
            .because(
                "The owners of all its files belong to a different UID range, and Cairn does not remap them.",
                "Revert the change, or create a new container under another name."));
  }

  private static Finding otherImage(Lxc layer, NodeName node, String image) {
    return Finding.warning(Code.LXC_IMAGE_CHANGED)
        .at(Location.on(node, layer.name()))
        .saw("created from " + image, layer.image())
        .because(
            "The image is used only when a container is created. This container keeps its files.",
            "Upgrade the container from inside, or declare 'image: "
                + image
                + "'. To recreate the container, save its data, then:\n  "
                + UndeclaredLayer.destroy(layer.name().text())
                + "\n  cairn apply");
  }

  private static Finding takenIds(NodeName node, IdRange ids, String owner) {
    return Finding.error(Code.LXC_UID_RANGE_TAKEN)
        .at(Location.on(node, "/etc/subuid"))
        .saw(
            owner + " has the subordinate IDs from " + ids.start() + " upward",
            "a range that belongs to root or is unallocated on all nodes")
        .because(
            "That user would own the containers' files. Existing containers already use this range.",
            "Give that user another range in /etc/subuid and /etc/subgid.");
  }
}
