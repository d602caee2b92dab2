package io.cairn.engine.gluster;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The facts that a node with a brick reported about the volume: a keyword and its value on each
 * line. No probe takes a cluster-wide lock, because all nodes are probed at the same time.
 */
record VolumeFacts(List<String> lines) {
  private static final Pattern REPLICAS =
      Pattern.compile("x \\(?(\\d{1,3})(?: \\+ (\\d{1,3})\\))?");

  static Probe probe(GlusterVolume volume, NodeName node, Cluster cluster) {
    Bricks bricks = new Bricks(volume, cluster);
    String path = bricks.directory();
    return new Probe(
        name(volume),
        """
        unit glusterd.service; printf 'active %%s\\nenabled %%s\\n' "$active" "$enabled"
        [ ! -d %1$s/.glusterfs ] || echo filled
        [ "$active" = active ] || exit 0
        # "pool list" shows a rejected peer as connected (cli-rpc-ops.c, gf_cli_output_pool_list)
        timeout 20 gluster peer status 2> /dev/null | awk '
          $1 == "Hostname:" { host = $2 }
          $1 == "State:" { print "peer", host, ($NF != "(Connected)" ? "Disconnected" : $0 ~ /Peer in Cluster/ ? "Connected" : "Unaccepted") }'
        timeout 20 gluster volume info %2$s 2> /dev/null | sed -n \\
          -e 's/^Status: /status /p' -e 's/^Type: /type /p' -e 's/^Number of Bricks: /layout /p' -e 's/^Brick[0-9]*: /brick /p' -e 's/^\\([a-z.-]*\\): \\(.*\\)/option \\1 \\2/p'
        pid=$(cat /var/run/gluster/vols/%2$s/%3$s.pid 2> /dev/null) && [ -e "/proc/$pid" ] && echo running
        # what another brick still lacks (gluster's own index of it)
        echo "pending $(ls %1$s/.glusterfs/indices/xattrop 2> /dev/null | grep -v -c ^xattrop)"
        exit 0"""
            .formatted(
                Shell.quote(path), volume.volume(), bricks.host(node) + path.replace('/', '-')),
        List.of("glusterd.service"));
  }

  private static String name(GlusterVolume volume) {
    return "gluster:" + volume.volume();
  }

  static VolumeFacts of(GlusterVolume volume, NodeFacts facts) {
    return new VolumeFacts(
        facts
            .reply(name(volume))
            .filter(Reply::ok)
            .map(reply -> reply.out().lines().toList())
            .orElse(List.of()));
  }

  /** The values of all lines that begin with that keyword. */
  List<String> all(String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1).strip())
        .toList();
  }

  private Optional<String> first(String word) {
    return all(word).stream().findFirst();
  }

  boolean isUp() {
    return first("active").filter("active"::equals).isPresent();
  }

  boolean isEnabled() {
    return first("enabled").filter("enabled"::equals).isPresent();
  }

  /** Whether GlusterFS has initialized the brick directory. */
  boolean isFilled() {
    return lines.contains("filled");
  }

  /** The number of bricks per replica set, as in {@code 2 x 3 = 6} and {@code 1 x (2 + 1) = 3}. */
  Optional<Integer> replicaCount() {
    return first("layout")
        .map(
            layout -> {
              Matcher replicaCount = REPLICAS.matcher(layout);
              return replicaCount.find()
                  ? Integer.parseInt(replicaCount.group(1))
                      + (replicaCount.group(2) == null
                          ? 0
                          : Integer.parseInt(replicaCount.group(2)))
                  : 1;
            });
  }

  /** Whether the host is a connected peer in this node's pool. */
  boolean hears(String other) {
    return all("peer").contains(other + " Connected");
  }

  /** Whether the host is connected, but rejected or still joining this node's pool. */
  boolean hasNotAccepted(String other) {
    return all("peer").contains(other + " Unaccepted");
  }

  /** Whether the host is a peer in this node's pool. */
  boolean knows(String other) {
    return all("peer").stream().anyMatch(peer -> peer.startsWith(other + " "));
  }

  boolean isMade() {
    return first("status").isPresent();
  }

  boolean isStarted() {
    return first("status").filter("Started"::equals).isPresent();
  }

  List<String> bricks() {
    // an arbiter has a suffix
    return all("brick").stream().map(brick -> brick.replaceFirst(" .*", "")).toList();
  }

  /** The bricks that hold no file data. */
  List<String> arbiters() {
    return all("brick").stream()
        .filter(brick -> brick.endsWith(" (arbiter)"))
        .map(brick -> brick.replaceFirst(" .*", ""))
        .toList();
  }

  /** The other bricks that hold the data of that one. */
  List<String> replicasOf(String brick) {
    int size = replicaCount().orElse(1);
    return bricks().stream()
        .skip((long) bricks().indexOf(brick) / size * size)
        .limit(size)
        .filter(other -> !other.equals(brick) && !arbiters().contains(other))
        .toList();
  }

  /** With three replicas of the data, client quorum puts every write on two of them. */
  boolean mayHaveOnlyCopy(String brick, GlusterVolume volume) {
    return (volume.replica() == 2 || volume.isArbitrated()) && !arbiters().contains(brick);
  }

  Optional<String> option(String name) {
    return first("option " + name);
  }

  boolean isEncrypted() {
    return option("client.ssl").filter("on"::equals).isPresent();
  }

  boolean isBrickUp() {
    return lines.contains("running");
  }

  /** The number of files and directories that another brick still has to heal from this one. */
  int pending() {
    return first("pending")
        .filter(text -> text.matches("\\d{1,9}"))
        .map(Integer::parseInt)
        .orElse(0);
  }
}
