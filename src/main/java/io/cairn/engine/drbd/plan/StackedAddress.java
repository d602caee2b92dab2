package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The floating IP by which the DR node reaches the active node of a pair. The unit adds and removes
 * it (see {@code DrbdUnits}). While the unit is active, a changed or lost address is set directly:
 * DRBD accepts no address that its node lacks, and restarting the unit would stop the upper layers.
 */
record StackedAddress(ResourceView view, Context context) {

  /** Whether the node is the pair's active node, and lacks the floating IP. */
  boolean isMissing(ResourceView.OnNode on) {
    return hasEnd(on.node()) && view.isBroughtUp(on) && on.facts().lacks(declared());
  }

  private boolean hasEnd(NodeName node) {
    return view.near().filter(end -> end.active().equals(node)).isPresent();
  }

  private IpAddress declared() {
    return view.near().orElseThrow().declared().address();
  }

  /** Applies DRBD's settings on that node, with the address that they name. */
  List<Command> adjust(ResourceView.OnNode on) {
    List<Command> commands = new ArrayList<>();
    if (hasEnd(on.node()) && on.facts().lacks(declared())) {
      commands.add(
          Command.script(
              "ip address replace "
                  + ReplicationLink.stackedAddress(view.declared(), on.node(), context.cluster())));
    }
    commands.add(DrbdCommands.adjust(view.declared()));
    previous(on).map(StackedAddress::remove).ifPresent(commands::add);
    return List.copyOf(commands);
  }

  /** The address that DRBD used until now, unless the cluster file uses it elsewhere. */
  private Optional<IpAddress> previous(ResourceView.OnNode on) {
    return hasEnd(on.node())
        ? view.file(on.node()).stream()
            .flatMap(file -> file.ends().stream())
            .filter(ResourceFile.End::isOverResource)
            .flatMap(end -> end.address().stream())
            .filter(address -> !address.equals(declared()) && !isDeclared(address, on.node()))
            .findFirst()
        : Optional.empty();
  }

  private boolean isDeclared(IpAddress address, NodeName node) {
    Cluster cluster = context.cluster();
    return cluster.networks().values().stream()
            .anyMatch(
                network ->
                    network.addressOf(cluster.node(node)).filter(address::equals).isPresent())
        || DeclaredResources.all(cluster).stream()
            .flatMap(resource -> resource.pair().stream())
            .anyMatch(pair -> pair.address().equals(address));
  }

  private static Command remove(IpAddress address) {
    return Command.script(
        """
        ip -oneline address show to %s | while read -r _ device _ with _; do
          ip address delete "$with" dev "$device"
        done"""
            .formatted(address));
  }

  Guard isThere() {
    return Guard.that(
        declared() + " is on this node",
        "[ -n \"$(ip -oneline address show to " + declared() + ")\" ]");
  }
}
