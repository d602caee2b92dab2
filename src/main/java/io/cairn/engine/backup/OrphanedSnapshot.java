package io.cairn.engine.backup;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;

/**
 * The snapshot that a backup was reading when its node died. The next backup on that node would
 * remove it, but after a failover none runs there.
 */
record OrphanedSnapshot(LayerName group, LayerName layer) {
  /** Prints {@code left:LAYER GROUP}. A running backup holds the lock. */
  static final String FIND =
      """
      for copy in /dev/*/cairn-backup-*; do
        [ -b "$copy" ] || continue
        of=${copy##*/cairn-backup-}
        [ ! -e "/run/cairn/backup/$of.lock" ] || flock --nonblock "/run/cairn/backup/$of.lock" true || continue
        echo "left:$of $(lvs --noheadings --options vg_name --select lv_tags=cairn-backup -- "$copy" 2> /dev/null)"
      done""";

  private String volume() {
    return group + "/cairn-backup-" + layer;
  }

  Finding finding(NodeName node) {
    return Finding.warning(Code.BACKUP_LEFTOVER_SNAPSHOT)
        .at(Location.on(node, layer))
        .saw(volume(), "no snapshot while no backup is running")
        .because(
            "The snapshot slows down writes, and uses more space with each change.", "cairn apply");
  }

  Step removal(NodeName node) {
    return Step.node("backup", "remove-snapshot-" + layer, node)
        .says("Remove the snapshot " + volume(), "its backup was interrupted")
        .mark(PlanSymbol.DESTROY)
        .runs(
            Command.script(
                """
                mkdir -p /run/cairn/backup
                flock --nonblock --verbose /run/cairn/backup/%s.lock \\
                  lvremove --yes --select lv_tags=cairn-backup -- %s"""
                    .formatted(layer, volume())))
        .build();
  }
}
