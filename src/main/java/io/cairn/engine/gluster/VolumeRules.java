package io.cairn.engine.gluster;

import io.cairn.contract.Context;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for problems of a volume. */
record VolumeRules(GlusterVolume layer, Context context) {
  /**
   * The findings that follow from the cluster file alone. Without quorum, reads fail too
   * (xlators/cluster/afr/src/afr-read-txn.c).
   */
  static List<Finding> of(GlusterVolume layer, Cluster cluster) {
    return layer.replica() == 2
        ? List.of(
            Finding.warning(Code.GL_NO_QUORUM)
                .at(Location.of(layer.volume()))
                .saw("replica: 2", "a third replica, or an arbiter")
                .because(
                    "While the first of two bricks is down, its files can be neither read nor written; otherwise a split brain would be possible.",
                    "Write 'replica: 3'. With 'arbiter: true', every third brick stores only names and metadata."))
        : List.of();
  }

  private Optional<VolumeFacts> seen(NodeName node) {
    return context.facts(node).map(facts -> VolumeFacts.of(layer, facts));
  }

  List<Finding> all() {
    List<Finding> findings = new ArrayList<>(errors());
    List<NodeName> nodes = context.cluster().nodesOf(layer);
    Bricks bricks = new Bricks(layer, context.cluster());
    for (NodeName node : nodes) {
      Optional<VolumeFacts> found = seen(node).filter(VolumeFacts::isMade);
      if (found.filter(seen -> seen.isStarted() && !seen.isBrickUp()).isPresent()) {
        findings.add(
            found.get().isFilled() || bricks.areElsewhere(node, context)
                ? ended(node)
                : lost(node, bricks));
      }
      found.ifPresent(
          seen ->
              nodes.stream()
                  .filter(other -> !other.equals(node) && !seen.hears(bricks.host(other)))
                  .filter(other -> seen.bricks().contains(bricks.of(other)))
                  .filter(other -> context.facts(other).isPresent())
                  .findFirst()
                  .map(
                      other ->
                          seen.hasNotAccepted(bricks.host(other))
                              ? rejected(node, other)
                              : deaf(node, other))
                  .ifPresent(findings::add));
    }
    nodes.stream()
        .flatMap(
            node ->
                seen(node)
                    .filter(VolumeFacts::isMade)
                    .flatMap(seen -> loss(node, seen, bricks))
                    .stream())
        .findFirst()
        .ifPresent(findings::add);
    return findings;
  }

  private Optional<Finding> loss(NodeName node, VolumeFacts seen, Bricks bricks) {
    if (!(bricks.change(seen) instanceof BrickChange.Replace(var old, _))) {
      return Optional.empty();
    }
    String host = old.substring(0, old.indexOf(':'));
    if (!seen.mayHaveOnlyCopy(old, layer) || host.equals(bricks.host(node)) || seen.hears(host)) {
      return Optional.empty();
    }
    return Optional.of(
        (context.acceptsLoss(layer)
                ? Finding.warning(Code.GL_REPLACES_UNREACHABLE)
                : Finding.error(Code.GL_REPLACES_UNREACHABLE))
            .at(Location.of(layer.volume()))
            .saw(old + " cannot be asked for pending heals", "a connected brick")
            .because(
                "Files that were written while %s was down, and not healed since, are only on the old brick. The volume loses these writes."
                    .formatted(String.join(", ", seen.replicasOf(old))),
                "Start the old server, and wait for the heal. If that is impossible, keep its disk until you have checked the volume, and run:\n  cairn apply --accept-data-loss "
                    + layer.volume()));
  }

  private Finding ended(NodeName node) {
    return Finding.warning(Code.GL_BRICK_DOWN)
        .at(Location.of(node).within(layer.volume()))
        .saw("its process has stopped", "a running brick")
        .because(
            "This replica falls behind.",
            "'cairn apply' restarts the brick. For the cause, on %s:\n  ls /var/log/glusterfs/bricks/"
                .formatted(node));
  }

  private Finding lost(NodeName node, Bricks bricks) {
    return Finding.warning(Code.GL_BRICK_DOWN)
        .at(Location.of(node).within(layer.volume()))
        .saw("its data is missing", "a running brick")
        .because(
            "No other brick holds its data.",
            "Mount the disk with that data at %s on %s. If the disk is lost, destroy %s and create it again."
                .formatted(bricks.fileSystem().mount(), node, layer.volume()));
  }

  private Finding deaf(NodeName node, NodeName other) {
    return Finding.warning(Code.GL_PEERS_DISCONNECTED)
        .at(Location.of(node))
        .saw("no connection to " + other, "a connection to each node with a brick")
        .because(
            "The volume cannot be changed until they are connected again.",
            "On both nodes:\n  gluster peer status\n  systemctl status glusterd");
  }

  private Finding rejected(NodeName node, NodeName other) {
    return Finding.warning(Code.GL_PEER_REJECTED)
        .at(Location.of(node))
        .saw(other + " is connected, but not a member of the pool", "Peer in Cluster")
        .because(
            "The servers disagree about the volume's configuration, and changes do not reach the rejected one.",
            "Follow \"Peer Rejected\" in GlusterFS's troubleshooting guide. To find the rejected server, on each:\n  gluster peer status");
  }

