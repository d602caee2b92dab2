package io.cairn.failover;

import io.cairn.contract.DiskState;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.pacemaker.InstalledFiles;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What all states of one search share. */
final class Model {
  final Design design;
  final ScriptRuns scripts;
  final Scheduler scheduler;
  final CommandPlans commands;
  final boolean panicsWithoutQuorum;
  final Set<DrbdTransition> transitions = new HashSet<>();

  /**
   * The runs must be of the product's scripts. Several searches may share them, and the scheduler's
   * results.
   */
  Model(Design design, Product product, ScriptRuns scripts, Map<String, Integer> placements)
      throws IOException {
    Cluster cluster = design.cluster();
    this.design = design;
    this.scripts = scripts;
    // placement does not depend on the fence devices
    this.scheduler =
        new Scheduler(
            product
                .cib()
                .apply(
                    InstalledFiles.cib(design.hasLayer() ? cluster : Design.WATCHDOGS.cluster())),
            placements);
    this.commands = new CommandPlans(cluster, product);
    this.panicsWithoutQuorum =
        design.isAutomatic()
            && product.cib().apply(InstalledFiles.cib(cluster)).contains("\"suicide\"");
  }

  /** Two nodes that have just booted. The first was active before. */
  ModelWorld booted() {
    ModelLog log = ModelLog.empty();
    NodeFiles none = scripts.noFiles;
    ModelWorld world =
        new ModelWorld(
            this,
            List.of(
                new ModelNode(
                    0, new ModelReplica(log), none.of(Map.of(NodeFiles.MARK, "since now\n"))),
                new ModelNode(1, new ModelReplica(log), none)));
    if (design == Design.FIRST_PEER) {
      beginAlone(world);
    }
    world.nodes.forEach(world::boot);
    return world;
  }

  private static void beginAlone(ModelWorld world) {
    ModelNode first = world.nodes.getFirst();
    first.isSingle = true;
    first.replica.bitmapUuid = world.freshUuid();
    world.tools(first).run(DrbdCommands.markAlone(new LayerName("r0")).toShell());
    ModelReplica blank = world.peer(first).replica;
    blank.currentUuid = 0;
    blank.savedDisk = DiskState.INCONSISTENT;
    blank.hasAllWrites = false;
  }
}
