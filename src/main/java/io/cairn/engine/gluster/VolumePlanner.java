package io.cairn.engine.gluster;

import io.cairn.contract.Context;
import io.cairn.contract.step.ClusterCondition;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The planner for a volume, from the facts of its brick nodes. The commands run on one of those
 * nodes.
 */
record VolumePlanner(GlusterVolume layer, Context context) {
  static final String QUIETLY = "gluster --mode=script ";

  private Bricks bricks() {
    return new Bricks(layer, context.cluster());
  }

  private Optional<VolumeFacts> seen(NodeName node) {
    return context.facts(node).map(facts -> VolumeFacts.of(layer, facts));
  }

  static Condition server(NodeName node) {
    return NodeCondition.GLUSTERD_UP.on(node);
  }

  static Condition pool(GlusterVolume layer) {
    return ClusterCondition.PEERS_PROBED.of(layer.volume());
  }

  static Condition directory(GlusterVolume layer, NodeName node) {
    return LayerCondition.BRICK_DIRECTORY.of(layer.name(), node);
  }

  static Condition asDeclared(GlusterVolume layer) {
    return ClusterCondition.BRICKS_AS_DECLARED.of(layer.volume());
  }

  List<Step> steps() {
    List<NodeName> nodes = bricks().nodes();
    // planning without all nodes could create the volume a second time
    if (nodes.stream().anyMatch(node -> context.facts(node).isEmpty())
        || !new VolumeRules(layer, context).errors().isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    nodes.forEach(node -> serve(node).ifPresent(steps::add));
    meet().ifPresent(steps::add);
    Optional<VolumeFacts> made = seen(coordinator()).filter(VolumeFacts::isMade);
    made.ifPresentOrElse(
        seen -> steps.addAll(bricks(seen)),
        () -> nodes.forEach(node -> steps.add(directoryOn(node))));
    change(made.isPresent()).ifPresent(steps::add);
    return steps;
  }

  private List<Step> bricks(VolumeFacts made) {
    BrickPlanner planner = new BrickPlanner(layer, context, coordinator(), made);
    List<Step> steps = new ArrayList<>();
    planner.beginning().forEach(node -> steps.add(directoryOn(node)));
    planner.step().ifPresent(steps::add);
    for (NodeName node : bricks().nodes()) {
      VolumeFacts seen = seen(node).orElseThrow();
      if (made.bricks().contains(bricks().of(node))) {
        if (seen.isUp() && !seen.isMade()) {
          steps.add(planner.join(node));
        } else if (made.isStarted() && isEnded(node, seen)) {
          planner.again(node, seen).ifPresent(steps::add);
        }
      }
    }
    return steps;
  }

  /** Whether the brick process has died; false while its file system is not mounted yet. */
  private boolean isEnded(NodeName node, VolumeFacts seen) {
    return seen.isMade()
        && !seen.isBrickUp()
        && context.facts(node).orElseThrow().mounts().at(bricks().fileSystem().mount()).isPresent();
  }

  /** The node that runs the commands: the first that knows the volume, else the first of all. */
  private NodeName coordinator() {
    List<NodeName> nodes = bricks().nodes();
    return nodes.stream()
        .filter(node -> seen(node).filter(VolumeFacts::isMade).isPresent())
        .findFirst()
        .orElse(nodes.getFirst());
  }

  private Optional<Step> serve(NodeName node) {
    VolumeFacts seen = seen(node).orElseThrow();
    return seen.isUp() && seen.isEnabled()
        ? Optional.empty()
        : Optional.of(
            Step.layer(layer.name(), "serve", node)
                .says(
                    "Start GlusterFS",
                    seen.isUp() ? "glusterd does not start at boot" : "glusterd does not run")
                .runs(Command.exec("systemctl", "enable", "--quiet", "--now", "glusterd.service"))
                .needs(NodeCondition.PACKAGES.on(node), NodeCondition.HOSTS.on(node))
                .needs(NodeCondition.NETWORK.on(node))
                .provides(server(node))
                .build());
  }

  /**
   * Probes the missing peers by their names in /etc/hosts. A new peer is connected some seconds
   * before it has the pool's volumes and may get a brick (glusterd-sm.c,
   * GD_FRIEND_STATE_BEFRIENDED).
   */
  private Optional<Step> meet() {
    List<NodeName> nodes = bricks().nodes();
    NodeName first = coordinator();
    VolumeFacts seen = seen(first).orElseThrow();
    List<NodeName> missing =
        nodes.stream().filter(node -> !node.equals(first) && isOutside(node, seen)).toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.layer(layer.name(), "meet", first)
            .says("Form the trusted storage pool", "the nodes are not peers yet")
            .runs(
                missing.stream()
                    .map(node -> Command.script(QUIETLY + "peer probe " + bricks().host(node)))
                    .toList())
            .runs(
                Command.script(
                    """
                    is_member() {
                      gluster peer status | awk -v RS= -v host="$1" '
                        /Peer in Cluster .Connected./ { for (i = 1; i <= NF; i++) if ($i == host) found = 1 }
                        END { exit !found }'
                    }
                    waited=0
                    for host in %s; do
                      until is_member "$host"; do
                        [ "$waited" -lt 60 ] || { gluster peer status >&2; exit 1; }
                        waited=$((waited + 1)); sleep 1
                      done
                    done"""
                        .formatted(Shell.join(missing.stream().map(bricks()::host).toList()))))
            .needs(bricks().areReachable())
            .provides(pool(layer));
    nodes.forEach(node -> step.needs(server(node)));
    return Optional.of(step.build());
  }

  /** A rejected server that already has its brick is only reported (GL-08). */
  private boolean isOutside(NodeName node, VolumeFacts seen) {
    String host = bricks().host(node);
    return !seen.knows(host)
        || (seen.hasNotAccepted(host) && !seen.bricks().contains(bricks().of(node)));
  }

  private Step directoryOn(NodeName node) {
    String directory = bricks().directory();
    return Step.layer(layer.name(), "folder", node)
        .says("Create the brick directory " + directory, "there is none yet")
        .guard(bricks().isMounted(node, context))
        .guard(bricks().isEmpty())
        .runs(Command.exec("mkdir", "--parents", "--", directory))
        .needs(Condition.active(bricks().fileSystem().name(), node))
        .provides(directory(layer, node))
        .build();
  }

  /** The options that the cluster file determines (gluster(8), volume set). */
  private Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("auth.allow", bricks().allowed());
    // with two replicas, only the side with the first brick keeps quorum, so the two never diverge
    options.put("cluster.quorum-type", layer.replica() > 1 ? "auto" : "none");
    // how long a client waits for a dead node; the default is 42 s
    options.put("network.ping-timeout", "10");
    if (layer.isEncrypted()) {
      options.put("auth.ssl-allow", TlsKey.HOLDER);
    }
    if (layer.isEncrypted() || seen(coordinator()).filter(VolumeFacts::isEncrypted).isPresent()) {
      options.put("client.ssl", layer.isEncrypted() ? "on" : "off");
      options.put("server.ssl", layer.isEncrypted() ? "on" : "off");
    }
    return options;
  }