  /** The errors that block a plan. */
  List<Finding> errors() {
    return network().map(List::of).orElseGet(this::errorsOfVolume);
  }

  private List<Finding> errorsOfVolume() {
    return context.cluster().nodesOf(layer).stream()
        .flatMap(node -> seen(node).stream())
        .filter(VolumeFacts::isMade)
        .findFirst()
        .stream()
        .flatMap(
            seen ->
                Stream.concat(
                    arbiter(seen).or(() -> bricks(seen)).stream(), encryption(seen).stream()))
        .toList();
  }

  /** Nodes with and without TLS cannot talk to each other. */
  private Optional<Finding> encryption(VolumeFacts seen) {
    if (!seen.isStarted() || seen.isEncrypted() == layer.isEncrypted()) {
      return Optional.empty();
    }
    String mount = layer.volume().text();
    return Optional.of(
        Finding.error(Code.GL_TLS_NEEDS_STOP)
            .at(Location.of(mount))
            .saw(
                seen.isEncrypted() ? "the volume is encrypted" : "the volume is not encrypted",
                layer.isEncrypted() ? "tls: true" : "no 'tls'")
            .because(
                "Clients that have it mounted would be cut off.",
                "Stop the services that use the volume. Then run these, on each client and on one server:\n  systemctl stop "
                    + Units.own("gluster", layer.volume())
                    + "\n  gluster volume stop "
                    + mount
                    + "\n'cairn apply' switches TLS, and starts everything again."));
  }

  /** A second probe does not rename a peer on all servers (glusterd-handler.c). */
  private Optional<Finding> network() {
    Bricks declared = new Bricks(layer, context.cluster());
    List<VolumeFacts> facts =
        declared.nodes().stream().flatMap(node -> seen(node).stream()).toList();
    boolean isMade = facts.stream().anyMatch(VolumeFacts::isMade);
    Set<String> known =
        facts.stream()
            .flatMap(seen -> isMade ? seen.bricks().stream() : seen.all("peer").stream())
            .map(entry -> entry.replaceFirst("[: ].*", ""))
            .collect(Collectors.toSet());
    return declared.nodes().stream()
        .flatMap(
            node ->
                declared
                    .otherNames(node)
                    .filter(known::contains)
                    .map(name -> otherName(name, declared.host(node))))
        .findFirst();
  }

  private Finding otherName(String seen, String wanted) {
    return Finding.error(Code.GL_OTHER_NETWORK)
        .at(Location.of(layer.volume()))
        .saw("GlusterFS knows a server as " + seen, wanted)
        .because(
            "Peers and bricks are identified by host name, so a trusted storage pool keeps the network that it was formed with.",
            "Declare 'network' as it was. To change it, back up the files, destroy the pool's volumes, and run this for each other server:\n  gluster peer detach NAME");
  }

  /** An arbiter can be added to two replicas; no brick changes its role in place. */
  private Optional<Finding> arbiter(VolumeFacts seen) {
    boolean hasArbiter = !seen.arbiters().isEmpty();
    if (hasArbiter == layer.isArbitrated()
        || seen.replicaCount().filter(count -> count < 3).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.GL_BRICKS_DIFFER)
            .at(Location.of(layer.volume()))
            .saw(
                hasArbiter
                    ? "two replicas of the data, and the arbiter "
                        + String.join(" ", seen.arbiters())
                    : "no arbiter",
                layer.isArbitrated() ? "arbiter: true" : layer.replica() + " replicas of the data")
            .because(
                "An arbiter holds no file data, and a brick cannot change its role.",
                "Declare 'arbiter' as it was. To change it, reduce the volume to 'replica 2' by hand"
                    + " ('gluster volume remove-brick'), empty that brick, and apply again."));
  }

  private Optional<Finding> bricks(VolumeFacts seen) {
    Bricks declared = new Bricks(layer, context.cluster());
    return switch (declared.change(seen)) {
      case BrickChange.Unclear _ ->
          Optional.of(
              other(
                  seen,
                  "One 'apply' can replace one brick, add replica sets, remove replica sets, or add replicas, but only one of these.",
                  "Declare one change at a time, each with its own 'cairn apply'. List the nodes of a replica set next to each other."));
      case BrickChange.Remove(var gone)
          when !declared.holding(context).stream().map(declared::of).toList().containsAll(gone) ->
          Optional.of(
              other(
                  seen,
                  "The files on these bricks have to be migrated first, so the file must still declare their nodes.",
                  "Keep these nodes under 'nodes', and remove them only from '"
                      + declared.fileSystem().name()
                      + "'. After 'cairn apply' they can be removed."));
      case BrickChange _ -> Optional.empty();
    };
  }

  private Finding other(VolumeFacts seen, String why, String fix) {
    return Finding.error(Code.GL_BRICKS_DIFFER)
        .at(Location.of(layer.volume()))
        .saw(
            String.join(" ", seen.bricks()),
            String.join(" ", new Bricks(layer, context.cluster()).all()))
        .because(why, fix);
  }
}
