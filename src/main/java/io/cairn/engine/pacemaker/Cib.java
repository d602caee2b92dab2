package io.cairn.engine.pacemaker;

import io.cairn.contract.timeout.StackLimits;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.Priorities;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Pacemaker's configuration ("Pacemaker Explained", 2.1). Entries that an administrator has added
 * have other IDs, and are kept.
 *
 * <p>Scores: the preferred node 50, stickiness 200, failback 300, a node that is not worse off than
 * its peer 1000. The node attributes come from the resource agent node.sh.
 */
record Cib(Members members, OperationTimeouts limits, OmittedResources omitted) {
  static final String NODE_AGENT = CibElement.OURS_FIXED + "node";

  private static final String NODE_CLONE = CibElement.OURS_FIXED + "nodes";

  /** The attribute of a node whose replica is banned, because its peer has newer writes. */
  static String behind(Drbd resource) {
    return "cairn-behind-" + resource.name();
  }

  static String replica(Drbd resource) {
    return "cairn-replica-" + resource.name();
  }

  static String trouble(Drbd resource) {
    return "cairn-trouble-" + resource.name();
  }

  static String avoid(Drbd resource) {
    return "cairn-avoid-" + resource.name();
  }

  static String failback(Drbd resource) {
    return "cairn-failback-" + resource.name();
  }

  /** The attribute of a banned node from which {@code cairn failover} has taken the resource. */
  static String overruled(Drbd resource) {
    return "cairn-overruled-" + resource.name();
  }

  static String id(Drbd resource) {
    return CibElement.OURS + resource.name();
  }

  /** The resource that Pacemaker places; a clone for a dual-primary resource. */
  static String placed(Drbd resource) {
    return resource.isShared() ? id(resource) + "-both" : id(resource);
  }

  CibElement configuration() {
    CibFencing fencing = new CibFencing(members, omitted);
    return CibElement.of("configuration")
        .with(
            CibElement.of("crm_config").with(options(fencing)),
            CibElement.of("resources").with(stacks()).with(nodeAgent()).with(fencing.resources()),
            CibElement.of("constraints").with(constraints()).with(fencing.constraints()))
        .with(fencing.sections());
  }

  private CibElement options(CibFencing fencing) {
    List<String> options = new ArrayList<>(fencing.options());
    // a failed start is retried up to migration-threshold, like any other failure
    options.addAll(List.of("start-failure-is-fatal", "false"));
    // above this load Pacemaker serializes its actions; and right after a node failure, every
    // process that waits for DRBD counts as load (proc_loadavg(5))
    options.addAll(List.of("load-threshold", "1000%"));
    // after 20 minutes by default, a node that shuts down abandons its stops, and is fenced
    // (Pacemaker Explained, "Cluster Options"). The stops may wait for each other
    // (node-action-limit).
    long allStops = members.resources().stream().mapToLong(this::stopTimeout).sum();
    if (allStops > 1200) {
      options.addAll(List.of("shutdown-escalation", allStops + "s"));
    }
    noQuorumPolicy(members)
        .or(() -> omitted.shared().stream().findAny().map(_ -> "freeze"))
        .ifPresent(policy -> options.addAll(List.of("no-quorum-policy", policy)));
    return CibElement.of("cluster_property_set", "id", "cairn-options")
        .with(CibElement.pairs("cairn-options", options.toArray(String[]::new)));
  }

  /** What a node does without quorum; empty for two nodes alone, which never lose it. */
  static Optional<String> noQuorumPolicy(Members members) {
    // The peer counts this node as reset once stonith-watchdog-timeout has passed, whoever had
    // quorum
    // meanwhile (fenced_remote.c, remote_op_watchdog_done). With any other policy, SBD cancels the
    // reset when quorum
    // returns (sbd-pacemaker.c, compute_status). Pacemaker 3 also calls this value "fence".
    if (members.haveWatchdogs()) {
      return Optional.of("suicide");
    }
    // A stop would block: in DRBD's suspended I/O, or in GFS2's locks (Clusters from Scratch,
    // "Convert Storage to Active/Active"). The other side fences before it takes over.
    boolean freezes =
        members.witness().isPresent()
            || members.nodes().size() > 2
            || members.resources().stream().anyMatch(Drbd::isShared);
    return freezes ? Optional.of("freeze") : Optional.empty();
  }

