package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.RootDirectory;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;

/**
 * The paths of a container.
 *
 * @param below its backing file system layer
 */
record ContainerPaths(LayerName name, FileSystem below) {
  /** The default path of the LXC tools (lxc.system.conf(5), {@code lxc.lxcpath}). */
  static final String REGISTRY = "/var/lib/lxc";

  /** The name of the file that records the image, next to the root file system. */
  static final String ORIGIN = "made-from";

  static ContainerPaths of(Lxc layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .findFirst()
        .map(below -> new ContainerPaths(layer.name(), below))
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "This is a bug in Cairn: " + layer.name() + " over no file system"));
  }

  /** A container's backing layer, as the cluster file names it. */
  static LayerName overName(Lxc layer) {
    return layer.over().parts().stream()
        .filter(Below.OnLayer.class::isInstance)
        .map(part -> ((Below.OnLayer) part).name())
        .findFirst()
        .orElseThrow();
  }

  /** Whether the root file system is a subvolume, which can be snapshotted and cloned. */
  boolean hasSubvolumes() {
    return below.format() == FileSystemFormat.BTRFS;
  }

  String mount() {
    return below.mount();
  }

  /** The directory of all containers on the file system. */
  RootDirectory containers() {
    return new RootDirectory(mount(), "lxc");
  }

  /** The directory of snapshots and their markers. */
  RootDirectory own() {
    return new RootDirectory(mount(), ".cairn");
  }

  String all() {
    return containers().path();
  }

  String home() {
    return all() + "/" + name;
  }

  String rootfs() {
    return home() + "/rootfs";
  }

  String config() {
    return home() + "/config";
  }

  /** The file that records the image from which the container was created. */
  String origin() {
    return home() + "/" + ORIGIN;
  }

  /** The directory in which the container is unpacked; its content is incomplete. */
  String unfinished() {
    return all() + "/.cairn-new-" + name;
  }

  /** The directory to which the container is moved before deletion. */
  String condemned() {
    return all() + "/.cairn-gone-" + name;
  }

  /** A restored root file system that has not been moved into place yet. */
  String restored() {
    return home() + "/rootfs.cairn-restored";
  }

  /** The root file system that a restored one has replaced. */
  String replaced() {
    return home() + "/rootfs.cairn-replaced";
  }

  /** The directory of the container's snapshots. */
  String snapshots() {
    return mount() + "/.cairn/snapshots/" + name;
  }

  /** The directory of the markers of scheduled snapshots. */
  String schedules() {
    return mount() + "/.cairn/schedules/" + name;
  }

  /** The symbolic link that registers the container with LXC. */
  String link() {
    return REGISTRY + "/" + name;
  }

  /** A copy of the configuration with which the container was started; gone after a reboot. */
  String started() {
    return "/run/cairn/lxc/" + name + ".config";
  }

  /** Whether the file system is mounted on the node, from the planned device. */
  boolean isMounted(NodeFacts facts, NodeName node, Context context) {
    DevicePath device = context.deviceBelow(below, node);
    return facts
        .mounts()
        .at(mount())
        .filter(mount -> DevicePath.isValid(mount.source()))
        .flatMap(mount -> facts.blocks().at(new DevicePath(mount.source())))
        .filter(found -> facts.blocks().at(device).filter(found::equals).isPresent())
        .isPresent();
  }
}
