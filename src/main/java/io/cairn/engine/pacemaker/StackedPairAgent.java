package io.cairn.engine.pacemaker;

import io.cairn.contract.step.Command;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.shell.Script;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The resource agent for a pair of nodes with a third replica: it manages the pair's own resource
 * and the one stacked on it (User's Guide 8.4, "Adding off-site disaster recovery to Pacemaker
 * clusters").
 *
 * <p>The third node cannot be fenced, and an operator may have failed over to it. So the pair
 * promotes the upper resource only with the third node's consent, or if it knows that it was
 * primary until now. That knowledge is a node attribute, which a node loses when it leaves the
 * cluster ("Pacemaker Explained" 2.1, "Node Attributes").
 */
final class StackedPairAgent {
  static final String PATH = "/usr/local/lib/cairn/pair.sh";

  private StackedPairAgent() {}

  /**
   * The lines with which the common agent delegates these resources, and is called back for each of
   * the two. Pacemaker would restart a resource whose agent or parameters changed when it got a
   * third replica.
   */
  static String handOver(Members members) {
    return members.stackedResources().stream()
        .map(
            upper ->
                """
                case ${upper:-}:${OCF_RESKEY_resource:-}:$1 in
                  :%1$s:start | :%1$s:stop | :%1$s:monitor) exec env upper=%2$s stack="$0" sh %3$s "$1" ;;
                esac
                """
                    .formatted(upper.pair().orElseThrow().lower(), upper.name(), PATH))
        .collect(Collectors.joining());
  }

  /** Whether that text of the common agent has the lines for that lower resource. */
  static boolean delegates(String agent, String lower) {
    return agent.contains("  :" + lower + ":start | ");
  }

  /** The same for an upper resource. */
  static boolean hasUpper(String agent, String upper) {
    return agent.contains(" exec env upper=" + upper + " ");
  }

  /** Runs before Cairn changes anything, since Cairn may make the third node primary. */
  static List<Command> forget(List<Drbd> resources, Cluster cluster) {
    return resources.stream()
        .flatMap(lower -> cluster.thirdCopyOf(lower).stream())
        .map(
            upper ->
                Command.script(
                    "[ ! -e %1$s ] || upper=%2$s sh %1$s forget".formatted(PATH, upper.name())))
        .toList();
  }

  static final String TEXT = Script.resource(StackedPairAgent.class, "stacked-pair.sh").text();
}
