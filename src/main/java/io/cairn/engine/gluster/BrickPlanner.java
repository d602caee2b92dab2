package io.cairn.engine.gluster;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The planner that changes an existing volume's bricks to the declared ones (gluster(8), and
 * "Managing GlusterFS Volumes" in its documentation).
 *
 * @param coordinator the node that runs the commands; one that knows the volume
 */
record BrickPlanner(GlusterVolume layer, Context context, NodeName coordinator, VolumeFacts seen) {
  private Bricks bricks() {
    return new Bricks(layer, context.cluster());
  }

  private BrickChange change() {
    return bricks().change(seen);
  }

  /** The nodes that get a brick. */
  List<NodeName> beginning() {
    List<String> more =
        switch (change()) {
          case BrickChange.Add(var added, _) -> added;
          case BrickChange.Replace(_, var by) -> List.of(by);
          case BrickChange.None _, BrickChange.Remove _, BrickChange.Unclear _ -> List.of();
        };
    return bricks().nodes().stream().filter(node -> more.contains(bricks().of(node))).toList();
  }

  Optional<Step> step() {
    return switch (change()) {
      case BrickChange.Add add -> Optional.of(add(add));
      case BrickChange.Remove(var gone) -> Optional.of(remove(gone));
      case BrickChange.Replace replace -> Optional.of(replace(replace));
      case BrickChange.None _, BrickChange.Unclear _ -> Optional.empty();
    };
  }

  private Step add(BrickChange.Add add) {
    String replicaOption =
        add.addsReplicas()
            ? "replica " + layer.replica() + (layer.isArbitrated() ? " arbiter 1 " : " ")
            : "";
    String command =
        VolumePlanner.QUIETLY
            + "volume add-brick %s %s%s\n"
                .formatted(layer.volume(), replicaOption, String.join(" ", add.bricks()));
    // GlusterFS heals new replicas automatically, but rebalances files only on request
    return step(
            "add-bricks",
            "Add " + String.join(", ", add.bricks()),
            add.addsReplicas() ? "more replicas are declared" : "more nodes are declared")
        .runs(
            Command.script(
                add.addsReplicas()
                    ? command
                    : command
                        + VolumePlanner.QUIETLY
                        + "volume rebalance %s start\n".formatted(layer.volume())
                        + follow("rebalance " + layer.volume())))
        .build();
  }

