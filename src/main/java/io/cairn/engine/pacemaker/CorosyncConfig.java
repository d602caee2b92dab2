package io.cairn.engine.pacemaker;

import io.cairn.engine.Guard;
import io.cairn.engine.ManagedFile;
import io.cairn.engine.NodeFacts;
import io.cairn.graph.DrbdOptions;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What Corosync reads (corosync.conf(5), votequorum(5)), the same on all nodes. */
record CorosyncConfig(Members members) {
  static final String PATH = "/etc/corosync/corosync.conf";

  private static final Pattern TIMES = Pattern.compile("(?m)^  (token|consensus): \\d+\n");

  private static final Pattern NAME = Pattern.compile("(?m)^    name: (\\S+)$");

  /**
   * Milliseconds without a sign of a node, after which the others take it for lost. On a line to
   * another site as long as DRBD waits there: it is away for seconds now and then.
   */
  private int silence() {
    return members.resources().stream().anyMatch(this::isFarApart) ? 10_000 : 3000;
  }

  private boolean isFarApart(Layer.Drbd resource) {
    List<NodeName> nodes = members.cluster().nodesOf(resource);
    return resource.options().link().between(nodes.getFirst(), nodes.getLast())
        == DrbdOptions.Link.WAN;
  }

  /**
   * Milliseconds in which those who are left agree on it. One of two has nobody to agree with: a
   * fifth of the token is safe there, otherwise it takes more than the token (corosync.conf(5),
   * consensus; Red Hat Enterprise Linux 5, Cluster Administration, E.3).
   */
  private int consensus() {
    return members.nodes().size() == 2 ? silence() / 5 : token() * 12 / 10;
  }

  /** Corosync adds 650 ms for each node beyond two (corosync.conf(5), token_coefficient). */
  private int token() {
    return silence() + 650 * (members.nodes().size() - 2);
  }

  /** Seconds after which everybody knows who is lost. */
  int settled() {
    return Math.ceilDiv(token() + consensus(), 1000);
  }

  /**
   * A token that is not back within 1/4.2 of its time is sent again (corosync.conf(5),
   * token_retransmit), and two nodes agree within a fifth. The quickest answer counts, so that a
   * busy moment refuses nothing; nor does a link that lets no ping through.
   */
  Guard fitsTheLinks(NodeName node) {
    int most = silence() / 5;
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
            echo "$other takes $took ms: the nodes would take each other for dead. %s"
            exit 1
          }
        done"""
            .formatted(
                others,
                most,
                members.resources().stream().anyMatch(this::isFarApart)
                    ? "Write 'failover: manual'."
                    : "Write 'link: wan' in the drbd layer."));
  }

  /** Whether a node's file says something else about times alone: those it takes over at work. */
  boolean differsInTimes(NodeFacts facts) {
    return facts
        .file(PATH)
        .found()
        .filter(there -> withoutTimes(there).equals(withoutTimes(file().text())))
        .isPresent();
  }

  /** The nodes in a node's file, by their numbers. */
  static List<String> numbered(NodeFacts facts) {
    return NAME.matcher(facts.file(PATH).found().orElse(""))
        .results()
        .map(name -> name.group(1))
        .toList();
  }

  private static String withoutTimes(String text) {
    return TIMES.matcher(text).replaceAll("");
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
            }

            quorum {
              provider: corosync_votequorum
            %s}

            logging {
              to_syslog: yes
              to_stderr: no
            }

            nodelist {
            """
                .formatted(members.cluster().name(), silence(), consensus(), quorum()));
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

  // one of two may go on alone, but not begin alone: the other one may have the newer data
  private String quorum() {
    return members.nodes().size() == 2 ? "  two_node: 1\n  wait_for_all: 1\n" : "";
  }
}