  private List<CibElement> stacks() {
    List<CibElement> all = new ArrayList<>();
    List<String> ranking = omitted.ranking(members.resources());
    for (Drbd resource : members.resources()) {
      CibElement stack = stack(resource, ranking.size() - ranking.indexOf(id(resource)));
      all.add(
          resource.isShared()
              ? CibElement.of("clone", "id", placed(resource))
                  .with(
                      CibElement.set("meta_attributes", placed(resource), "interleave", "true"),
                      stack)
              : stack);
    }
    return all;
  }

  private CibElement stack(Drbd resource, int priority) {
    String id = id(resource);
    return CibElement.of(
            "primitive", "id", id, "class", "ocf", "provider", "cairn", "type", "stack")
        .with(
            CibElement.set("instance_attributes", id, "resource", resource.name().text()),
            CibElement.set(
                "meta_attributes",
                id,
                "priority",
                Integer.toString(priority),
                "resource-stickiness",
                "200",
                "migration-threshold",
                "3",
                // with failback, a preferred node on which the resource fails is retried at this
                // interval
                "failure-timeout",
                members.cluster().policy().failback() ? "1h" : "10min"),
            CibElement.of("operations")
                .with(
                    CibElement.operation(
                        id,
                        "monitor",
                        members.cluster().policy().monitorInterval().toSeconds() + "s",
                        monitorTimeout()),
                    CibElement.operation(
                        id,
                        "start",
                        "0s",
                        limits.limit(
                                id, "start", StackLimits.of(resource, members.cluster()).start())
                            + "s"),
                    CibElement.operation(id, "stop", "0s", stopTimeout(resource) + "s")));
  }

  private long stopTimeout(Drbd resource) {
    return limits.limit(id(resource), "stop", StackLimits.of(resource, members.cluster()).stop());
  }

  /**
   * The monitors of all resources share a node's CPU, and the node agent can update the CIB three
   * times for each. A timeout would restart a healthy stack; the stack agent finds hangs itself.
   */
  private String monitorTimeout() {
    return Math.max(120, 20 * members.resources().size()) + "s";
  }

  private CibElement nodeAgent() {
    String report = monitorTimeout();
    return CibElement.of("clone", "id", NODE_CLONE)
        .with(
            CibElement.set(
                "meta_attributes", NODE_CLONE, "interleave", "true", "failure-timeout", "10min"),
            CibElement.of(
                    "primitive",
                    "id",
                    NODE_AGENT,
                    "class",
                    "ocf",
                    "provider",
                    "cairn",
                    "type",
                    "node")
                .with(
                    CibElement.of("operations")
                        .with(
                            CibElement.operation(NODE_AGENT, "monitor", "5s", report),
                            CibElement.operation(NODE_AGENT, "start", "0s", report),
                            CibElement.operation(NODE_AGENT, "stop", "0s", "120s"))));
  }

  private List<CibElement> constraints() {
    List<CibElement> all = new ArrayList<>();
    for (Drbd resource : members.resources()) {
      String id = placed(resource);
      List<NodeName> having = members.cluster().nodesOf(resource);
      if (!resource.isShared()) {
        all.addAll(preferences(resource, members.preferred(resource)));
      }
      for (NodeName node : members.nodes()) {
        if (!having.contains(node)) {
          all.add(CibElement.location(id, "not-" + node, node, "-INFINITY"));
        }
      }
      all.addAll(bans(resource));
      group(resource).before(resource).ifPresent(first -> all.addAll(follows(resource, first)));
      all.addAll(afterMoreImportant(resource));
      // optional: a restart of the node agent must not restart the stack
      all.add(
          CibElement.of(
              "rsc_order",
              "id",
              id + "-after-node",
              "first",
              NODE_CLONE,
              "then",
              id,
              "kind",
              "Optional",
              "symmetrical",
              "false"));
    }
    return all;
  }

