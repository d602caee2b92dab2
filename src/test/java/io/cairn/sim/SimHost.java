package io.cairn.sim;

import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.ScriptOutcome;
import io.cairn.host.SshHost;
import java.util.function.Consumer;

/**
 * A simulated server, as Cairn sees it: the product's own protocol over a line that can break, to a
 * machine that can lose power.
 */
final class SimHost implements Host {
  private final World world;
  private final Cairn cairn;
  private final SshHost host;
  private boolean isToBeRenewed;

  SimHost(World world, Server server, Cairn cairn, NodeLock claim) {
    this.world = world;
    this.cairn = cairn;
    this.host = new SshHost(server.machine().name(), server.machine()::login, claim);
  }

  /** One after the other, so that a seed brings the same life each time. */
  @Override
  public Thread.Builder threads() {
    return Thread.ofVirtual();
  }

  @Override
  public NodeName node() {
    return host.node();
  }

  @Override
  public ScriptOutcome run(String script, String input, Consumer<String> progress) {
    world.turn().lock();
    try {
      if (cairn.isKilled()) {
        return new ScriptOutcome.Lost("Cairn was killed");
      }
      if (isToBeRenewed) {
        // within the turn of the next script: what the old shell does at its end would fall
        // anywhere
        // among the calls of another node
        isToBeRenewed = false;
        world.hangUp();
        host.renew();
        world.awaitLeftovers();
      }
      world.passTime(script.startsWith("set -eu") ? Faults.Within.STEP : Faults.Within.SURVEY);
      ScriptOutcome outcome = host.run(script, input, progress);
      world.awaitLeftovers();
      return cairn.isKilled() ? new ScriptOutcome.Lost("Cairn was killed") : outcome;
    } finally {
      world.turn().unlock();
    }
  }

  @Override
  public boolean isConnected() {
    return host.isConnected();
  }

  @Override
  public void renew() {
    isToBeRenewed = true;
  }

  @Override
  public void close() {
    world.hangUp();
    host.close();
    world.awaitLeftovers();
  }
}
