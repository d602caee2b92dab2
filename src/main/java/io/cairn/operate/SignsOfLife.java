package io.cairn.operate;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Tunnel;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of pinging a node from the survivor, in sentences.
 *
 * @param silent the addresses that gave no reply
 * @param alive the addresses that replied, or could not be checked
 */
record SignsOfLife(List<String> silent, List<String> alive) {
  /** Pings all addresses at once, because each silent one takes four seconds. */
  static SignsOfLife of(ClusterConnection site, Cluster cluster, NodeName node, NodeName survivor) {
    Node other = cluster.node(node);
    List<String> addresses =
        Stream.of(
                other.ssh().address().stream(),
                other.address().stream(),
                cluster.tunnelEnds(node, survivor).map(Tunnel.End::address))
            .flatMap(each -> each)
            .map(IpAddress::toString)
            .distinct()
            .sorted()
            .toList();
    String script =
        """
        for address in %s; do
          { ping -q -c 3 -W 2 "$address" > /dev/null 2>&1; echo "$address $?"; } &
        done
        wait"""
            .formatted(Shell.join(addresses));
    List<String> results = site.ask(survivor, script).map(Reply::out).orElse("").lines().toList();
    List<String> silent = new ArrayList<>();
    List<String> alive = new ArrayList<>();
    for (String address : addresses) {
      // ping(8) exits with 1 without a reply, and with 2 on any other error
      if (results.contains(address + " 1")) {
        silent.add(survivor + " gets no ping reply from " + address);
      } else if (results.contains(address + " 0")) {
        alive.add(address + " answers " + survivor);
      } else {
        alive.add("whether " + address + " answers could not be checked on " + survivor);
      }
    }
    return new SignsOfLife(silent, alive);
  }
}