  /** Migrates files first: a brick that is to be removed may hold files that no other brick has. */
  private Step remove(List<String> gone) {
    String those = "remove-brick %s %s".formatted(layer.volume(), String.join(" ", gone));
    return step(
            "remove-bricks",
            "Migrate all files from " + String.join(", ", gone) + ", then remove these bricks",
            "they are no longer declared")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.script(
                Script.of(
                        """
                        @gluster@volume @removal@ status > /dev/null 2>&1 || @gluster@volume @removal@ start
                        @awaitMigration@@gluster@volume @removal@ commit
                        @detachPeers@""")
                    .withShell("gluster", VolumePlanner.QUIETLY)
                    .withShell("removal", those)
                    .withShell("awaitMigration", follow(those))
                    .withShell("detachPeers", leave(gone))
                    .text()))
        .build();
  }

  private Step replace(BrickChange.Replace change) {
    return step(
            "replace-brick",
            "Use %s instead of %s".formatted(change.by(), change.old()),
            layer.replica() == 2 || layer.isArbitrated()
                ? "as declared; if the old brick is unreachable, writes that its replica has missed stay only on its disk"
                : "as declared; the new brick is healed from its replicas")
        .mark(PlanSymbol.CHANGE)
        // writes that only an unreachable old brick has leave the volume
        .effect(Effect.DESTRUCTIVE)
        .guard(hasNothingAlone(change.old()))
        .guard(hasConnectedReplica(change.old()))
        .runs(
            Command.script(
                "%svolume replace-brick %s %s %s commit force\n%s"
                    .formatted(
                        VolumePlanner.QUIETLY,
                        layer.volume(),
                        change.old(),
                        change.by(),
                        leave(List.of(change.old())))))
        .build();
  }

  // the entries listed for a brick are those that other bricks still need from it
  private Guard hasNothingAlone(String brick) {
    String ifUnreachable =
        seen.mayHaveOnlyCopy(brick, layer) && !context.acceptsLoss(layer)
            ? "echo 'the brick is down: start it, or apply with --accept-data-loss %s'; exit 1"
                .formatted(layer.volume())
            : ":";
    return Guard.that(
        "no heals are pending from " + brick,
        """
        lacking=$(gluster volume heal %s info | awk -v brick=%s '$1 == "Brick" { at = $2 } at == brick && /^Number of entries:/ { print $4 }')
        case $lacking in 0) ;; -) %s ;; *) echo "${lacking:-an unknown number} of its files still need healing"; exit 1 ;; esac"""
            .formatted(layer.volume(), Shell.quote(brick), ifUnreachable));
  }

  /**
   * GlusterFS accepts any one brick that it can lock as the heal source, even an arbiter
   * (xlators/cluster/afr/src/afr-common.c, {@code _afr_handle_empty_brick_type}).
   */
  private Guard hasConnectedReplica(String brick) {
    return Guard.that(
        "another brick with the data of " + brick + " is connected",
        """
        gluster volume heal %s info | awk '$1 == "Brick" { at = $2 } $0 == "Status: Connected" { print at }' |
          grep --quiet --line-regexp --fixed-strings -e %s"""
            .formatted(layer.volume(), Shell.quote(String.join("\n", seen.replicasOf(brick)))));
  }

  /** Detaches the bricks' nodes. A node stays in the pool if it has bricks of other volumes. */
  private static String leave(List<String> bricks) {
    List<String> lines = new ArrayList<>();
    for (String brick : bricks) {
      lines.add(
          VolumePlanner.QUIETLY
              + "peer detach %s force > /dev/null 2>&1 || true"
                  .formatted(brick.substring(0, brick.indexOf(':'))));
    }
    return String.join("\n", lines);
  }

  /**
   * Waits until the files have migrated; the migration continues even if nobody waits. A query
   * fails while another command holds the volume's lock.
   */
  private static String follow(String what) {
    return """
        told() { printf '%%s\\n' "$reply" | sed -n '/<aggregate>/,/<.aggregate>/s/.*<'"$1"'>\\(.*\\)<.*/\\1/p'; }
        unanswered=0
        while [ $unanswered -lt 30 ]; do
          reply=$(gluster --xml volume %1$s status) || reply=
          case $(told statusStr) in
            'in progress') unanswered=0; progress "$(told files) files moved" ;;
            '' | 'not started') unanswered=$((unanswered + 1)) ;;
            *) break ;;
          esac
          sleep 2
        done
        [ "$(told statusStr)" = completed ] && [ "$(told failures)" = 0 ] || { gluster volume %1$s status >&2; exit 1; }
        """
        .formatted(what);
  }

  private Step.Builder step(String verb, String says, String why) {
    Step.Builder step =
        Step.layer(layer.name(), verb, coordinator)
            .says(says, why)
            .needs(VolumePlanner.pool(layer))
            .needs(bricks().areReachable())
            .provides(VolumePlanner.asDeclared(layer));
    for (NodeName node : beginning()) {
      step.needs(VolumePlanner.server(node), VolumePlanner.directory(layer, node))
          .provides(Condition.active(layer.name(), node));
    }
    return step;
  }

  /**
   * Rejoins a reinstalled node that has a brick of a volume but no longer knows the volume. It gets
   * its former UUID and those of its peers; probing it as a new peer got stuck (seen with 10.3).
   */
  Step join(NodeName node) {
    return Step.layer(layer.name(), "join", node)
        .says("Rejoin the node to the trusted storage pool", "its operating system was reinstalled")
        .guard(
            Guard.that(
                "the node has no other volumes, which would lose their peers",
                "cd /var/lib/glusterd/vols 2> /dev/null || exit 0; [ -e %s ] || [ -z \"$(ls -A)\" ] || { ls -A; exit 1; }"
                    .formatted(layer.volume())))
        .carries(
            coordinator,
            Command.script(
                """
                version=$(sed -n 's/^operating-version=//p' /var/lib/glusterd/glusterd.info)
                gluster pool list | awk -v node=%s -v told=%s -v version="$version" '
                  NR > 1 && $2 == node { print $1, version }
                  NR > 1 && $2 != node { others = others $1 " " ($2 == "localhost" ? told : $2) "\\n" }
                  END { printf "%%s", others }'"""
                    .formatted(bricks().host(node), bricks().host(coordinator))),
            Command.script(
                Script.resource(BrickPlanner.class, "rejoin.sh")
                    .withoutFinalNewline()
                    .withShell("volume", layer.volume())
                    .text()))
        .needs(NodeCondition.HOSTS.on(node), VolumePlanner.pool(layer))
        .provides(joined(node))
        .build();
  }

  private Condition joined(NodeName node) {
    return LayerCondition.JOINED.of(layer.volume(), node);
  }

  /**
   * Restarts a brick whose process has ended. On a new disk it is empty, and its replicas have its
   * data.
   */
  Optional<Step> again(NodeName node, VolumeFacts seen) {
    if (seen.isFilled()) {
      return Optional.of(
          Step.layer(layer.name(), "start-brick", node)
              .says("Restart the brick", "its process has stopped")
              .runs(
                  Command.script(
                      VolumePlanner.QUIETLY + "volume start " + layer.volume() + " force"))
              .check(VolumePlanner.everyBrickRuns(layer))
              .needs(VolumePlanner.pool(layer))
              .provides(Condition.active(layer.name(), node))
              .build());
    }
    return Optional.of(reset(node)).filter(_ -> bricks().areElsewhere(node, context));
  }

  private Step reset(NodeName node) {
    String brick = bricks().of(node);
    String directory = Shell.quote(bricks().directory());
    return Step.layer(layer.name(), "reset-brick", node)
        .says("Reset the brick, and heal it from its replicas", "its disk is empty")
        .effect(Effect.SAFE)
        .guard(bricks().isMounted(node, context))
        .guard(bricks().isEmpty())
        .runs(
            Command.script(
                Script.of(
                        """
                        mkdir --parents -- @directory@
                        @gluster@volume reset-brick @volume@ @brick@ start
                        tries=0
                        until said=$(@gluster@volume reset-brick @volume@ @brick@ @brick@ commit force 2>&1); do
                          [ "$tries" -lt 30 ] || { printf '%s\\n' "$said" >&2; exit 1; }
                          # whoever learned of the volume before it had this folder takes it for a new one (glusterd 10.3)
                          [ "$tries" -gt 0 ] || systemctl restart glusterd.service
                          tries=$((tries + 1)); sleep 1
                        done""")
                    .withShell("gluster", VolumePlanner.QUIETLY)
                    .withShell("volume", layer.volume())
                    .withShell("brick", brick)
                    .withShell("directory", directory)
                    .text()))
        .needs(Condition.active(bricks().fileSystem().name(), node), joined(node))
        .needs(VolumePlanner.pool(layer))
        .provides(Condition.active(layer.name(), node))
        .build();
  }
}
