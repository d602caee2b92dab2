package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.FailoverGrammar;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The checks that the witness and the watchdogs give reliable quorum and fencing.
 *
 * @param members the nodes that run Pacemaker
 */
record QuorumChecks(Draft draft, Set<String> members, Problems problems) {
  void run() {
    draft.file().word("witness").ifPresent(this::witness);
    List<String> watched = members.stream().filter(node -> !watchdogs(node).isEmpty()).toList();
    watched.forEach(this::comesLast);
    if (!watched.isEmpty()) {
      watchdog(watchdogs(watched.getFirst()).getFirst().at(), watched);
    } else if (!hasGfs2()) {
      members.stream()
          .filter(node -> node(node).several("fence").size() == 1)
          .findFirst()
          .ifPresent(this::oneDevice);
    }
  }

  private void oneDevice(String node) {
    problems.add(
        problems
            .at(ProblemCode.ONE_FENCE_DEVICE, node(node).spot("fence"))
            .saw("one fence device for '" + node + "', and no watchdog", "")
            .because(
                "A BMC loses power with its server, a hypervisor with its VMs. The node then cannot be fenced, and I/O on the"
                    + " other node is suspended until you run 'cairn failover', even if the lost node was the standby.")
            .correct(
                members.size() == 2 && draft.file().omits("witness")
                    ? "add any small third server as 'witness', and write: fence: [{ ... }, watchdog]"
                    : "fence: [{ ... }, watchdog]"));
  }

  private boolean hasGfs2() {
    return draft.layers().values().stream()
        .flatMap(layer -> layer.word("type").stream())
        .anyMatch(type -> type.text().equals("gfs2"));
  }

  private void witness(Value.Word witness) {
    Problem wrong = problems.at(ProblemCode.WRONG_WITNESS, witness.at());
    Value.Fields node = draft.nodes().get(witness.text());
    if (node == null) {
      problems.add(
          wrong
              .saw("'" + witness.text() + "', which is not among the nodes", "a node of the file")
              .correct("under nodes: " + witness.text() + ": { ssh: root@10.1.0.8 }"));
    } else if (members.contains(witness.text())) {
      problems.add(
          wrong
              .saw(
                  "'" + witness.text() + "', which has a replica", "a third node without a replica")
              .because("If that node fails, two of the three votes are lost."));
    } else if (members.size() > 2) {
      problems.add(
          wrong
              .saw(members.size() + " nodes with replicas", "two")
              .because("Three or more nodes form a quorum without a witness."));
    } else {
      members.stream()
          .filter(member -> !host(node).isEmpty() && host(node).equals(host(node(member))))
          .forEach(
              member ->
                  problems.add(
                      wrong
                          .saw("the witness on the same host as '" + member + "'", "another host")
                          .because("If that host fails, two of the three votes are lost.")));
    }
  }

  private void comesLast(String node) {
    List<Value.Fields> levels = node(node).several("fence");
    levels.subList(0, levels.size() - 1).stream()
        .filter(FailoverGrammar::isWatchdog)
        .forEach(
            early ->
                problems.add(
                    problems
                        .at(ProblemCode.UNSAFE_WATCHDOG, early.at())
                        .saw("'watchdog' before another entry", "'watchdog' as the last one")
                        .because(
                            "Waiting for the watchdog never fails, so nothing after it is tried.")));
  }

  private void watchdog(SourceSpan at, List<String> watched) {
    Problem unsafe = problems.at(ProblemCode.UNSAFE_WATCHDOG, at);
    members.stream()
        .filter(node -> !watched.contains(node) && !node(node).several("fence").isEmpty())
        .forEach(
            node ->
                problems.add(
                    problems
                        .at(ProblemCode.UNSAFE_WATCHDOG, node(node).spot("fence"))
                        .saw(
                            "'" + node + "' without 'watchdog'",
                            "'watchdog' on all nodes, or on none")
                        .because("Pacemaker's watchdog timeout applies to the whole cluster.")
                        .correct("fence: [{ ... }, watchdog]")));
    // ClusterLabs/sbd, src/sbd-cluster.c: with two_node, a lone member counts as without quorum
    if (members.size() == 2 && draft.file().omits("witness")) {
      problems.add(
          unsafe
              .saw("'watchdog' on two nodes without a witness", "a third vote")
              .because(
                  "A node resets itself when it loses quorum. With only two nodes, the survivor would reset itself too.")
              .correct("add any small server to the nodes, and: witness: NAME"));
    }
    if (hasGfs2()) {
      problems.add(
          unsafe
              .saw("'watchdog' with GFS2", "a BMC or hypervisor as the only fence device")
              .because(
                  "When only the replication link is cut, both nodes keep their quorum, and neither"
                      + " resets itself."));
    }
  }

  private List<Value.Fields> watchdogs(String node) {
    return node(node).several("fence").stream().filter(FailoverGrammar::isWatchdog).toList();
  }

  private Value.Fields node(String name) {
    return Objects.requireNonNull(draft.nodes().get(name));
  }

  private static String host(Value.Fields node) {
    return node.word("host").map(Value.Word::text).orElse("");
  }
}
