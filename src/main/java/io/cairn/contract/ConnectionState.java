package io.cairn.contract;

import java.util.stream.Stream;

/**
 * The connection and replication state of a DRBD device, which are one value in 8.4 (Linux,
 * drivers/block/drbd/drbd_strings.c, {@code drbd_conn_s_names}). As text it is DRBD's own word.
 *
 * <p>DRBD 9 splits the list in two, drops WFConnection and WFReportParams, and adds Connecting, Off
 * and Established (LINBIT/drbd-headers, drbd_strings.c, {@code __conn_state_names} and {@code
 * __repl_state_names}). Cairn reads only the states of 8.4.
 */
public enum ConnectionState {
  STANDALONE("StandAlone", Phase.DISCONNECTED),
  DISCONNECTING("Disconnecting", Phase.DISCONNECTED),
  UNCONNECTED("Unconnected", Phase.DISCONNECTED),
  TIMEOUT("Timeout", Phase.DISCONNECTED),
  BROKEN_PIPE("BrokenPipe", Phase.DISCONNECTED),
  NETWORK_FAILURE("NetworkFailure", Phase.DISCONNECTED),
  PROTOCOL_ERROR("ProtocolError", Phase.DISCONNECTED),
  TEAR_DOWN("TearDown", Phase.DISCONNECTED),
  WF_CONNECTION("WFConnection", Phase.DISCONNECTED),
  WF_REPORT_PARAMS("WFReportParams", Phase.DISCONNECTED),
  CONNECTED("Connected", Phase.CONNECTED),
  STARTING_SYNC_S("StartingSyncS", Phase.RESYNC_SOURCE),
  STARTING_SYNC_T("StartingSyncT", Phase.RESYNC_TARGET),
  WF_BITMAP_S("WFBitMapS", Phase.RESYNC_SOURCE),
  WF_BITMAP_T("WFBitMapT", Phase.RESYNC_TARGET),
  WF_SYNC_UUID("WFSyncUUID", Phase.RESYNC_TARGET),
  SYNC_SOURCE("SyncSource", Phase.RESYNC_SOURCE),
  SYNC_TARGET("SyncTarget", Phase.RESYNC_TARGET),
  PAUSED_SYNC_S("PausedSyncS", Phase.RESYNC_SOURCE),
  PAUSED_SYNC_T("PausedSyncT", Phase.RESYNC_TARGET),
  VERIFY_S("VerifyS", Phase.VERIFY),
  VERIFY_T("VerifyT", Phase.VERIFY),
  AHEAD("Ahead", Phase.CONNECTED),
  BEHIND("Behind", Phase.CONNECTED),
  /** Any other word: neither known to be connected, nor known to be disconnected. */
  UNKNOWN("?", Phase.UNKNOWN);

  private enum Phase {
    DISCONNECTED,
    CONNECTED,
    RESYNC_SOURCE,
    RESYNC_TARGET,
    VERIFY,
    UNKNOWN
  }

  private final String word;
  private final Phase phase;

  ConnectionState(String word, Phase phase) {
    this.word = word;
    this.phase = phase;
  }

  /** The state of that name; {@link #UNKNOWN} for any other word. */
  public static ConnectionState of(String word) {
    return Stream.of(values()).filter(state -> state.word.equals(word)).findFirst().orElse(UNKNOWN);
  }

  /** Whether the peer is known to be connected, in any replication state. */
  public boolean isConnected() {
    return phase != Phase.DISCONNECTED && phase != Phase.UNKNOWN;
  }

  /** Whether the peer is known not to be connected. */
  public boolean isDisconnected() {
    return phase == Phase.DISCONNECTED;
  }

  /** Whether either node is closing the connection on purpose. */
  public boolean isClosing() {
    return this == DISCONNECTING || this == TEAR_DOWN;
  }

  /** Whether a resync is starting, running or paused, in either direction. */
  public boolean isSyncing() {
    return phase == Phase.RESYNC_SOURCE || isSyncTarget();
  }

  public boolean isSyncTarget() {
    return phase == Phase.RESYNC_TARGET;
  }

  public boolean isPaused() {
    return this == PAUSED_SYNC_S || this == PAUSED_SYNC_T;
  }

  public boolean isVerifying() {
    return phase == Phase.VERIFY;
  }

  @Override
  public String toString() {
    return word;
  }
}
