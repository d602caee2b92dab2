package io.cairn.contract.systemd;

import io.cairn.graph.Cluster;
import io.cairn.graph.Guest;
import io.cairn.graph.Priorities;

/** The condition that keeps a guest off on a node without memory for it (docs/decisions/0040). */
public final class Admission {
  public static final String SCRIPT = "/usr/local/lib/cairn/admit.sh";

  /** EX_TEMPFAIL of sysexits.h. Any other status admits, such as that of a missing script. */
  public static final int REFUSED = 75;

  private Admission() {}

  /**
   * The unit file line; none without {@code priority}. Unlike a failed ExecStartPre=, it does not
   * trigger Restart= (systemd.service(5)).
   */
  public static String condition(Guest guest, Cluster cluster) {
    return new Priorities(cluster).areDeclared() && guest.declaredMemory().isPresent()
        ? "ExecCondition=/bin/sh -c 'sh %s %s; [ $$? != %d ]'\n"
            .formatted(SCRIPT, Units.active(guest, cluster).orElseThrow(), REFUSED)
        : "";
  }
}
