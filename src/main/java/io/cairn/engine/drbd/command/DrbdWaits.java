package io.cairn.engine.drbd.command;

import io.cairn.contract.step.Command;
import io.cairn.engine.drbd.state.KernelLog;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;

/**
 * The commands that wait for a device's state in {@code /proc/drbd} (User's Guide 8.4, "Connection
 * states", "I/O state flags", "Performance indicators").
 */
public record DrbdWaits(LayerName resource, int minor) {

  /**
   * Waits up to 20 s until no write is in flight to the disk or the peer: {@code lo}, {@code pe}
   * and {@code ap}. That also holds without a peer, so a check must test the connection.
   */
  public Command quiet() {
    return Command.script(
        """
        begun=$(date +%%s)
        until awk -v minor=%d: '
            $1 ~ /^[0-9]+:$/ { mine = ($1 == minor) }
            mine && / lo:0 pe:0 ua:[0-9]+ ap:0 / { quiet = 1 }
            END { exit !quiet }' /proc/drbd; do
          [ $(($(date +%%s) - begun)) -lt 20 ] || { echo 'writes are still in flight' >&2; exit 1; }
          sleep 0.2
        done"""
            .formatted(minor));
  }

  /**
   * Waits until I/O resumes. A fence-peer handler that is still running resumes I/O and records the
   * peer as outdated. If the handler has failed, only resume-io resumes it (drbd_nl.c,
   * conn_try_outdate_peer).
   */
  public Command resumption(LayerName resource) {
    return Command.script(
        """
        waited=0
        while grep -q '^ *%d: .* ds:.* s.....' /proc/drbd; do
          [ $waited -lt 15 ] || { drbdadm resume-io %s; break; }
          waited=$((waited + 1)); sleep 1
        done"""
            .formatted(minor, resource));
  }

  /** Waits up to a minute until DRBD has detected the loss of the peer. */
  public Command loss() {
    return Command.script(
        """
        begun=$(date +%%s)
        while :; do
          state=$(sed -n 's/^ *%d: //p' /proc/drbd)
          case $state in *' ro:'*/Unknown' ds:'*) break ;; esac
          [ $(($(date +%%s) - begun)) -lt 60 ] || break
          progress "the peer still appears connected: ${state%%%% *}"
          sleep 1
        done"""
            .formatted(minor));
  }

  /**
   * Waits up to three minutes until the peer answers. Does not wait if DRBD has rejected the peer:
   * in {@code StandAlone} it has no network configuration. The rejected side is not notified.
   */
  public Command connection() {
    return Command.script(
        """
        begun=$(date +%%s)
        while :; do
          state=$(sed -n 's/^ *%1$d: //p' /proc/drbd)
          case $state in cs:StandAlone*) begun=0 ;; *' ro:'*/Unknown*) ;; *) break ;; esac
          [ $(($(date +%%s) - begun)) -lt 180 ] || {
            echo "not connected: ${state%%%% *}. One of the nodes may have refused the other. Last kernel messages on this node:" >&2
            %2$s >&2
            exit 1
          }
          progress "waiting for the peer: ${state%%%% *}"
          sleep 0.25
        done"""
            .formatted(minor, KernelLog.last(resource, minor)));
  }

  /**
   * Waits for a resync or verification, and reports its progress. It survives a link outage of
   * under a minute, because DRBD reconnects and resumes automatically. DRBD also resyncs a Behind
   * replica once the congestion ends (drbd_receiver.c, {@code got_BarrierAck}). A manually paused
   * resync never resumes, so the wait fails after a minute; the fourth of the six flags shows a
   * pause on this node.
   */
  public Command sync() {
    return Command.script(
        Script.resource(DrbdWaits.class, "await-sync.sh")
            .withShell("minor", minor)
            .withShell("resource", resource)
            .text()
            .stripTrailing());
  }
}
