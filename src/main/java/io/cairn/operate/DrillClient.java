package io.cairn.operate;

import io.cairn.drill.DrillResult;
import io.cairn.drill.ServiceClient;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import java.time.Duration;
import java.util.Optional;

/** The client of a service during a drill, which records its longest wait for a response. */
final class DrillClient implements AutoCloseable {
  private static final Duration RECENT = Duration.ofSeconds(5);

  private final ServiceClient client;
  private final boolean isReachable;
  private long lastAnswer;
  private long longest;
  private final DrillPoller poller;

  /**
   * Returns after a first request.
   *
   * @param host a dedicated connection, which the client closes
   */
  DrillClient(ServiceClient client, Host host) {
    this.client = client;
    this.isReachable =
        host.run(client.test(), "", _ -> {}) instanceof ScriptOutcome.Ended(var reply)
            && reply.ok();
    lastAnswer = System.nanoTime();
    poller = new DrillPoller(host, _ -> client.script(), _ -> answered());
    if (!isReachable) {
      poller.close();
    }
  }

  private synchronized void answered() {
    long now = System.nanoTime();
    longest = Math.max(longest, now - lastAnswer);
    lastAnswer = now;
  }

  /** Whether the service responds now, or never did. */
  synchronized boolean isContent() {
    return !isReachable || System.nanoTime() - lastAnswer < RECENT.toNanos();
  }

  synchronized DrillResult.Service result() {
    long downtime = Math.max(longest, System.nanoTime() - lastAnswer);
    return new DrillResult.Service(
        client, Optional.of(Duration.ofNanos(downtime)).filter(_ -> isReachable));
  }

  @Override
  public void close() {
    poller.close();
  }
}
