package io.cairn.contract;

import java.util.regex.Matcher;

/** The states of a DRBD device and of its peer, as one node sees them. */
public record DrbdDeviceState(
    ConnectionState connection,
    DrbdRole role,
    DrbdRole peerRole,
    DiskState disk,
    DiskState peerDisk) {
  /** A regular expression for the states in a line of /proc/drbd. */
  public static final String PROC_FORMAT =
      "cs:(?<conn>\\S+) ro:(?<role>[^/\\s]+)/(?<peer>\\S+) ds:(?<disk>[^/\\s]+)/(?<pdsk>\\S+)";

  /** The states in a match of a pattern that contains {@link #PROC_FORMAT}. */
  public static DrbdDeviceState of(Matcher line) {
    return new DrbdDeviceState(
        ConnectionState.of(line.group("conn")),
        DrbdRole.of(line.group("role")),
        DrbdRole.of(line.group("peer")),
        DiskState.of(line.group("disk")),
        DiskState.of(line.group("pdsk")));
  }

  /**
   * These states with one field as the kernel logs it (drbd_state.c, {@code print_state_change}). A
   * local disk in an unrecognized state counts as one that receives no writes.
   */
  public DrbdDeviceState withLogged(String field, String word) {
    return new DrbdDeviceState(
        field.equals("conn") ? ConnectionState.of(word) : connection,
        field.equals("role") ? DrbdRole.of(word) : role,
        field.equals("peer") ? DrbdRole.of(word) : peerRole,
        field.equals("disk") ? DiskState.named(word).orElse(DiskState.DISKLESS) : disk,
        field.equals("pdsk") ? DiskState.of(word) : peerDisk);
  }

  /** Whether either node is primary. */
  public boolean hasPrimary() {
    return role == DrbdRole.PRIMARY || peerRole == DrbdRole.PRIMARY;
  }
}
