package io.cairn.engine.drbd.state;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.DiskState;
import io.cairn.contract.DrbdDeviceState;
import io.cairn.contract.DrbdRole;
import io.cairn.contract.LayerState;
import io.cairn.graph.unit.Size;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of {@code /proc/drbd} with the 8.4 module.
 *
 * @param version the module's version, as in {@code 8.4.11}; empty if the text has none
 * @param minors the configured devices; {@code Unconfigured} ones are omitted
 */
public record ProcDrbd(String version, List<Minor> minors) {
  private static final Pattern VERSION = Pattern.compile("(?m)^version: (\\S+)");
  private static final Pattern DEVICE =
      Pattern.compile(
          "\\s*(\\d+): " + DrbdDeviceState.PROC_FORMAT + " [ABC]?\\s+(?<flags>\\S+)\\s*");
  private static final Pattern OUT_OF_SYNC = Pattern.compile("\\boos:(\\d+)");
  private static final Pattern DONE = Pattern.compile("(?:sync'ed|verified): *(\\d+)(?:\\.\\d+)?%");
  private static final Pattern LEFT = Pattern.compile("finish: (\\d+):(\\d+):(\\d+)");
  private static final Pattern SPEED = Pattern.compile("speed: ([\\d,]+)");

  public ProcDrbd {
    minors = List.copyOf(minors);
  }

  /**
   * One device. The states have DRBD's own names (drbdadm-8.4(8), cstate, role, dstate).
   *
   * @param connectionWord the connection state as DRBD printed it, even an unknown one; for
   *     messages
   * @param flags the reasons why I/O or a resync is suspended (User's Guide 8.4, "I/O state flags")
   * @param outOfSync the amount known to differ from the peer
   * @param progress of a running resync or verification
   */
  public record Minor(
      int number,
      ConnectionState connection,
      String connectionWord,
      Pair<DrbdRole> role,
      Pair<DiskState> disk,
      String flags,
      Optional<Size> outOfSync,
      Optional<Progress> progress) {

    /**
     * Whether the peer is connected, in any replication state. An unknown state is no proof that
     * the peer is gone.
     */
    public boolean isConnected() {
      return !connection.isDisconnected();
    }

    public boolean isPrimary() {
      return role.local() == DrbdRole.PRIMARY;
    }

    public boolean isUpToDate() {
      return disk.local() == DiskState.UP_TO_DATE;
    }

    public boolean isUpToDateOnBoth() {
      return isUpToDate() && disk.peer() == DiskState.UP_TO_DATE;
    }

    /** Whether I/O is suspended. */
    public boolean isSuspended() {
      return flags.startsWith("s");
    }

    /** Whether the resync was paused manually, on either node. */
    public boolean isPaused() {
      return connection.isPaused();
    }

    /** Whether the resync was paused on this node. */
    public boolean isPausedHere() {
      return flags.length() > 3 && flags.charAt(3) == 'u';
    }

    public boolean isSyncing() {
      return connection.isSyncing();
    }

    public boolean isSyncTarget() {
      return connection.isSyncTarget();
    }

    public boolean isVerifying() {
      return connection.isVerifying();
    }
  }

  /** A state of this node and of its peer. */
  public record Pair<T>(T local, T peer) {
    @Override
    public String toString() {
      return local + "/" + peer;
    }
  }

  /**
   * The progress of a resync or verification.
   *
   * @param percent 0 to 100, rounded down
   * @param rate per second
   */
  public record Progress(int percent, Optional<Size> rate, Optional<Duration> left) {
    public LayerState.Sync as(String what) {
      return new LayerState.Sync(what, Math.min(percent, 99), rate, left);
    }
  }

  /** The device with that minor; empty if it is not configured. */
  Optional<Minor> minor(int number) {
    return minors.stream().filter(minor -> minor.number() == number).findFirst();
  }

  /** Parses the text, skipping lines of unknown format. */
  static ProcDrbd parse(String text) {
    Matcher version = VERSION.matcher(text);
    List<Minor> minors = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher device = DEVICE.matcher(lines.get(i));
      if (device.matches()) {
        minors.add(minor(device, String.join("\n", details(lines, i + 1))));
      }
    }
    return new ProcDrbd(version.find() ? version.group(1) : "", minors);
  }

  private static List<String> details(List<String> lines, int from) {
    return lines.subList(from, lines.size()).stream()
        .takeWhile(line -> !line.matches("\\s*\\d+: cs:.*"))
        .toList();
  }

  private static Minor minor(Matcher device, String details) {
    Matcher outOfSync = OUT_OF_SYNC.matcher(details);
    DrbdDeviceState state = DrbdDeviceState.of(device);
    return new Minor(
        Integer.parseInt(device.group(1)),
        state.connection(),
        device.group("conn"),
        new Pair<>(state.role(), state.peerRole()),
        new Pair<>(state.disk(), state.peerDisk()),
        device.group("flags"),
        outOfSync.find()
            ? Optional.of(new Size(Long.parseLong(outOfSync.group(1)) * 1024))
            : Optional.empty(),
        progress(details));
  }

  private static Optional<Progress> progress(String details) {
    Matcher done = DONE.matcher(details);
    if (!done.find()) {
      return Optional.empty();
    }
    Matcher speed = SPEED.matcher(details);
    Matcher left = LEFT.matcher(details);
    return Optional.of(
        new Progress(
            Integer.parseInt(done.group(1)),
            speed.find()
                ? Optional.of(new Size(Long.parseLong(speed.group(1).replace(",", "")) * 1024))
                : Optional.empty(),
            left.find() ? Optional.of(duration(left)) : Optional.empty()));
  }

  private static Duration duration(Matcher left) {
    return Duration.ofHours(Long.parseLong(left.group(1)))
        .plusMinutes(Long.parseLong(left.group(2)))
        .plusSeconds(Long.parseLong(left.group(3)));
  }
}
