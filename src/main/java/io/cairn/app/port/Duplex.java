package io.cairn.app.port;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/**
 * An open stream to a program on a node, and back.
 *
 * @param errors the error output, once the stream has ended
 */
public record Duplex(InputStream in, OutputStream out, Supplier<String> errors, Runnable disconnect)
    implements AutoCloseable {
  @Override
  public void close() {
    disconnect.run();
  }
}
