package io.cairn.host;

import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A host whose scripts count as lost once the node has sent nothing for that long. Such a script
 * may still complete later. The limit is kept on this side, because no signal ends a process that
 * waits for a hung disk.
 */
public record TimeLimitedHost(Host host, Duration silence) implements Host {
  @Override
  public NodeName node() {
    return host.node();
  }

  @Override
  public Thread.Builder threads() {
    return host.threads();
  }

  @Override
  public ScriptOutcome run(String script, String input, Consumer<String> progress) {
    if (!input.isEmpty()) {
      throw new IllegalArgumentException("a script with a time limit takes no input");
    }
    return host.query(script, silence, progress);
  }

  @Override
  public void renew() {
    host.renew();
  }

  @Override
  public void close() {
    host.close();
  }
}
