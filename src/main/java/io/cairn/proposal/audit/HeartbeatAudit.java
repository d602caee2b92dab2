package io.cairn.proposal.audit;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.proposal.foreign.HeartbeatFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of ha.cf(5) and authkeys(5). */
record HeartbeatAudit(HeartbeatFiles files, String authkeys) {
  private static final Location HA_CF = Location.of("ha.cf");

  List<Finding> findings() {
    return Stream.of(fencing(), oneMedium(), timing(), crc()).flatMap(Optional::stream).toList();
  }

  private Optional<Finding> fencing() {
    // stonith_host names the node that can use the device, or * for both
    List<String> hosts = files.values("stonith_host");
    boolean isFenced =
        !files.values("stonith").isEmpty()
            || hosts.contains("*")
            || (!hosts.isEmpty() && hosts.containsAll(files.nodes()));
    return !isFenced && !files.usesPacemaker()
        ? Optional.of(
            Finding.warning(Code.ADOPT_NO_FENCING)
                .at(HA_CF)
                .saw(
                    hosts.isEmpty()
                        ? "no stonith or stonith_host"
                        : "stonith_host for only one node",
                    "a fence device for each node")
                .because(
                    "If the nodes lose contact, both start the resources and the replicas diverge.",
                    "Add a stonith_host line for each node."))
        : Optional.empty();
  }

  private Optional<Finding> oneMedium() {
    return files.media().size() == 1
        ? Optional.of(
            Finding.note(Code.ADOPT_ONE_LINK)
                .at(HA_CF)
                .saw("only " + files.media().getFirst(), "two links, over separate networks")
                .because(
                    "The loss of one cable or switch separates the nodes.",
                    "Add a second link: ring1_addr in corosync.conf, or another medium in ha.cf."))
        : Optional.empty();
  }

  private Optional<Finding> timing() {
    List<String> wrong = new ArrayList<>();
    List<String> rising = List.of("keepalive", "warntime", "deadtime");
    for (int i = 0; i < rising.size(); i++) {
      for (String later : rising.subList(i + 1, rising.size())) {
        if (ratio(later, rising.get(i)).filter(ratio -> ratio <= 1).isPresent()) {
          wrong.add(later + " is not above " + rising.get(i));
        }
      }
    }
    if (ratio("initdead", "deadtime").filter(ratio -> ratio < 2).isPresent()) {
      wrong.add("initdead is less than twice deadtime");
    }
    return wrong.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_HEARTBEAT_TIMING)
                .at(HA_CF)
                .saw(
                    String.join("; ", wrong),
                    "keepalive < warntime < deadtime, and initdead at least twice deadtime")
                .because(
                    "A node that is only slow, or still booting, is declared dead.",
                    "Correct the values in ha.cf on both nodes."));
  }

  /** The ratio of two times; empty unless both are set. */
  private Optional<Double> ratio(String one, String other) {
    return files
        .time(one)
        .flatMap(a -> files.time(other).map(b -> (double) a.toMillis() / b.toMillis()));
  }

  // "auth N" selects the line "N METHOD KEY"
  private Optional<Finding> crc() {
    List<String> lines =
        authkeys.lines().map(line -> line.strip().replaceAll("\\s+", " ")).toList();
    boolean isCrc =
        lines.stream()
            .filter(line -> line.matches("auth \\d+"))
            .anyMatch(line -> lines.contains(line.substring("auth ".length()) + " crc"));
    return isCrc
        ? Optional.of(
            Finding.warning(Code.ADOPT_HEARTBEAT_CRC)
                .at(Location.of("authkeys"))
                .saw("crc", "sha1 with a key")
                .because(
                    "Any host on the heartbeat network can send cluster messages.",
                    "Use sha1 with the same random key on both nodes."))
        : Optional.empty();
  }
}
