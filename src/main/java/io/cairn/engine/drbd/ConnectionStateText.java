package io.cairn.engine.drbd;

import java.util.Map;

/** The plain-language text of DRBD's connection states (drbdadm-8.4(8), cstate). */
final class ConnectionStateText {
  private static final Map<String, String> WORDS =
      Map.ofEntries(
          Map.entry("Connected", "connected"),
          Map.entry("WFConnection", "waiting for the peer"),
          Map.entry("StandAlone", "disconnected, not trying to reconnect"),
          Map.entry("SyncSource", "resyncing the peer"),
          Map.entry("SyncTarget", "being resynced"),
          Map.entry("PausedSyncS", "resync of the peer paused"),
          Map.entry("PausedSyncT", "resync paused"),
          Map.entry("Ahead", "the link is congested: the peer is behind"),
          Map.entry("Behind", "behind, because the link is congested"),
          Map.entry("VerifyS", "verifying the replicas"),
          Map.entry("VerifyT", "verifying the replicas"));

  private ConnectionStateText() {}

  /** The plain-language text; DRBD's own name for a transient state. */
  static String words(String connection) {
    return WORDS.getOrDefault(connection, connection);
  }
}