  /**
   * An optional order holds only between two starts of one transition, so it stops nothing, and is
   * needed for each pair ("Pacemaker Explained", "Optional and mandatory ordering"). There is no
   * utilization: the scheduler would stop a running resource for a displaced one
   * (pcmk_sched_resource.c, cmp_resources).
   */
  private List<CibElement> afterMoreImportant(Drbd resource) {
    Priorities priorities = new Priorities(members.cluster());
    int rank = priorities.rank(resource);
    return members.resources().stream()
        .filter(first -> priorities.rank(first) < rank)
        .map(
            first ->
                CibElement.of(
                    "rsc_order",
                    "id",
                    id(resource) + "-outranked-by-" + first.name(),
                    "first",
                    placed(first),
                    "then",
                    placed(resource),
                    "kind",
                    "Optional",
                    "symmetrical",
                    "false"))
        .toList();
  }

  private DrbdGroup group(Drbd resource) {
    return members.cluster().groupOf(resource);
  }

  /**
   * Every member of a group has the bans of all. Colocation alone would promote the first member on
   * a node where a later one must not run.
   */
  private List<CibElement> bans(Drbd resource) {
    String id = placed(resource);
    List<CibElement> all = new ArrayList<>();
    for (Drbd member : group(resource).members()) {
      String of = member.equals(resource) ? "" : "-" + member.name();
      all.add(rule(id, "current" + of, "-INFINITY", new Test(behind(member), "eq", "yes")));
      all.add(rule(id, "usable" + of, "-INFINITY", new Test(replica(member), "eq", "unusable")));
    }
    return all;
  }

  /** The resource runs only where the other one runs, starts after it, and stops before it. */
  private static List<CibElement> follows(Drbd resource, Drbd first) {
    String id = id(resource);
    return List.of(
        CibElement.of(
            "rsc_colocation",
            "id",
            id + "-with-" + first.name(),
            "rsc",
            id,
            "with-rsc",
            id(first),
            "score",
            "INFINITY"),
        CibElement.of(
            "rsc_order",
            "id",
            id + "-follows-" + first.name(),
            "first",
            id(first),
            "then",
            id,
            "kind",
            "Mandatory"));
  }

  /** A node earns a bonus only if it does for all members, whose scores and stickiness add up. */
  private List<CibElement> preferences(Drbd resource, NodeName preferred) {
    String id = id(resource);
    List<CibElement> all = new ArrayList<>();
    List<Drbd> group = group(resource).members();
    all.add(CibElement.location(id, "prefer", preferred, "50"));
    // a bonus for the other nodes: a negative score would keep the resource off the only node that
    // can run it
    all.add(
        rule(
            id,
            "connected",
            "1000",
            group.stream().map(each -> new Test(avoid(each), "ne", "yes")).toArray(Test[]::new)));
    if (members.cluster().policy().failback()) {
      List<Test> tests = new ArrayList<>();
      group.forEach(each -> tests.add(new Test(replica(each), "eq", "uptodate")));
      tests.add(new Test("#uname", "eq", preferred.text()));
      group.forEach(each -> tests.add(new Test(trouble(each), "eq", "0")));
      tests.add(new Test(failback(group.getFirst()), "eq", "yes"));
      all.add(rule(id, "failback", "300", tests.toArray(Test[]::new)));
    }
    return all;
  }

  /** A comparison of a node attribute. */
  private record Test(String attribute, String operation, String value) {
    CibElement expression(String id) {
      return CibElement.of(
          "expression", "id", id, "attribute", attribute, "operation", operation, "value", value);
    }
  }

  /** Gives that score to the nodes that pass all tests. */
  private static CibElement rule(String resource, String why, String score, Test... tests) {
    String id = resource + "-" + why;
    List<CibElement> expressions = new ArrayList<>();
    for (Test test : tests) {
      String number = expressions.isEmpty() ? "" : "-" + (expressions.size() + 1);
      expressions.add(test.expression(id + "-expression" + number));
    }
    return CibElement.of("rsc_location", "id", id, "rsc", resource)
        .with(CibElement.of("rule", "id", id + "-rule", "score", score).with(expressions));
  }
}
