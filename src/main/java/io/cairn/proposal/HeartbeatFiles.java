package io.cairn.proposal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The configuration of Heartbeat without a cluster resource manager: ha.cf(5) and haresources.
 *
 * @param nodes as {@code uname -n} prints them
 * @param ways the heartbeat interfaces
 * @param others the directives other than timing and logging, verbatim
 * @param groups the resource groups, each in start order
 */
record HeartbeatFiles(
    List<String> nodes, List<String> ways, List<String> others, List<Group> groups) {
  private static final Set<String> TIMES_AND_LOGS =
      Set.of(
          "keepalive deadtime warntime initdead deadping hbgenmethod realtime rtprio msgfmt watchdog"
              .concat(" udpport baud logfacility logfile debugfile debug use_logd logd coredumps")
              .concat(" compression compression_threshold traditional_compression conn_logd_time")
              .concat(" uuidfrom autojoin max_rexmit_delay")
              .split(" "));

  /** One line of haresources. */
  record Group(String node, List<Resource> resources) {}

  /**
   * A resource, as in {@code Filesystem::/dev/drbd0::/data::ext3}.
   *
   * @param text the verbatim text
   */
  record Resource(String agent, List<String> arguments, String text) {
    static Resource parse(String text) {
      List<String> parts = List.of(text.split("::", -1));
      // a bare address is shorthand for the IPaddr agent
      return text.matches("[0-9.]+(/.*)?")
          ? new Resource("IPaddr", List.of(text), text)
          : new Resource(parts.getFirst(), parts.subList(1, parts.size()), text);
    }

    String argument(int index) {
      return index < arguments.size() ? arguments.get(index) : "";
    }
  }

  static HeartbeatFiles parse(String haCf, String haresources) {
    Set<String> nodes = new LinkedHashSet<>();
    Set<String> ways = new LinkedHashSet<>();
    List<String> others = new ArrayList<>();
    for (List<String> line : lines(haCf)) {
      List<String> values = line.subList(1, line.size());
      switch (line.getFirst()) {
        case "node" -> nodes.addAll(values);
        case "bcast" -> ways.addAll(values);
        case "ucast", "mcast" -> values.stream().findFirst().ifPresent(ways::add);
        case String other when TIMES_AND_LOGS.contains(other) -> {}
        case String other when other.equals("auto_failback") && values.equals(List.of("off")) -> {}
        default -> others.add(String.join(" ", line));
      }
    }
    List<Group> groups =
        lines(haresources).stream()
            .map(
                line ->
                    new Group(line.getFirst(), line.stream().skip(1).map(Resource::parse).toList()))
            .toList();
    return new HeartbeatFiles(List.copyOf(nodes), List.copyOf(ways), others, groups);
  }

  /** The words of each non-empty line; a trailing backslash continues a line. */
  private static List<List<String>> lines(String text) {
    return text.replace("\ufeff", "")
        .replaceAll("[\\p{Cntrl}&&[^\n]]", " ")
        .replaceAll("\\\\ *\n", " ")
        .lines()
        .map(line -> line.replaceFirst("(^|\\s)#.*", "").strip())
        .filter(line -> !line.isEmpty())
        .map(line -> Arrays.asList(line.split("\\s+")))
        .toList();
  }
}
