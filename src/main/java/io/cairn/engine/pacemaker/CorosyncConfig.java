package io.cairn.engine.pacemaker;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The Corosync configuration (corosync.conf(5), votequorum(5)), the same on all nodes. */
record CorosyncConfig(Members members) {
  static final String PATH = "/etc/corosync/corosync.conf";

  /** As with the default node-timeout. */
  private static final int PING_MILLIS = 750;

  /** As with the default node-timeout: 3000 / 4.2 * 0.8 - 10 (corosync, exec/totemconfig.c). */
  private static final int HOLD_MILLIS = 561;

  private static final Pattern TIMES =
      Pattern.compile(
          "(?m)^  ((token|consensus|hold): \\d+|interface \\{\n    linknumber: \\d+\n(    knet_ping_\\w+: \\d+\n)+  })\n");

  private static final Pattern NAME = Pattern.compile("(?m)^    name: (\\S+)$");

  private Timing timing() {
    return Timing.of(members);
  }

  /**
   * Checks the links' round-trip time. The token is retransmitted after 1/4.2 of its timeout
   * (corosync.conf(5), token_retransmit), and two nodes reach consensus within a fifth. The fastest
   * reply counts, so that a load peak does not fail the guard; nor does a link that blocks ping.
   */
  Guard fitsTheLinks(NodeName node) {
    int most = timing().tokenMillis() / 5;
    String others =
        members.nodes().stream()
            .filter(other -> !other.equals(node))
            .flatMap(other -> members.addresses(other).stream().limit(members.links()))
            .map(Object::toString)
            .collect(Collectors.joining(" "));
    return Guard.that(
        "the other nodes answer within " + most + " ms",
        """
        for other in %s; do
          took=$(ping -q -c 3 -i 0.2 -w 10 "$other" 2> /dev/null | sed -n 's/^rtt .* = \\([0-9]*\\).*/\\1/p')
          [ "${took:-0}" -le %d ] || {
            echo "the round trip to $other takes $took ms: the nodes would declare each other dead. %s"
            exit 1
          }
        done"""
            .formatted(
                others, most, "Write a longer 'node-timeout', or 'link: wan' in the drbd layer."));
  }

  /** Whether a node's file differs only in timeouts, which Corosync can reload while running. */
  boolean differsInTimes(NodeFacts facts) {
    return facts
        .file(PATH)
        .found()
        .filter(there -> withoutTimes(there).equals(withoutTimes(file().text())))
        .isPresent();
  }

  /** The nodes in a node's corosync.conf, in the order of their node IDs. */
  static List<String> numbered(NodeFacts facts) {
    return NAME.matcher(facts.file(PATH).found().orElse(""))
        .results()
        .map(name -> name.group(1))
        .toList();
  }

  private static String withoutTimes(String text) {
    return TIMES.matcher(text).replaceAll("");
  }

  private boolean hasLongTimeout() {
    return timing().tokenMillis() / 4 > PING_MILLIS;
  }

  /**
   * By default, an idle node holds the token for a fifth of its own timeout (corosync.conf(5),
   * hold). The nodes change one at a time, and one that has a much shorter timeout would declare
   * the token lost.
   */
  private String hold() {
    return hasLongTimeout() ? "  hold: " + HOLD_MILLIS + "\n" : "";
  }

  /**
   * By default, knet pings a link four times per token timeout, and uses a restored link only after
   * several replies (corosync.conf(5), knet_ping_interval and knet_pong_count). That would use up
   * most of a long node-timeout. The ping timeout keeps its default, so no failure is detected
   * later.
   */
  private String linkTimers() {
    if (!hasLongTimeout()) {
      return "";
    }
    return IntStream.range(0, members.links())
        .mapToObj(
            link ->
                """
              interface {
                linknumber: %d
                knet_ping_interval: %d
                knet_ping_timeout: %d
              }
            """
                    .formatted(link, PING_MILLIS, timing().effectiveTokenMillis() / 2))
        .collect(Collectors.joining());
  }

  ManagedFile file() {
    StringBuilder text =
        new StringBuilder(
            """
            totem {
              version: 2
              cluster_name: %s
              transport: knet
              crypto_cipher: aes256
              crypto_hash: sha256
              token: %d
              consensus: %d
            %s}

            quorum {
              provider: corosync_votequorum
            %s}

            logging {
              to_syslog: yes
              to_stderr: no
            }

            nodelist {
            """
                .formatted(
                    members.cluster().name(),
                    timing().tokenMillis(),
                    timing().consensusMillis(),
                    hold() + linkTimers(),
                    quorum()));
    int number = 1;
    for (NodeName node : members.nodes()) {
      text.append("  node {\n    name: ").append(node).append('\n');
      text.append("    nodeid: ").append(number++).append('\n');
      for (int link = 0; link < members.links(); link++) {
        text.append("    ring%d_addr: %s\n".formatted(link, members.addresses(node).get(link)));
      }
      text.append("  }\n");
    }
    return ManagedFile.whole(PATH, text.append("}\n").toString());
  }

  // Without a witness one of two nodes may keep quorum alone, but not gain it alone: each would
  // fence the other. With a witness, if the two lose only each other, the heuristic gives its vote
  // to the node with a DRBD primary, or with the newer replica after a reboot (corosync-qdevice(8),
  // ffsplit).
  private String quorum() {
    return members
        .witness()
        .map(
            witness ->
                """
                device {
                  model: net
                  votes: 1
                  timeout: %d
                  sync_timeout: %d
                  net {
                    host: %s
                    algorithm: ffsplit
                    tls: required
                  }
                  heuristics {
                    mode: sync
                    exec_primary: /bin/grep -q -e Primary/ -e UpToDate/Outdated -e UpToDate/Inconsistent /proc/drbd
                  }
                }
                """
                    .formatted(
                        timing().qdeviceTimeout() * 1000,
                        timing().syncTimeout() * 1000,
                        members.cluster().node(witness).hostForPeers())
                    .indent(2))
        .orElse(members.nodes().size() == 2 ? "  two_node: 1\n  wait_for_all: 1\n" : "");
  }
}
