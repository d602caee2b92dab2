package io.cairn.operate;

import io.cairn.engine.drbd.state.LastContact;
import io.cairn.engine.drbd.state.ReplicaHistory;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.storage.DrbdOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The times at which a survivor lost the peer of each resource of a group.
 *
 * <p>Each resource has its own connection, and DRBD keeps the order of writes only within a
 * resource (User's Guide 8.4, "Resources"). Without fencing, a primary continues to write to a
 * disconnected resource while it replicates the others, and the stale replica still calls itself
 * UpToDate. The kernel log is then the only evidence.
 *
 * @param contacts without the members for which the log shows no contact
 */
record GroupContact(DrbdGroup group, Map<Drbd, LastContact> contacts) {
  // DRBD notices a silent peer within twice ping-int plus ping-timeout: 22 s or 45 s with the
  // settings of DrbdConfig. The rest is a margin for a loaded node.
  private static final Duration SAME_LOSS_LAN = Duration.ofSeconds(30);
  private static final Duration SAME_LOSS_WAN = Duration.ofSeconds(60);

  GroupContact {
    contacts = Collections.unmodifiableMap(new LinkedHashMap<>(contacts));
  }

  static GroupContact of(DrbdGroup group, Map<Drbd, ReplicaHistory> histories) {
    Map<Drbd, LastContact> contacts = new LinkedHashMap<>();
    histories.forEach(
        (member, history) ->
            history.lastContact().ifPresent(contact -> contacts.put(member, contact)));
    return new GroupContact(group, contacts);
  }

  /** The earliest loss; empty unless all are known. */
  Optional<LastContact> earliest() {
    return contacts.size() < group.members().size()
        ? Optional.empty()
        : contacts.values().stream().min(Comparator.comparing(LastContact::time));
  }

  /** Whether the connections may have ended by different events: true if the log lacks one. */
  boolean differs() {
    if (contacts.size() < group.members().size()
        || contacts.values().stream().anyMatch(each -> each.end() == LastContact.End.LOG)) {
      return true;
    }
    List<LastContact> sorted =
        contacts.values().stream().sorted(Comparator.comparing(LastContact::time)).toList();
    Duration gap = Duration.between(sorted.getFirst().time(), sorted.getLast().time());
    return gap.compareTo(tolerance()) > 0;
  }

  private Duration tolerance() {
    boolean isWan =
        group.members().stream()
            .anyMatch(member -> member.options().link().weakest() == DrbdOptions.Link.WAN);
    return isWan ? SAME_LOSS_WAN : SAME_LOSS_LAN;
  }

  /** As in {@code r0: 2026-11-20T14:05:03+00:00, r1: unknown}. */
  String text() {
    return group.members().stream()
        .map(
            member ->
                member.name()
                    + ": "
                    + Optional.ofNullable(contacts.get(member))
                        .filter(contact -> contact.end() == LastContact.End.REPLICATION)
                        .map(LastContact::at)
                        .orElse("unknown"))
        .collect(Collectors.joining(", "));
  }
}
