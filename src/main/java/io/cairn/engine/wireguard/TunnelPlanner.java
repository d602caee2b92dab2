package io.cairn.engine.wireguard;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steps for one tunnel on one node. A change is tried on all nodes, and then confirmed on each.
 *
 * @param peers those that answered the survey
 */
record TunnelPlanner(TunnelFacts seen, List<TunnelFacts> peers) {
  /** Twice that of a network change, because the confirmation also waits for the other nodes. */
  private static final int ROLLBACK_SECONDS = 180;

  /** The headers of IPv4 and ICMP, which ping(8) adds to its size. */
  private static final int PING_BYTES = 28;

  TunnelPlanner {
    peers = List.copyOf(peers);
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>(TunnelKeys.steps(seen, peers));
    if (!seen.isConfirmed()) {
      steps.addAll(List.of(change(), confirm()));
    } else if (!steps.isEmpty() || seen.drift().isPresent()) {
      steps.add(start(seen.drift().orElse("a key has changed")));
    }
    return List.copyOf(steps);
  }

  private TunnelConfig config() {
    return seen.config();
  }

  private TunnelPaths paths() {
    return config().paths();
  }

  private NodeName node() {
    return config().node();
  }

  private Step.Builder step(String verb) {
    return Step.node("wireguard", verb + "-" + config().device(), node());
  }

  private List<Condition> everywhere(NodeCondition... kinds) {
    return Stream.concat(Stream.of(seen), peers.stream())
        .flatMap(each -> Stream.of(kinds).map(kind -> kind.on(each.config().node())))
        .toList();
  }

  /** All nodes are prepared before the first one starts, so that they differ only briefly. */
  private Step.Builder starting(String verb) {
    return step(verb)
        .needs(
            everywhere(
                NodeCondition.PACKAGES,
                NodeCondition.NETWORK,
                NodeCondition.TUNNEL_KEY,
                NodeCondition.TUNNEL_PEER_KEYS))
        .provides(NodeCondition.TUNNELS_STARTED.on(node()));
  }

  private Step change() {
    Step.Builder step = starting("change").runs(Command.put(config().script(paths().tried())));
    if (seen.wasConfirmed()) {
      step.mark(PlanSymbol.CHANGE)
          .effect(Effect.DISRUPTIVE)
          .says(
              "Change %s; roll back after %d s unless confirmed"
                  .formatted(config().shown(), ROLLBACK_SECONDS),
              "the tunnel differs from the cluster file")
          .runs(armRollback());
    } else {
      step.says("Bring up " + config().shown(), "the tunnel is not set up");
    }
    if (seen.builtWith().isEmpty()) {
      step.guard(subnetIsFree());
    }
    return step.runs(Command.exec("sh", paths().tried())).build();
  }

  /** A new tunnel can only cut what its route takes over, so this guard replaces a rollback. */
  private Guard subnetIsFree() {
    Subnet subnet = config().network().subnet();
    return Guard.that(
        "no route or connection uses " + subnet,
        """
        ! {
          ip route show root %1$s
          ip route show match %1$s scope link | sed '/^default/d'
          ss --no-header --numeric --tcp state established dst %1$s
        } | grep ."""
            .formatted(subnet));
  }

  private Command armRollback() {
    return Command.script(
        """
        systemctl stop -- %1$s.timer 2> /dev/null || true
        systemd-run --quiet --collect --unit=%1$s.service --on-active=%2$d --timer-property=AccuracySec=1 \\
          /bin/sh -c 'rm -f %3$s; sh %4$s'
        systemctl --quiet is-active -- %1$s.timer"""
            .formatted(paths().rollback(), ROLLBACK_SECONDS, paths().tried(), paths().script()));
  }

  private Step confirm() {
    Step.Builder step =
        step("confirm")
            .mark(PlanSymbol.CHANGE)
            .says(
                "Confirm " + config().device() + ", and bring it up at boot",
                "a tunnel is kept only if the other nodes answer through it");
    peers.forEach(peer -> step.guard(reaches(peer.config())));
    if (seen.wasConfirmed()) {
      step.guard(Guard.that("the change was not rolled back", "[ -e " + paths().tried() + " ]"))
          .runs(Command.exec("systemctl", "stop", "--", paths().rollback() + ".timer"));
    }
    return step.runs(Command.exec("mv", "--", paths().tried(), paths().script()))
        .runs(install())
        .needs(everywhere(NodeCondition.TUNNELS_STARTED))
        .provides(NodeCondition.TUNNELS.on(node()))
        .build();
  }

  /**
   * WireGuard repeats a handshake every 5 s, and renews a silent session after 15 (its paper, 6.4
   * and 6.5).
   */
  private Guard reaches(TunnelConfig peer) {
    return Guard.that(
        "packets of %d bytes reach %s through the tunnel".formatted(config().mtu(), peer.node()),
        """
        tries=0
        until ping -n -q -c 1 -W 2 -M 'do' -s %d -I %s %s > /dev/null 2>&1; do
          tries=$((tries + 1))
          [ "$tries" -lt 15 ] || { echo "no reply: check that UDP reaches %s, or lower the network's mtu"; exit 1; }
          sleep 1
        done"""
            .formatted(
                config().mtu() - PING_BYTES, config().device(), peer.address(), peer.endpoint()));
  }

  private Step start(String why) {
    return starting("start")
        .mark(PlanSymbol.CHANGE)
        .says("Bring up " + config().shown(), why)
        .runs(install())
        .provides(NodeCondition.TUNNELS.on(node()))
        .build();
  }

  private List<Command> install() {
    return List.of(
        Command.put(config().unit()),
        UnitCommands.enable(paths().unit()),
        UnitCommands.renew(paths().unit()),
        Command.exec("sync", "--file-system", "--", paths().home(), config().unit().path()),
        Command.exec("systemctl", "restart", "--", paths().unit()));
  }
}
