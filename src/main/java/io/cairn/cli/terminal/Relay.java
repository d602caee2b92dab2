package io.cairn.cli.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The copying of an interactive stream, in which no byte may wait in a buffer. */
final class Relay {
  private Relay() {}

  /** Returns when either side has ended. */
  static void copy(InputStream from, OutputStream to) {
    byte[] buffer = new byte[64 << 10];
    try {
      for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
        to.write(buffer, 0, count);
        to.flush();
      }
    } catch (IOException _) {
      // the other direction has closed the connection
    }
  }
}
