package io.cairn.engine.pacemaker;

import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import java.util.ArrayList;
import java.util.List;

/**
 * Pacemaker's configuration ("Pacemaker Explained", 2.1). What an administrator has added has other
 * ids, and stays.
 *
 * <p>Scores: the preferred node 50, staying 200, failback 300, a node that is not worse off than
 * its peer 1000. The node attributes come from the resource agent node.sh.
 */
record Cib(Members members, TimeLimits limits) {
  static final String NODE_AGENT = Xml.OURS_FIXED + "node";

  private static final String NODE_CLONE = Xml.OURS_FIXED + "nodes";

  /** On a node whose replica is banned: its peer has written without it. */
  static String behind(Layer.Drbd resource) {
    return "cairn-behind-" + resource.name();
  }

  static String replica(Layer.Drbd resource) {
    return "cairn-replica-" + resource.name();
  }

  static String trouble(Layer.Drbd resource) {
    return "cairn-trouble-" + resource.name();
  }

  static String avoid(Layer.Drbd resource) {
    return "cairn-avoid-" + resource.name();
  }

  static String id(Layer.Drbd resource) {
    return Xml.OURS + resource.name();
  }

  /** What Pacemaker places: of a dual-primary resource, a clone. */
  private static String placed(Layer.Drbd resource) {
    return resource.isShared() ? id(resource) + "-both" : id(resource);
  }

  Xml configuration() {
    CibFencing fencing = new CibFencing(members);
    return Xml.of("configuration")
        .with(
            Xml.of("crm_config").with(options(fencing)),
            Xml.of("resources").with(stacks()).with(nodeAgent()).with(fencing.resources()),
            Xml.of("constraints").with(constraints()).with(fencing.constraints()))
        .with(fencing.sections());
  }

  private Xml options(CibFencing fencing) {
    List<String> options = new ArrayList<>(fencing.options());
    // as often as migration-threshold says, as with everything else that fails
    options.addAll(List.of("start-failure-is-fatal", "false"));
    // above it Pacemaker starts one thing after the other; and when a node has just died, all that
    // waits for DRBD counts as load (proc_loadavg(5))
    options.addAll(List.of("load-threshold", "1000%"));
    // Without quorum a stop would block: in DRBD's suspended I/O, or in GFS2's locks (Clusters from
    // Scratch, "Convert Storage to Active/Active"). The other side fences before it takes over.
    if (members.witness().isPresent()
        || members.nodes().size() > 2
        || members.resources().stream().anyMatch(Layer.Drbd::isShared)) {
      options.addAll(List.of("no-quorum-policy", "freeze"));
    }
    return Xml.of("cluster_property_set", "id", "cairn-options")
        .with(Xml.pairs("cairn-options", options.toArray(String[]::new)));
  }

  private List<Xml> stacks() {
    List<Xml> all = new ArrayList<>();
    int priority = members.resources().size();
    for (Layer.Drbd resource : members.resources()) {
      Xml stack = stack(resource, priority--);
      all.add(
          resource.isShared()
              ? Xml.of("clone", "id", placed(resource))
                  .with(Xml.set("meta_attributes", placed(resource), "interleave", "true"), stack)
              : stack);
    }
    return all;
  }

  private Xml stack(Layer.Drbd resource, int priority) {
    String id = id(resource);
    return Xml.of("primitive", "id", id, "class", "ocf", "provider", "cairn", "type", "stack")
        .with(
            Xml.set("instance_attributes", id, "resource", resource.name().text()),
            Xml.set(
                "meta_attributes",
                id,
                "priority",
                Integer.toString(priority),
                "resource-stickiness",
                "200",
                "migration-threshold",
                "3",
                // with failback, a preferred node on which it fails is tried again that often
                "failure-timeout",
                members.cluster().policy().failback() ? "1h" : "10min"),
            Xml.of("operations")
                .with(
                    Xml.operation(id, "monitor", "10s", "120s"),
                    Xml.operation(id, "start", "0s", limits.limit(id, "start")),
                    Xml.operation(id, "stop", "0s", limits.limit(id, "stop"))));
  }

  private static Xml nodeAgent() {
    return Xml.of("clone", "id", NODE_CLONE)
        .with(
            Xml.set(
                "meta_attributes", NODE_CLONE, "interleave", "true", "failure-timeout", "10min"),
            Xml.of(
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
                    Xml.of("operations")
                        .with(
                            Xml.operation(NODE_AGENT, "monitor", "5s", "120s"),
                            Xml.operation(NODE_AGENT, "start", "0s", "120s"),
                            Xml.operation(NODE_AGENT, "stop", "0s", "120s"))));
  }

  private List<Xml> constraints() {
    List<Xml> all = new ArrayList<>();
    for (Layer.Drbd resource : members.resources()) {
      String id = placed(resource);
      List<NodeName> having = members.cluster().nodesOf(resource);
      if (!resource.isShared()) {
        all.addAll(preferences(resource, resource.prefer().orElse(having.getFirst())));
      }
      for (NodeName node : members.nodes()) {
        if (!having.contains(node)) {
          all.add(Xml.location(id, "not-" + node, node, "-INFINITY"));
        }
      }
      all.add(rule(id, "current", "-INFINITY", new Test(behind(resource), "eq", "yes")));
      all.add(rule(id, "usable", "-INFINITY", new Test(replica(resource), "eq", "unusable")));
      // optional: a restart of the node agent must not restart the stack
      all.add(
          Xml.of(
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

  private List<Xml> preferences(Layer.Drbd resource, NodeName preferred) {
    String id = id(resource);
    List<Xml> all = new ArrayList<>();
    all.add(Xml.location(id, "prefer", preferred, "50"));
    // a bonus for the others: a negative score would keep it off the only node that can run it
    all.add(rule(id, "connected", "1000", new Test(avoid(resource), "ne", "yes")));
    if (members.cluster().policy().failback()) {
      all.add(
          rule(
              id,
              "failback",
              "300",
              new Test(replica(resource), "eq", "uptodate"),
              new Test("#uname", "eq", preferred.text()),
              new Test(trouble(resource), "eq", "0")));
    }
    return all;
  }

  /** A comparison of a node attribute. */
  private record Test(String attribute, String operation, String value) {
    Xml expression(String id) {
      return Xml.of(
          "expression", "id", id, "attribute", attribute, "operation", operation, "value", value);
    }
  }

  /** Gives that score to the nodes that pass all tests. */
  private static Xml rule(String resource, String why, String score, Test... tests) {
    String id = resource + "-" + why;
    List<Xml> expressions = new ArrayList<>();
    for (Test test : tests) {
      String number = expressions.isEmpty() ? "" : "-" + (expressions.size() + 1);
      expressions.add(test.expression(id + "-expression" + number));
    }
    return Xml.of("rsc_location", "id", id, "rsc", resource)
        .with(Xml.of("rule", "id", id + "-rule", "score", score).with(expressions));
  }
}
