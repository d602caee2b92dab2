package io.cairn.operate;

import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** A loop that runs a script on a node during a drill, also across the node's reboots. */
final class DrillPoller implements AutoCloseable {
  private volatile boolean isOver;

  /**
   * Starts the loop.
   *
   * @param host a dedicated connection, which the poller closes
   * @param script the script for each round number
   * @param progress takes each line that the script reports
   */
  DrillPoller(Host host, IntFunction<String> script, Consumer<String> progress) {
    Thread.ofPlatform().daemon().start(() -> poll(host, script, progress));
  }

  private void poll(Host host, IntFunction<String> script, Consumer<String> progress) {
    try (host) {
      for (int round = 1; !isOver; round++) {
        if (host.run(script.apply(round), "", progress) instanceof ScriptOutcome.Lost) {
          Thread.sleep(Duration.ofSeconds(1));
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops the loop after its current round. */
  @Override
  public void close() {
    isOver = true;
  }
}
