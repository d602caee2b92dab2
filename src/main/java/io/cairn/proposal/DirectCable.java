package io.cairn.proposal;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The test for a cable between two servers whose NICs have no addresses. A NIC that is down shows
 * no carrier, so both servers run {@link #BEGIN}, then {@link #ping}, and then {@link #END}.
 */
public record DirectCable(Server first, Server second) {
  private static final String UNIT = "cairn-cable-test.service";

  /** Prints the unused NICs, one on each line. */
  public static final String BEGIN =
      Script.resource(DirectCable.class, "cable-begin.sh").with("unit", UNIT).text();

  public static final String END = "systemctl stop -- " + UNIT + " 2> /dev/null || :";

  /** A NIC with exactly one neighbor: with more, it leads to a switch. */
  private static final Pattern LINE = Pattern.compile("(?m)^([\\w-]+) (-?\\d{1,9}) (\\S+) (\\S+)$");

  private record End(String nic, int speed, String address, String neighbor) {
    static Stream<End> in(String pings) {
      return LINE.matcher(pings)
          .results()
          .map(it -> new End(it.group(1), Integer.parseInt(it.group(2)), it.group(3), it.group(4)))
          .sorted(Comparator.comparing(End::speed).reversed().thenComparing(End::nic));
    }

    boolean faces(End other) {
      return neighbor.equals(other.address) && address.equals(other.neighbor);
    }
  }

  /** The script that asks for the neighbors of these NICs. */
  public static String ping(List<String> nics) {
    return Script.resource(DirectCable.class, "cable-ping.sh")
        .withShell("nics", Shell.join(nics))
        .text();
  }

  /** The fastest cable in the servers' outputs of {@link #ping}, with addresses for both ends. */
  public Optional<ReplicationNetwork> network(String ofFirst, String ofSecond) {
    return End.in(ofFirst)
        .flatMap(
            here ->
                End.in(ofSecond)
                    .filter(here::faces)
                    .flatMap(there -> unusedPrefixes().map(prefix -> network(here, there, prefix))))
        .findFirst();
  }

  private ReplicationNetwork network(End here, End there, String prefix) {
    SequencedMap<NodeName, List<String>> nics = new LinkedHashMap<>();
    nics.put(first.name(), List.of(here.nic()));
    nics.put(second.name(), List.of(there.nic()));
    return new ReplicationNetwork(
        new PerNodeValue(nics).toString(),
        subnet(prefix),
        Map.of(
            first.name(), IpAddress.parse(prefix + 1).orElseThrow(),
            second.name(), IpAddress.parse(prefix + 2).orElseThrow()),
        Optional.of(Math.min(here.speed(), there.speed())).filter(speed -> speed > 0),
        /* login= */ false);
  }

  /** There is one candidate in each private range of RFC 1918. */
  private Stream<String> unusedPrefixes() {
    return Stream.of("10.0.254.", "172.31.254.", "192.168.254.")
        .filter(
            prefix ->
                Stream.concat(first.nics().stream(), second.nics().stream())
                    .noneMatch(nic -> nic.address().overlaps(subnet(prefix))));
  }

  private static Subnet subnet(String prefix) {
    return Subnet.parse(prefix + "0/30").orElseThrow();
  }
}
