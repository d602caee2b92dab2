package io.cairn.host;

import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A node that runs scripts, one at a time, and returns their framed results.
 *
 * <p>It is reached over SSH in production, and replayed or simulated with faults in tests.
 */
public interface Host extends AutoCloseable {
  NodeName node();

  /**
   * The threads that wait for its replies. A virtual thread that reads from a process would pin its
   * carrier, and there are only as many carriers as processors.
   */
  default Thread.Builder threads() {
    return Thread.ofPlatform().daemon();
  }

  /**
   * Runs a POSIX shell script as root and waits for its end.
   *
   * @param script its text; {@code progress TEXT} in it reports to {@code progress} while it runs
   * @param input standard input; empty for none. Never shown or logged
   */
  ScriptOutcome run(String script, String input, Consumer<String> progress);

  /**
   * Runs a read-only script, and closes the connection if the node sends nothing for that long.
   * {@code progress ''} counts as a keepalive, and is reported as an empty line.
   */
  default ScriptOutcome query(String script, Duration silence, Consumer<String> progress) {
    return run(script, "", progress);
  }

  /**
   * Runs a script as root on a further connection, which outlives this host. Once the script has
   * called {@code attached}, the channel is its input and output.
   *
   * @throws IOException with the error output, if the login or the script ends before that
   */
  default ShellChannel attach(String script) throws IOException {
    throw new IOException("this connection cannot carry a stream");
  }

  /** Whether a connection is open, so that a script needs no login. A recording has none. */
  default boolean isConnected() {
    return false;
  }

  /**
   * Logs in again and closes the old connection. The new one takes over the node lock: it is
   * already waiting when the old one releases it. If that fails, the next script opens a new
   * connection and reports the error.
   */
  void renew();

  /**
   * Closes the connection; a running script still completes. The next script opens a new
   * connection.
   */
  @Override
  void close();
}
