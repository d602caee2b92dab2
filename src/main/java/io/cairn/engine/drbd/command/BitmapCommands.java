package io.cairn.engine.drbd.command;

import io.cairn.contract.step.Command;
import io.cairn.graph.name.LayerName;
import java.util.List;

/**
 * The commands that write a resource's whole bitmap, 32 MiB for each TiB.
 *
 * <p>drbdadm gives them 5 s, then exits with 20 and leaves drbdsetup running (drbd-utils 9.22,
 * drbdadm_main.c, {@code SLEEPS_SHORT}). So for a large disk they call drbdsetup themselves.
 * Raising {@code cmd-timeout-short} would also prolong the queries of a failover.
 */
public record BitmapCommands(LayerName resource, int minor, boolean isLarge) {
  /**
   * Marks new replicas as in sync, and disconnects. The peer agrees to that only after it has
   * written its own bitmap (drbd_receiver.c, {@code receive_uuids}).
   */
  public List<Command> clearAndDisconnect() {
    if (!isLarge) {
      return List.of(
          Command.exec("drbdadm", "new-current-uuid", "--clear-bitmap", resource + "/0"),
          Command.exec("drbdadm", "disconnect", resource.text()));
    }
    return List.of(
        Command.exec("drbdsetup", "new-current-uuid", Integer.toString(minor), "--clear-bitmap"),
        Command.script(
            """
            drbdadm disconnect %s || [ $? = 20 ]
            tries=0
            until grep -q '^ *%d: cs:StandAlone' /proc/drbd; do
              tries=$((tries + 1))
              [ "$tries" -lt 900 ] || { echo 'the resource did not disconnect' >&2; exit 1; }
              progress 'waiting for the peer to write its bitmap'
              sleep 2
            done"""
                .formatted(resource, minor)));
  }

  /** Disconnected, DRBD would keep the last agreed size (drbd_nl.c, {@code drbd_new_dev_size}). */
  public Command resizeSingle() {
    return isLarge
        ? Command.script(resizing(" --assume-peer-has-space"))
        : Command.exec("drbdadm", "--", "--assume-peer-has-space", "resize", resource.text());
  }

  /**
   * Resizes the resource to its larger disk. DRBD refuses while the peer's resize is starting a
   * resync (drbdsetup(8): exit 130).
   */
  public Command resize() {
    return Command.script(
        """
        tries=0
        until said=$(%s 2>&1); do
          tries=$((tries + 1))
          case $said in *'during resync'*) ;; *) tries=900 ;; esac
          [ "$tries" -lt 900 ] || { printf '%%s\\n' "$said" >&2; exit 1; }
          progress 'waiting for the running resync to finish'
          sleep 2
        done"""
            .formatted(isLarge ? "{ " + resizing("") + "; }" : "drbdadm resize " + resource));
  }

  /**
   * As drbdadm's {@code adm_resize}, which also records the disk's size and ignores that status.
   */
  private String resizing(String options) {
    return "drbdsetup resize %1$d%2$s || exit; drbdsetup check-resize %1$d || true"
        .formatted(minor, options);
  }
}
