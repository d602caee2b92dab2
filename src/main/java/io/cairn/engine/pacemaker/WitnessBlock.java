package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the witness's vote from a node that {@code cairn failover} has overruled. If that node ran
 * alone, it still counts itself as current. Without the vote it has quorum only with its peer,
 * whose CIB bans it.
 */
public record WitnessBlock(Context context) {
  /**
   * A reload of systemd 257 (Debian 13) leaves the address filter of a running unit as it is (fixed
   * in 258, commit e0d3213e09). Setting a property installs the filter again
   * (bus_service_commit_properties), and this one only counts packets. A restart would cost the
   * nodes of all clusters the witness's vote for a moment.
   */
  private static final Command APPLY_FILTER =
      Command.exec("systemctl", "set-property", "--runtime", Qdevice.SERVER, "IPAccounting=yes");

  private Optional<NodeName> witness() {
    return Members.of(context.cluster()).flatMap(Members::witness);
  }

  private List<NodeName> nodes() {
    return witness().isPresent() ? PacemakerOperations.members(context.cluster()) : List.of();
  }

  private Stream<Drbd> resources() {
    return new Members(context.cluster()).resources().stream();
  }

  /** A witness may serve several clusters. */
  private String dropIn(NodeName node) {
    return "%s/cairn-block-%s@%s.conf"
        .formatted(Qdevice.SERVER_DROP_INS, node, context.cluster().name());
  }

  /**
   * Exists while the daemon's filter may differ from the drop-in, so that an interrupted step is
   * planned again. A boot removes the marker, and applies the drop-in.
   */
  private String marker(NodeName node) {
    return "%s/%s@%s.block".formatted(Qdevice.UNAPPLIED, node, context.cluster().name());
  }

  private boolean isListed(String file) {
    return witness()
        .flatMap(context::facts)
        .flatMap(facts -> facts.reply(Qdevice.PROBE.name()))
        .filter(reply -> reply.out().contains(file))
        .isPresent();
  }

  /** Whether the witness has a block, or a part of one; false while it does not answer. */
  public boolean blocks(NodeName node) {
    return isListed(dropIn(node)) || isListed(marker(node));
  }

  private boolean isInForce(NodeName node) {
    return isListed(dropIn(node)) && !isListed(marker(node));
  }

  /** Those of these nodes that need a block before another node takes over from them. */
  public List<NodeName> unblocked(List<NodeName> dead) {
    return nodes().stream().filter(node -> dead.contains(node) && !isInForce(node)).toList();
  }

  /** The steps that block these nodes; none while the witness does not answer. */
  public List<Step> block(List<NodeName> overruled) {
    return witness().filter(witness -> context.facts(witness).isPresent()).stream()
        .flatMap(witness -> overruled.stream().map(node -> block(node, witness)))
        .toList();
  }

  private Step block(NodeName node, NodeName witness) {
    return Step.node("witness", "block-" + node, witness)
        .says(
            "Refuse " + node + " the witness's vote until its resync",
            "the node could start alone, with its old data")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.script(
                Script.resource(WitnessBlock.class, "block-node.sh")
                    .withoutFinalNewline()
                    .withShell("hosts", hosts(Stream.of(node)))
                    .withShell(
                        "peerHosts", hosts(nodes().stream().filter(peer -> !peer.equals(node))))
                    .with("cluster", context.cluster().name())
                    .with("dropIn", dropIn(node))
                    .with("marker", marker(node))
                    .withShell("applyFilter", APPLY_FILTER.toShell())
                    .with("header", ManagedFile.HEADER + "[Service]")
                    .text()))
        .provides(Qdevice.serves(witness))
        .build();
  }

  private String hosts(Stream<NodeName> nodes) {
    Cluster cluster = context.cluster();
    return Shell.join(
        nodes
            .map(cluster::node)
            .flatMap(
                node ->
                    Stream.concat(
                        FirewallPorts.addresses(node, cluster).map(IpAddress::toString),
                        Stream.of(node.ssh().host())))
            .distinct()
            .toList());
  }

  /**
   * The steps that restore a block which the witness lacks, and lift one that is no longer needed.
   */
  public List<Step> steps() {
    return Stream.concat(
            block(nodes().stream().filter(node -> atRisk(node).isPresent()).toList()).stream(),
            nodes().stream().filter(node -> blocks(node) && isHarmless(node)).map(this::lift))
        .toList();
  }

  /** A new server starts Pacemaker only together with its peer, and needs the witness for that. */
  private boolean isHarmless(NodeName node) {
    return PacemakerOperations.seen(node, context)
        .filter(
            seen ->
                seen.isNew()
                    || resources()
                        .allMatch(resource -> PacemakerOperations.isInSync(resource, context)))
        .isPresent();
  }

  private Step lift(NodeName node) {
    NodeName witness = witness().orElseThrow();
    return Step.node("witness", "unblock-" + node, witness)
        .says(
            "Let " + node + " have the witness's vote again", "the node no longer has its old data")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.exec("install", "-D", "--mode=644", "/dev/null", marker(node)),
            Command.exec("rm", "--force", "--", dropIn(node)),
            Command.exec("sync", Qdevice.SERVER_DROP_INS),
            UnitCommands.RELOAD,
            APPLY_FILTER,
            Command.exec("rm", "--", marker(node)))
        .provides(Qdevice.serves(witness))
        .build();
  }

  /** A resource that the node has lost by a failover, and might start with the witness's vote. */
  private Optional<Drbd> atRisk(NodeName node) {
    return resources()
        .filter(
            resource ->
                nodes().stream()
                    .flatMap(each -> PacemakerOperations.seen(each, context).stream())
                    .anyMatch(seen -> seen.isOverruled(node, resource)))
        .filter(
            resource ->
                !isInForce(node) && (context.facts(node).isEmpty() || trustsItself(node, resource)))
        .findFirst();
  }

  private boolean trustsItself(NodeName node, Drbd resource) {
    return context.engines().of(resource).states(context).stream()
        .filter(state -> state.layer().equals(resource.name()) && state.node().equals(node))
        .flatMap(state -> state.replica().stream())
        .anyMatch(replica -> !replica.isConnected() && replica.disk() == DiskState.UP_TO_DATE);
  }

  /** Whether the node was overruled, and still counts its own replica as the newer one. */
  public boolean contradicts(NodeName node, Drbd resource) {
    return blocks(node)
        && PacemakerOperations.seen(node, context)
            .filter(
                seen ->
                    nodes().stream()
                        .anyMatch(
                            peer ->
                                !peer.equals(node)
                                    && seen.isBehind(peer, resource)
                                    && !seen.isOverruled(peer, resource)))
            .isPresent();
  }

  /** One warning for each block that is missing. */
  public Stream<Finding> findings() {
    return nodes().stream()
        .flatMap(node -> atRisk(node).map(resource -> missing(node, resource)).stream());
  }

  private Finding missing(NodeName node, Drbd resource) {
    NodeName peer = nodes().stream().filter(each -> !each.equals(node)).findFirst().orElseThrow();
    return Finding.warning(Code.HA_OVERRULED_NODE)
        .at(Location.on(node, resource.name()))
        .saw("the witness is not known to block " + node, "a block since 'cairn failover'")
        .because(
            "If %s ran alone before it failed, and boots without reaching %s, the witness's vote lets it start."
                .formatted(node, peer),
            "Keep that node off unless it can reach its peer. When the witness answers, repeat:\n  cairn failover %s %s"
                .formatted(resource.name(), peer));
  }
}