  private Optional<Step> change(boolean isMade) {
    NodeName first = coordinator();
    VolumeFacts seen = seen(first).orElseThrow();
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    if (!isMade) {
      why.add("there is none");
      commands.add(Command.script(creation()));
    }
    options()
        .forEach(
            (name, value) -> {
              if (!seen.option(name).equals(Optional.of(value))) {
                if (isMade) {
                  why.add(name + " is not as declared");
                }
                commands.add(
                    Command.script(
                        "%svolume set %s %s %s".formatted(QUIETLY, layer.volume(), name, value)));
              }
            });
    if (!seen.isStarted()) {
      if (isMade) {
        why.add("the volume is stopped");
      }
      commands.add(Command.script(QUIETLY + "volume start " + layer.volume()));
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.layer(layer.name(), isMade ? "change" : "create", first)
            .says(
                isMade ? "Configure the volume as declared" : "Create the volume " + layer.volume(),
                String.join("; ", why))
            .mark(isMade ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .runs(commands)
            .check(everyBrickRuns(layer))
            .needs(pool(layer), asDeclared(layer));
    for (NodeName node : bricks().nodes()) {
      step.needs(server(node), directory(layer, node))
          .provides(Condition.active(layer.name(), node));
      if (layer.isEncrypted()) {
        step.needs(TlsKey.at(node));
      }
    }
    return Optional.of(step.build());
  }

  /**
   * Without {@code detail}, a long brick name wraps away from its state (cli_print_brick_status).
   */
  static Guard everyBrickRuns(GlusterVolume layer) {
    return Guard.that(
        "every brick runs",
        """
        waited=0
        while gluster volume status %1$s detail | grep -q '^Online *: N'; do
          [ "$waited" -lt 60 ] || { gluster volume status %1$s; exit 1; }
          waited=$((waited + 1)); sleep 1
        done"""
            .formatted(layer.volume()));
  }

  private String creation() {
    String replicaOption =
        layer.replica() == 1
            ? ""
            : layer.isArbitrated() ? "replica 2 arbiter 1 " : "replica " + layer.replica() + " ";
    // gluster prompts for a volume with two replicas; the cluster file's check has already warned
    // of that
    return "%svolume create %s %s%s"
        .formatted(QUIETLY, layer.volume(), replicaOption, String.join(" ", bricks().all()));
  }

  private Guard hasDeclaredBricks() {
    return Guard.that(
        "the volume " + layer.volume() + " has the declared bricks, or is gone",
        """
        found=$(gluster volume info %1$s 2> /dev/null | sed -n 's/^Brick[0-9]*: \\([^ ]*\\).*/\\1/p' | tr '\\n' ' ')
        [ -n "$found" ] || [ ! -d /var/lib/glusterd/vols/%1$s ] || { echo 'glusterd does not answer'; exit 1; }
        [ -z "$found" ] || [ "$found" = %2$s ] || { echo "its bricks are $found"; exit 1; }"""
            .formatted(layer.volume(), Shell.quote(String.join(" ", bricks().all()) + " ")));
  }

  /** GlusterFS creates its own directory in each brick. */
  private Guard isBrick() {
    String directory = Shell.quote(bricks().directory());
    return Guard.that(
        bricks().directory() + " is a brick, or gone",
        "[ ! -e %1$s ] || [ -d %1$s/.glusterfs ] || [ -z \"$(ls -A -- %1$s)\" ]"
            .formatted(directory));
  }

  /** Deletes the volume, and then each node's brick directory with its data. */
  List<Step> forget() {
    List<NodeName> nodes =
        bricks().nodes().stream().filter(node -> context.facts(node).isPresent()).toList();
    if (nodes.isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    Condition deleted = ClusterCondition.DELETED.of(layer.volume());
    Step.Builder delete =
        Step.layer(layer.name(), "delete", nodes.getFirst())
            .says("Delete the volume " + layer.volume(), "it is to be destroyed")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(hasDeclaredBricks())
            .runs(
                Command.script(
                    """
                    if gluster volume info %2$s > /dev/null 2>&1; then
                      %1$svolume stop %2$s force || true
                      %1$svolume delete %2$s
                    fi"""
                        .formatted(QUIETLY, layer.volume())))
            .check(
                Guard.that(
                    "the volume is gone",
                    "[ ! -d /var/lib/glusterd/vols/%s ]".formatted(layer.volume())))
            .provides(deleted);
    for (Layer above : context.cluster().above(layer)) {
      context
          .cluster()
          .nodesOf(above)
          .forEach(node -> delete.needs(Condition.gone(above.name(), node)));
    }
    steps.add(delete.build());
    for (NodeName node : nodes) {
      steps.add(
          Step.layer(layer.name(), "remove", node)
              .says(
                  "Remove " + bricks().directory() + " with all its files", "it is to be destroyed")
              .mark(PlanSymbol.DESTROY)
              .effect(Effect.DESTRUCTIVE)
              .guard(isBrick())
              .runs(Command.exec("rm", "-rf", "--one-file-system", "--", bricks().directory()))
              .needs(deleted)
              .provides(Condition.stopped(layer.name(), node), Condition.gone(layer.name(), node))
              .build());
    }
    return steps;
  }
}
