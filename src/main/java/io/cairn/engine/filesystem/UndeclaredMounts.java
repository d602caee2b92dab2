package io.cairn.engine.filesystem;

import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The mounts, on one node, of layers that have no declared upper layer. Either the file system was
 * removed from the cluster file or it was mounted manually; the survey does not tell which.
 */
record UndeclaredMounts(NodeName node, Context context, NodeFacts facts) {

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (Layer layer : context.cluster().bottomUpOn(node)) {
      // an existing device is the administrator's to mount
      if (context.above(layer, node).isEmpty() && !layer.isExisting()) {
        context
            .engines()
            .of(layer, BlockProvider.class)
            .flatMap(engine -> engine.device(layer, node, context))
            .flatMap(facts.blocks()::at)
            .flatMap(this::mount)
            .ifPresent(mount -> findings.add(finding(layer, mount)));
      }
    }
    return findings;
  }

  private Optional<Mounts.Mount> mount(Device device) {
    return facts.mounts().all().stream()
        .filter(mount -> facts.blocks().behind(mount.source()).equals(Optional.of(device)))
        .findFirst();
  }

  private Finding finding(Layer layer, Mounts.Mount mount) {
    return Finding.warning(Code.FS_UNDECLARED)
        .at(Location.on(node, mount.target()))
        .saw(mount.type() + " on " + layer.name(), "a layer over " + layer.name())
        .because(
            "The file system stays mounted, and blocks moving, shrinking or removing "
                + layer.name()
                + ".",
            "If Cairn created the file system, put its line back into the file, either to"
                + " keep it or to remove it with 'cairn destroy'. The layer's name is the label; on"
                + " "
                + node
                + ":\n  lsblk --fs "
                + mount.source());
  }
}
