package io.cairn.cli.terminal;

import io.cairn.app.port.Duplex;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Standard input and output as a serial terminal.
 *
 * @param escape the key that disconnects
 */
public record SerialTerminal(int escape) {
  /**
   * Keeps the terminal raw until its own input ends. That happens however Cairn exits, so the
   * terminal is always restored.
   */
  private static final String RAW =
      """
      before=$(stty -g < /dev/tty) || exit
      trap '' HUP INT TERM
      stty raw -echo < /dev/tty
      read -r _
      stty "$before" < /dev/tty
      """;

  /** Returns after the escape key, or when the console ends; not at the end of the input. */
  public void attach(Duplex console) throws IOException, InterruptedException {
    Process raw = new ProcessBuilder("sh", "-c", Terminal.isTerminal(0) ? RAW : ":").start();
    try {
      Thread.ofPlatform().daemon().start(() -> sendKeys(console));
      Relay.copy(console.in(), new FileOutputStream(FileDescriptor.out));
    } finally {
      raw.getOutputStream().close();
      raw.waitFor();
    }
  }

  private void sendKeys(Duplex console) {
    try {
      OutputStream keys = console.out();
      for (int key = System.in.read(); key != escape; key = System.in.read()) {
        if (key < 0) {
          return;
        }
        keys.write(key);
        keys.flush();
      }
      console.close();
    } catch (IOException _) {
      // the console has ended
    }
  }
}
