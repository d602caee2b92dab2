package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.step.Guard;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;

/** The preconditions and postconditions of container steps. */
final class LxcGuards {
  private LxcGuards() {}

  /**
   * Nothing is written below the mount point unless the replicated file system is mounted there.
   */
  static Guard isMounted(FileSystem below, NodeName node, Context context) {
    return Guard.isMounted(below.mount(), context.deviceBelow(below, node));
  }

  /** No other container of that name is registered on the node. */
  static Guard isNoOther(ContainerPaths place) {
    return Guard.that(
        place.link() + " is unused, or already links to this container",
        "[ -L %1$s ] || [ ! -e %1$s ]".formatted(Shell.quote(place.link())));
  }

  static Guard isAbsent(String what, String path) {
    return Guard.that(what, "[ ! -e " + Shell.quote(path) + " ]");
  }

  static Guard isDirectory(String what, String path) {
    return Guard.that(what, "[ -d %1$s ] && [ ! -L %1$s ]".formatted(Shell.quote(path)));
  }

  static Guard isSubvolume(String what, String path) {
    return Guard.that(what, LxcShell.isSubvolume(path));
  }

  static Guard isReadOnlySubvolume(String what, String path) {
    return Guard.that(
        what,
        LxcShell.isSubvolume(path)
            + "\n[ \"$(btrfs property get -ts %s ro)\" = ro=true ]".formatted(Shell.quote(path)));
  }

  /** The container is not running, with or without its unit. */
  static Guard isStopped(Lxc layer) {
    return Guard.that(
        layer.name() + " is not running",
        LxcShell.state(layer)
            + "\n[ \"$state\" = STOPPED ] || [ \"$state\" = none ] || { echo \"the container is $state\"; exit 1; }");
  }

  static Guard isRunning(Lxc layer) {
    return Guard.that(
        layer.name() + " is running",
        LxcShell.state(layer)
            + "\n[ \"$state\" = RUNNING ] || { echo \"the container is $state\"; exit 1; }");
  }

  static Guard hasAddress(Lxc layer, String address) {
    return Guard.that(
        layer.name() + " has the address " + address,
        LxcShell.addresses(layer) + " | grep --quiet --fixed-strings --line-regexp -- " + address);
  }
}
