package io.cairn.engine.drbd;

import io.cairn.contract.ConnectionState;
import io.cairn.engine.drbd.state.ProcDrbd;
import java.util.Map;

/** The plain-language text of DRBD's connection states (drbdadm-8.4(8), cstate). */
final class ConnectionStateText {
  private static final Map<ConnectionState, String> WORDS =
      Map.ofEntries(
          Map.entry(ConnectionState.CONNECTED, "connected"),
          Map.entry(ConnectionState.WF_CONNECTION, "waiting for the peer"),
          Map.entry(ConnectionState.STANDALONE, "disconnected, not trying to reconnect"),
          Map.entry(ConnectionState.SYNC_SOURCE, "resyncing the peer"),
          Map.entry(ConnectionState.SYNC_TARGET, "being resynced"),
          Map.entry(ConnectionState.PAUSED_SYNC_S, "resync of the peer paused"),
          Map.entry(ConnectionState.PAUSED_SYNC_T, "resync paused"),
          Map.entry(ConnectionState.AHEAD, "the link is congested: the peer is behind"),
          Map.entry(ConnectionState.BEHIND, "behind, because the link is congested"),
          Map.entry(ConnectionState.VERIFY_S, "verifying the replicas"),
          Map.entry(ConnectionState.VERIFY_T, "verifying the replicas"));

  private ConnectionStateText() {}

  /** The plain-language text; DRBD's own name for a transient state. */
  static String words(ProcDrbd.Minor minor) {
    return WORDS.getOrDefault(minor.connection(), minor.connectionWord());
  }
}
