package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.readiness.Monitored;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layers that can start only after a reboot: Xen guests. Pacemaker must not get them earlier,
 * because each failed start bans their whole DRBD resource from a node.
 */
record PendingReboot(Context context, Members members) {
  /** Whether the setup of Pacemaker is left to the first {@code apply} after the reboot. */
  boolean postponesSetup() {
    return canWait()
        && layers()
            .anyMatch(
                layer ->
                    context.cluster().nodesOf(layer).stream()
                        .anyMatch(node -> awaitsReboot(layer, node)));
  }

  /** The errors for layers that Pacemaker would fail to start on their active node. */
  List<Finding> refusals() {
    if (canWait()) {
      return List.of();
    }
    return layers()
        .flatMap(
            layer ->
                context.activeOn(layer).stream()
                    .filter(node -> awaitsReboot(layer, node))
                    .map(node -> refusal(layer, node)))
        .toList();
  }

  /** GFS2 cannot wait, because it needs Corosync to mount. */
  private boolean canWait() {
    return members.resources().stream().noneMatch(Drbd::isShared)
        && members.nodes().stream()
            .flatMap(node -> context.facts(node).stream())
            .noneMatch(facts -> PacemakerFacts.of(facts).decides());
  }

  private Stream<Layer> layers() {
    return members.resources().stream()
        .flatMap(resource -> context.cluster().upFrom(resource).stream())
        .distinct();
  }

  private boolean awaitsReboot(Layer layer, NodeName node) {
    return context.engines().of(layer) instanceof Monitored engine
        && engine.awaitsReboot(layer, node, context);
  }

  private static Finding refusal(Layer layer, NodeName node) {
    return Finding.error(Code.HA_NEEDS_REBOOT)
        .at(Location.on(node, layer.name()))
        .saw("Linux without a hypervisor", "Linux as Xen's dom0")
        .because(
            "Pacemaker would fail to start the VM, and then stop all layers of its DRBD resource.",
            "Install Xen on each node of the VM, and reboot one node at a time:\n  apt-get install xen-system-amd64 grub-xen-host");
  }
}
