package io.cairn.engine.drbd.command;

import io.cairn.contract.step.DrbdShell;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;

/** The script that the DRBD units run on each node; it works without Cairn or the admin host. */
public final class NodeScript {
  private NodeScript() {}

  /** The script, syntax-checked before it is installed. */
  public static ManagedFile file() {
    String marks = Units.holderMark(new LayerName("X")).replaceAll("X$", "");
    return ManagedFile.whole(
            DrbdPaths.SCRIPT,
            Script.resource(NodeScript.class, "drbd.sh")
                .withShell("masked", DrbdShell.MASKED)
                .withShell("markerPrefix", marks)
                .withShell("stateDirectory", DrbdPaths.ROLES)
                .text())
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  /**
   * Whether that installed script is of a version that promotes any replica beside a diskless peer.
   */
  public static boolean trustsDisklessPeer(String installed) {
    return installed.contains("drbdadm primary") && !installed.contains("/Diskless");
  }

  /** Whether that installed script refuses a promotion on a marker from before the boot. */
  public static boolean distrustsOldMark(String installed) {
    return installed.contains("old_mark");
  }
}
