package io.cairn.engine.pacemaker;

import io.cairn.graph.Fence;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import java.util.ArrayList;
import java.util.List;

/**
 * What Pacemaker is told, as it keeps it itself ("Pacemaker Explained", 2.1). What a person has put
 * in beside it has other ids, and stays.
 */
record Cib(Members members, TimeLimits limits) {
  /** The same for a question as for cutting the power: a board that is in time for that works. */
  private static final String BOARD_LIMIT = "120s";

  /** On a node whose copy of a resource is behind: it must not take over. */
  static String behind(Layer.Drbd resource) {
    return "cairn-behind-" + resource.name();
  }

  static String id(Layer.Drbd resource) {
    return Xml.OURS + resource.name();
  }

  /** What Pacemaker places: of what two nodes use at the same time, a clone. */
  private static String placed(Layer.Drbd resource) {
    return resource.isShared() ? id(resource) + "-both" : id(resource);
  }

  static String board(NodeName node) {
    return Xml.OURS + "board-" + node;
  }

  Xml configuration() {
    return Xml.of("configuration")
        .with(
            Xml.of("crm_config").with(options()),
            Xml.of("resources").with(resources()),
            Xml.of("constraints").with(constraints()),
            Xml.of("alerts").with(powerOn()));
  }

  private static Xml powerOn() {
    return Xml.of("alert", "id", "cairn-power-on", "path", Scripts.POWER_ON)
        .with(
            set("meta_attributes", "cairn-power-on", "timeout", "180s"),
            Xml.of("select").with(Xml.of("select_fencing")));
  }

  private Xml options() {
    return Xml.of("cluster_property_set", "id", "cairn-options")
        .with(
            pairs(
                "cairn-options",
                "stonith-enabled",
                "true",
                "stonith-timeout",
                BOARD_LIMIT,
                // as often as migration-threshold says, as with everything else that fails
                "start-failure-is-fatal",
                "false",
                // above it Pacemaker starts one thing after the other; and when a node has just
                // died, all that waits for DRBD counts as load (proc_loadavg(5))
                "load-threshold",
                "1000%"));
  }

  private List<Xml> resources() {
    List<Xml> all = new ArrayList<>();
    int priority = members.resources().size();
    for (Layer.Drbd resource : members.resources()) {
      Xml stack = stack(resource, priority--);
      all.add(
          resource.isShared()
              ? Xml.of("clone", "id", placed(resource))
                  .with(set("meta_attributes", placed(resource), "interleave", "true"), stack)
              : stack);
    }
    members.nodes().forEach(node -> all.add(device(node)));
    return all;
  }

  private Xml stack(Layer.Drbd resource, int priority) {
    String id = id(resource);
    return Xml.of("primitive", "id", id, "class", "ocf", "provider", "cairn", "type", "stack")
        .with(
            set("instance_attributes", id, "resource", resource.name().text()),
            set(
                "meta_attributes",
                id,
                "priority",
                Integer.toString(priority),
                "resource-stickiness",
                "200",
                "migration-threshold",
                "3",
                "failure-timeout",
                "10min"),
            Xml.of("operations")
                .with(
                    operation(id, "monitor", "15s", "60s"),
                    operation(id, "start", "0s", limits.limit(id, "start")),
                    operation(id, "stop", "0s", limits.limit(id, "stop"))));
  }

  /** Of more than two nodes only a majority shoots, so that nobody has to give way. */
  private List<String> whoGoesOn() {
    if (members.nodes().size() > 2) {
      return List.of();
    }
    List<String> pairs = new ArrayList<>(List.of("first", members.nodes().getFirst().text()));
    List<String> important =
        members.resources().stream().filter(each -> !each.isShared()).map(Cib::id).toList();
    if (!important.isEmpty()) {
      pairs.addAll(List.of("important", String.join(" ", important)));
    }
    return pairs;
  }

  private Xml device(NodeName node) {
    String id = board(node);
    BoardCommand command = BoardCommand.of(node, members.cluster());
    List<String> how = new ArrayList<>(List.of("command", command.text(), "of", node.text()));
    how.addAll(whoGoesOn());
    // nobody waits for its power to come back: see Scripts.POWER_ON
    how.addAll(List.of("pcmk_host_list", node.text(), "pcmk_reboot_action", "off"));
    if (command.fence().protocol() instanceof Fence.Protocol.OpenStack) {
      how.addAll(List.of("pcmk_off_timeout", "180s", "pcmk_reboot_timeout", "180s"));
    }
    return Xml.of("primitive", "id", id, "class", "stonith", "type", FenceAgent.NAME)
        // or boards are spread anew when a node comes back, and each is unasked meanwhile
        .with(
            members.nodes().size() > 2
                ? List.of(set("meta_attributes", id, "resource-stickiness", "1"))
                : List.of())
        .with(
            set("instance_attributes", id, how.toArray(String[]::new)),
            // 20 s by itself, in which a busy node may not have started the agent
            Xml.of("operations")
                .with(
                    operation(id, "monitor", "10min", BOARD_LIMIT),
                    operation(id, "start", "0s", BOARD_LIMIT)));
  }

  private List<Xml> constraints() {
    List<Xml> all = new ArrayList<>();
    for (Layer.Drbd resource : members.resources()) {
      String id = placed(resource);
      List<NodeName> having = members.cluster().nodesOf(resource);
      if (!resource.isShared()) {
        all.add(location(id, "prefer", resource.prefer().orElse(having.getFirst()), "50"));
      }
      for (NodeName node : members.nodes()) {
        if (!having.contains(node)) {
          all.add(location(id, "not-" + node, node, "-INFINITY"));
        }
      }
      all.add(
          Xml.of("rsc_location", "id", id + "-current", "rsc", id)
              .with(
                  Xml.of("rule", "id", id + "-current-rule", "score", "-INFINITY")
                      .with(
                          Xml.of(
                              "expression",
                              "id",
                              id + "-current-expression",
                              "attribute",
                              behind(resource),
                              "operation",
                              "eq",
                              "value",
                              "yes"))));
    }
    // nobody asks a node to shoot itself
    members.nodes().forEach(node -> all.add(location(board(node), "elsewhere", node, "-INFINITY")));
    return all;
  }

  private static Xml location(String of, String why, NodeName node, String score) {
    return Xml.of(
        "rsc_location", "id", of + "-" + why, "rsc", of, "node", node.text(), "score", score);
  }

  private static Xml operation(String of, String name, String interval, String timeout) {
    return Xml.of(
        "op", "id", of + "-" + name, "name", name, "interval", interval, "timeout", timeout);
  }

  private static Xml set(String tag, String of, String... pairs) {
    String id = of + "-" + tag.replaceFirst("_.*", "");
    return Xml.of(tag, "id", id).with(pairs(id, pairs));
  }

  private static List<Xml> pairs(String of, String... pairs) {
    List<Xml> all = new ArrayList<>();
    for (int i = 0; i < pairs.length; i += 2) {
      all.add(Xml.of("nvpair", "id", of + "-" + pairs[i], "name", pairs[i], "value", pairs[i + 1]));
    }
    return all;
  }
}
