package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;

/** A logical volume of the administrator's that becomes Cairn's while it is in use. */
public record AdoptedVolume(LogicalVolume volume, NodeName node, Context context) {
  /**
   * Tags and extends the volume, in a script that has its device in {@code $disk}.
   *
   * @param onceExtended runs only if the volume was smaller
   */
  public Step extend(Size size, Command onceExtended) {
    return Step.layer(volume.name(), "adopt", node)
        .says("Tag " + volume.name() + ", and extend it", "the file declares " + volume.size())
        .guard(VgPlanner.guards(VgLayers.of(volume, context.cluster()), context).isOurs())
        .runs(extension("lvchange --addtag " + quotedTag() + " -- \"$disk\"\n", size, onceExtended))
        .build();
  }

  /** Extends a volume that stays the administrator's; see {@link #extend}. */
  public static Command extendUntagged(Size size, Command onceExtended) {
    return extension("", size, onceExtended);
  }

  private static Command extension(String tagging, Size size, Command onceExtended) {
    return Command.script(
        """
        export LVM_SUPPRESS_FD_WARNINGS=1
        %1$s# an interrupted lvextend may have changed only the metadata
        lvchange --refresh -- "$disk"
        if [ "$(blockdev --getsize64 "$disk")" -lt %2$d ]; then
          lvextend --size %2$db -- "$disk"
          [ "$(blockdev --getsize64 "$disk")" = %2$d ]
          %3$s
        fi"""
            .formatted(tagging, size.bytes(), onceExtended.toShell()));
  }

  /** Removes the tag, in a script that has the volume's device in {@code $disk}. */
  public Command release() {
    return Command.script(
        "LVM_SUPPRESS_FD_WARNINGS=1 lvchange --deltag " + quotedTag() + " -- \"$disk\"");
  }

  private String quotedTag() {
    return Shell.quote(SnapshotTags.cluster(context.cluster().name()));
  }
}
