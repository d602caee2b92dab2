package io.cairn.drill;

import io.cairn.contract.DiskState;
import io.cairn.contract.DrbdDeviceState;
import io.cairn.contract.DrbdRole;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One sample of a node's state. It does not use the resource agents' verdict on the replica,
 * because they are under test.
 *
 * @param at nanoseconds of a monotonic clock
 * @param boot differs after each boot
 * @param flags any of "quorate", "member" (Pacemaker has started the node agent) and "bans" (its
 *     peer)
 * @param state from the resource's line of /proc/drbd
 */
public record Sample(NodeName node, long at, String boot, String flags, DrbdDeviceState state) {
  private static final Pattern LINE =
      Pattern.compile("(\\S+) ([a-z,]+) " + DrbdDeviceState.PROC_FORMAT + ".*");

  /** Shell that reports several samples as progress; none while the resource is down. */
  public static String script(LayerName resource) {
    return """
        read -r boot < /proc/sys/kernel/random/boot_id
        minor=$(drbdadm sh-minor %1$s)
        for n in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
          [ $((n %% 5)) != 1 ] || quorum=$(corosync-quorumtool -s 2> /dev/null)
          case $quorum in *'Quorate:          Yes'*) flags=quorate ;; *) flags=alone ;; esac
          [ ! -e /run/cairn/pacemaker/member ] || flags=$flags,member
          [ ! -e /var/lib/cairn/pacemaker/behind/%1$s ] || flags=$flags,bans
          [ ! -e /proc/drbd ] || while read -r key state; do
            [ "$key" != "$minor:" ] || progress "$boot $flags $state"
          done < /proc/drbd
          sleep 1.5
        done"""
        .formatted(resource);
  }

  /** Parses a line of {@link #script}; empty for any other line. */
  public static Optional<Sample> parse(NodeName node, long at, String line) {
    Matcher parts = LINE.matcher(line);
    return parts.matches()
        ? Optional.of(
            new Sample(node, at, parts.group(1), parts.group(2), DrbdDeviceState.of(parts)))
        : Optional.empty();
  }

  boolean isQuorate() {
    return flags.contains("quorate");
  }

  boolean isMember() {
    return flags.contains("member");
  }

  boolean isPrimary() {
    return state.role() == DrbdRole.PRIMARY;
  }

  boolean isConnected() {
    return state.peerRole() != DrbdRole.UNKNOWN;
  }

  boolean isUpToDate() {
    return state.disk() == DiskState.UP_TO_DATE;
  }

  /** Beside a diskless peer, DRBD calls a stale replica UpToDate too. */
  boolean isInSync() {
    return isConnected()
        && isUpToDate()
        && (state.peerDisk() != DiskState.DISKLESS || state.hasPrimary());
  }

  /** Whether the replica was outdated or being resynced, or had no disk. */
  boolean lacksData() {
    return Set.of(DiskState.INCONSISTENT, DiskState.OUTDATED, DiskState.DISKLESS)
        .contains(state.disk());
  }

  /** Whether DRBD's metadata marks the peer's replica as the older one. */
  boolean knowsPeerIsOlder() {
    return isUpToDate()
        && (state.peerDisk() == DiskState.OUTDATED || state.peerDisk() == DiskState.INCONSISTENT);
  }

  /** Whether the node writes without its peer, or has banned the peer in order to do so. */
  boolean goesOnAlone() {
    return !isConnected() && (flags.contains("bans") || (isPrimary() && knowsPeerIsOlder()));
  }
}
