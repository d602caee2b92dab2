package io.cairn.app.port;

import java.io.InputStream;
import java.io.OutputStream;

/** An open stream to a program on a node, and back. */
public record Duplex(InputStream in, OutputStream out, Runnable disconnect)
    implements AutoCloseable {
  @Override
  public void close() {
    disconnect.run();
  }
}
