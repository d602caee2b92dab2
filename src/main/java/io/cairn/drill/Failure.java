package io.cairn.drill;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A kind of failure that a drill can cause. */
public enum Failure {
  POWER(10, "the active node loses power"),
  HANG(10, "the kernel of the active node hangs"),
  LINK(45, "the replication link is cut, and repaired"),
  LAN(45, "the SSH network between the nodes is cut, and repaired"),
  LINKS(45, "all links between the nodes are cut, and repaired"),
  DISK(45, "the active node loses its backing disk, and gets it back"),
  SERVICE(5, "the services, containers and VMs are killed"),
  BMC(60, "the active node loses power while its BMC does not answer"),
  SECOND(30, "two failures in a row: the replication link is cut, then the power"),
  STANDBY(60, "the standby loses power, and its BMC does too"),
  ISOLATE(45, "the active node is cut off from its peer and the witness, but stays up"),
  REBOOT(20, "the active node is rebooted, without Cairn"),
  COROSYNC(10, "Corosync is killed on the active node"),
  ADDRESS(5, "the floating IP is removed from its interface"),
  FREEZE(20, "the service is stopped by SIGSTOP, while its port stays open"),
  NIC(60, "the client NIC of the active node goes down"),
  BROKEN(20, "the service cannot start on the standby, and the active node loses power"),
  FULL(60, "the file system is full"),
  WITNESS(45, "the witness is lost");

  private final Duration lasts;
  private final String text;

  Failure(int seconds, String text) {
    this.lasts = Duration.ofSeconds(seconds);
    this.text = text;
  }

  /** Looks a failure up by its {@link #word} or its {@link #id}. */
  public static Optional<Failure> named(String word) {
    return Arrays.stream(values())
        .filter(failure -> failure.word().equals(word) || failure.id().equals(word))
        .findFirst();
  }

  /** The name on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The name in JSON reports; it never changes. */
  public String id() {
    return this == BMC ? "board" : word();
  }

  /** A short description. */
  public String text() {
    return text;
  }

  /** The time from its start to its last event. */
  public Duration lasts() {
    return lasts;
  }
}
