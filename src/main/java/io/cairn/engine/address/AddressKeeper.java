package io.cairn.engine.address;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Sha256;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.util.List;

/**
 * The unit that adds a floating IP again. systemd-networkd removes foreign addresses when it
 * restarts, as in each upgrade of systemd (github.com/systemd/systemd/issues/12050).
 * KeepConfiguration= would prevent that, but also keep the addresses that the administrator has
 * removed from a .network file.
 */
record AddressKeeper(Vip layer, NodeName node, Cluster cluster) {
  /** Begins the probe's line, which only a node with systemd-networkd or this unit prints. */
  static final String LINE = "keeper ";

  private String unit() {
    return Units.own("keeper", layer.name());
  }

  private String addressUnit() {
    return AddressUnit.name(layer, cluster);
  }

  String probe() {
    return """
        if [ -e %1$s.wants/%2$s ]; then echo "%3$s$(sha256sum < %1$s.wants/%2$s)"
        elif [ -e /run/systemd/netif/state ]; then echo '%3$smissing'; fi"""
        .formatted(Units.path(addressUnit()), unit(), LINE);
  }

  boolean isOutdated(NodeFacts facts) {
    return facts.reply(AddressFacts.probe(layer)).stream()
        .flatMap(reply -> reply.out().lines())
        .anyMatch(line -> line.startsWith(LINE) && !line.contains(Sha256.hex(file().text())));
  }

  /**
   * Starts only while the address's unit is active, and stops before it (systemd.unit(5),
   * Requisite=).
   */
  private ManagedFile file() {
    String loop =
        "{ echo; ip -oneline monitor address; } | while read -r _; do until (%s) || { %s; }; do sleep 5; done; done"
            .formatted(
                AddressUnit.check(layer, node, cluster), AddressUnit.restore(layer, node, cluster));
    return ManagedFile.whole(
        Units.path(unit()),
        """
        [Unit]
        Description=Keep address %1$s (Cairn)
        Requisite=%2$s
        PartOf=%2$s
        After=%2$s

        [Service]
        ExecStart=/bin/sh -c "%3$s"
        Restart=always
        RestartSec=5

        [Install]
        WantedBy=%2$s
        """
            .formatted(
                layer.sites().addressOn(node).address(),
                addressUnit(),
                loop.replaceAll("\n *", " ").replace("\"", "\\\"").replace("$", "$$")));
  }

  List<Command> install() {
    return List.of(
        Command.put(file()),
        UnitCommands.enable(unit()),
        UnitCommands.RELOAD,
        Command.script(
            "! systemctl --quiet is-active -- %s || systemctl start -- %s"
                .formatted(addressUnit(), unit())));
  }

  Command remove() {
    return Command.script(
        "if [ -e %1$s ]; then systemctl disable --quiet --now -- %2$s; rm -- %1$s; fi"
            .formatted(Units.path(unit()), unit()));
  }
}
