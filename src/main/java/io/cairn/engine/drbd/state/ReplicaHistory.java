package io.cairn.engine.drbd.state;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.DiskState;
import io.cairn.contract.DrbdDeviceState;
import io.cairn.contract.DrbdRole;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node's kernel log shows about its replica. DRBD's metadata knows less: it is not written
 * on a failed disk, and loses the Outdated flag beside a diskless peer (drbd_state.c, {@code
 * sanitize_state}).
 *
 * @param state DRBD's state after the last line
 * @param lastContact empty if the log does not reach back that far, or the replica is still in sync
 */
public record ReplicaHistory(
    DrbdDeviceState state, Status status, Optional<LastContact> lastContact) {
  private static final DrbdDeviceState DOWN =
      new DrbdDeviceState(
          ConnectionState.STANDALONE,
          DrbdRole.SECONDARY,
          DrbdRole.UNKNOWN,
          DiskState.DISKLESS,
          DiskState.UNKNOWN);

  /** The history without a log. */
  public static final ReplicaHistory UNKNOWN =
      new ReplicaHistory(DOWN, Status.UNKNOWN, Optional.empty());

  private static final String END_OF_BOOT = " end of boot";
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(Z|[+-]\\d\\d:?\\d\\d)");
  private static final Pattern CHANGE =
      Pattern.compile("\\b(role|peer|conn|disk|pdsk)\\( (\\w+) -> (\\w+) \\)");

  /** The replica in comparison with its peer's. */
  public enum Status {
    IN_SYNC,
    /** The peer may have died, or may have continued. */
    UNKNOWN,
    /** The node saw the resource in use without this replica. */
    STALE
  }

  /** The probe for {@link #parse}. */
  public static Probe question(LayerName resource) {
    return new Probe(
        "drbd:history:" + resource,
        Script.resource(ReplicaHistory.class, "history-probe.sh")
            .withShell("resource", resource)
            .text());
  }

  /** Parses the reply: the node's time in seconds, then the log. */
  public static ReplicaHistory parse(Reply reply) {
    List<String> lines = reply.out().lines().toList();
    if (lines.isEmpty() || !lines.getFirst().matches("\\d{1,12}")) {
      return UNKNOWN;
    }
    Instant now = Instant.ofEpochSecond(Long.parseLong(lines.getFirst()));
    ReplicaHistory history = UNKNOWN.enter(firstState(reply.out()), Optional.empty());
    for (String line : lines) {
      history = history.after(line, now);
    }
    return history;
  }

  /** The log's beginning may have been rotated away. Each value held until its first change. */
  private static DrbdDeviceState firstState(String log) {
    int end = log.indexOf(END_OF_BOOT);
    List<MatchResult> changes =
        CHANGE.matcher(end < 0 ? log : log.substring(0, end)).results().toList();
    if (changes.isEmpty()) {
      return DOWN;
    }
    // only a disk of this boot is known to have stayed attached
    DiskState disk = end < 0 ? DiskState.UP_TO_DATE : DiskState.UNKNOWN;
    // a value that the log never changes is assumed to be that of a healthy standby
    DrbdDeviceState first =
        new DrbdDeviceState(
            ConnectionState.CONNECTED,
            DrbdRole.SECONDARY,
            DrbdRole.PRIMARY,
            disk,
            DiskState.UP_TO_DATE);
    for (MatchResult change : changes.reversed()) {
      first = first.withLogged(change.group(1), change.group(2));
    }
    return first;
  }

  private ReplicaHistory after(String line, Instant now) {
    Matcher time = TIME.matcher(line);
    if (!time.lookingAt()) {
      return this;
    }
    if (line.endsWith(END_OF_BOOT)) {
      // a crash may have lost the end of the resync; if it did not end, DRBD's metadata says so
      if (state.disk() == DiskState.INCONSISTENT) {
        return new ReplicaHistory(DOWN, Status.UNKNOWN, lastContact);
      }
      return enter(DOWN, Optional.of(LastContact.of(time.group(), now, LastContact.End.LOG)));
    }
    List<MatchResult> changes = CHANGE.matcher(line).results().toList();
    if (changes.isEmpty()) {
      return this;
    }
    DrbdDeviceState from = state;
    DrbdDeviceState to = state;
    for (MatchResult change : changes) {
      from = from.withLogged(change.group(1), change.group(2));
      to = to.withLogged(change.group(1), change.group(3));
    }
    return enter(from, Optional.empty())
        .enter(to, Optional.of(LastContact.of(time.group(), now, LastContact.End.REPLICATION)));
  }

  private ReplicaHistory enter(DrbdDeviceState next, Optional<LastContact> time) {
    Status then = statusIn(next);
    if (then == Status.IN_SYNC) {
      return new ReplicaHistory(next, then, Optional.empty());
    }
    return new ReplicaHistory(next, then, status == Status.IN_SYNC ? time : lastContact);
  }

  private Status statusIn(DrbdDeviceState next) {
    boolean isConnected = next.connection().isConnected();
    boolean isUpToDate = next.disk() == DiskState.UP_TO_DATE;
    boolean isInUse = next.hasPrimary();
    boolean isCompared =
        switch (next.peerDisk()) {
          case INCONSISTENT, OUTDATED, CONSISTENT, UP_TO_DATE -> true;
          case DISKLESS, ATTACHING, FAILED, NEGOTIATING, UNKNOWN -> false;
        };
    if (isConnected && isUpToDate && (isCompared || status == Status.IN_SYNC)) {
      return Status.IN_SYNC;
    }
    if (isUpToDate && next.role() == DrbdRole.PRIMARY) {
      // a promotion has made this replica the valid one
      return Status.UNKNOWN;
    }
    boolean isLeftOut =
        isConnected
            && isInUse
            && next.peerDisk() == DiskState.UP_TO_DATE
            && next.disk() != DiskState.UNKNOWN;
    boolean leavesLivePrimary =
        status == Status.IN_SYNC
            && state.peerRole() == DrbdRole.PRIMARY
            && state.peerDisk() == DiskState.UP_TO_DATE
            && next.connection().isClosing();
    return status == Status.STALE
            || isLeftOut
            || leavesLivePrimary
            || next.disk() == DiskState.OUTDATED
        ? Status.STALE
        : Status.UNKNOWN;
  }
}
