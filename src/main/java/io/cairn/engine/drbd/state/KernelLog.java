package io.cairn.engine.drbd.state;

import io.cairn.graph.name.LayerName;

/**
 * The kernel log messages of the 8.4 module. A connection's begin with {@code drbd r0:}, a device's
 * with {@code block drbd0:}, or since Linux 6.2 with {@code drbd r0/0 drbd0:}
 * (drbd_polymorph_printk.h).
 */
public final class KernelLog {
  /** The connection states from Connected upwards (drbd_strings.c). */
  private static final String CONNECTED =
      "(Connected|Ahead|Behind|WFBitMap[ST]|[A-Za-z]*Sync[A-Za-z]+|Verify[ST])";

  /**
   * A lost or closed connection from any connected state, as in {@code conn( VerifyT ->
   * NetworkFailure )} (drbd_state.c, {@code print_state_change}; drbd_strings.c).
   */
  public static final String LOSS =
      "conn\\( "
          + CONNECTED
          + " -> (Timeout|BrokenPipe|NetworkFailure|ProtocolError|TearDown|Disconnecting) \\)";

  private KernelLog() {}

  /**
   * A shell command that prints the last log lines about a resource. No {@code --lines}: with
   * {@code --grep} it reverses the order in some versions (journalctl(1)).
   */
  public static String last(LayerName resource, int minor) {
    return "journalctl --dmesg --no-pager --quiet --output=short-iso --grep='drbd(%d| %s): ' | tail -n 8"
        .formatted(minor, resource);
  }
}
