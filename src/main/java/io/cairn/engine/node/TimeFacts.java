package io.cairn.engine.node;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.shell.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts about a node's time synchronization.
 *
 * @param active whether each time service runs, by its name without {@code .service}
 * @param timesyncd whether systemd-timesyncd has set the clock since boot
 * @param tracking chronyd's tracking report, if it answered
 * @param sources the addresses or names of chronyd's sources
 * @param booted when the node was booted by its own clock, in seconds since the epoch: it changes
 *     when the clock is set (proc_stat(5), btime)
 */
record TimeFacts(
    Map<String, Boolean> active,
    boolean timesyncd,
    Optional<Tracking> tracking,
    List<String> sources,
    Optional<Long> booted) {
  TimeFacts {
    active = Map.copyOf(active);
    sources = List.copyOf(sources);
  }

  /**
   * The time services that conflict with chrony as "time-daemon"; unit and package have the same
   * name.
   */
  static final List<String> OTHERS = List.of("ntpsec", "ntp", "openntpd", "ntpd-rs");

  /** The known time services, by unit name without {@code .service}. */
  static final List<String> SERVICES =
      Stream.concat(Stream.of("chrony", "systemd-timesyncd"), OTHERS.stream()).toList();

  static final List<String> UNITS = SERVICES.stream().map(name -> name + ".service").toList();

  // of "chronyc -c tracking" and "chronyc -c sources" (chronyc(1))
  private static final int TRACKING_FIELDS = 14;
  private static final int SOURCE_FIELDS = 10;

  /**
   * The tracking report of chronyc(1).
   *
   * @param source the selected time source; 127.127.1.1 or empty if there is none
   * @param stratum 0 while not synchronised
   * @param correction the offset that chronyd still has to add to the system clock; negative if the
   *     clock is fast
   */
  record Tracking(String source, int stratum, Duration correction, boolean synchronised) {
    // time servers have strata 1 to 4; nodes in orphan mode serve stratum 10 (see ChronyConfig)
    private static final int ALONE = 10;

    /** Whether chronyd follows the local clock (chronyc(1), tracking). */
    boolean isAlone() {
      return source.isEmpty() || source.equals("127.127.1.1");
    }

    /** Whether the time comes from outside the cluster. */
    boolean isFromOutside() {
      return synchronised && !isAlone() && stratum < ALONE;
    }
  }

  /** The time service that the node should use. */
  sealed interface Keeper {
    /** chrony, configured by Cairn. */
    record Chrony() implements Keeper {}

    /** Another service that already runs on the node; it is left alone. */
    record Other(String service) implements Keeper {}
  }

  /**
   * Keeps another running service. An unsynchronized systemd-timesyncd is replaced only by the
   * first apply: after a later boot without an uplink, chrony could not be downloaded either.
   */
  Keeper keeper(NodeFacts facts) {
    for (String other : OTHERS) {
      if (isActive(other)) {
        return new Keeper.Other(other);
      }
    }
    boolean wasKept =
        facts.file(NodeProbes.HOSTS).found().filter(HostsFile::hasBlock).isPresent()
            && facts.file(ChronyConfig.PATH).found().isEmpty();
    return isActive("systemd-timesyncd") && (timesyncd || wasKept)
        ? new Keeper.Other("systemd-timesyncd")
        : new Keeper.Chrony();
  }

  /** Whether the node relies on a systemd-timesyncd that has not set the clock since boot. */
  static boolean awaitsTimesyncd(NodeFacts facts) {
    TimeFacts time = read(facts);
    return !time.timesyncd && time.keeper(facts).equals(new Keeper.Other("systemd-timesyncd"));
  }

  boolean isActive(String service) {
    return active.getOrDefault(service, false);
  }

  /** Whether chrony runs, and the administrator admits NTP clients (chrony.conf(5), allow). */
  static boolean servesOthers(NodeFacts facts) {
    return read(facts).isActive("chrony")
        && facts.reply(NodeProbes.TIME).stream()
            .flatMap(reply -> reply.out().lines())
            .anyMatch("serves others"::equals);
  }

  static TimeFacts read(NodeFacts facts) {
    return facts
        .reply(NodeProbes.TIME)
        .map(Reply::out)
        .map(TimeFacts::parse)
        .orElse(new TimeFacts(Map.of(), false, Optional.empty(), List.of(), Optional.empty()));
  }

  static TimeFacts parse(String text) {
    Map<String, Boolean> active = new HashMap<>();
    Optional<Tracking> tracking = Optional.empty();
    List<String> sources = new ArrayList<>();
    Optional<Long> booted = Optional.empty();
    String service = "";
    for (String line : text.lines().toList()) {
      String[] fields = line.split(",");
      if (line.startsWith("Id=")) {
        service = line.substring("Id=".length()).replace(".service", "");
      } else if (line.startsWith("ActiveState=")) {
        active.put(service, line.equals("ActiveState=active"));
      } else if (line.matches("btime \\d{1,18}")) {
        booted = Optional.of(Long.parseLong(line.substring("btime ".length())));
      } else if (fields.length == TRACKING_FIELDS) {
        tracking = tracking(fields);
      } else if (fields.length == SOURCE_FIELDS) {
        sources.add(fields[2]);
      }
    }
    return new TimeFacts(
        active, text.contains("timesyncd synchronised\n"), tracking, sources, booted);
  }

  // reference ID, its name or address, stratum, reference time, system time (seconds that the clock
  // is slow: chrony's client.c, print_report), ..., leap status last
  private static Optional<Tracking> tracking(String[] fields) {
    try {
      Duration correction = Duration.ofNanos(Math.round(Double.parseDouble(fields[4]) * 1e9));
      boolean synchronised = !fields[13].equals("Not synchronised");
      return Optional.of(
          new Tracking(fields[1], Integer.parseInt(fields[2]), correction, synchronised));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
