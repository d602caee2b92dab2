package io.cairn.cli.terminal;

import io.cairn.app.port.Duplex;
import io.cairn.app.port.UserException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Standard input and output as a serial terminal.
 *
 * @param escape the key that disconnects
 */
public record SerialTerminal(int escape) {
  /** Keeps the terminal raw until its own input ends, also if Cairn is killed. */
  private static final String RAW =
      """
      before=$(stty -g < /dev/tty) || exit
      trap '' HUP INT TERM TTOU
      stty raw -echo < /dev/tty
      read -r _
      stty "$before" < /dev/tty
      """;

  /** Returns after the escape key, or when the console ends; not at the end of the input. */
  public void attach(Duplex console) throws IOException {
    Process raw = new ProcessBuilder("sh", "-c", Terminal.isTerminal(0) ? RAW : ":").start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> restore(raw)));
    AtomicBoolean hasLeft = new AtomicBoolean();
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              if (sendKeys(console.out())) {
                hasLeft.set(true);
                console.close();
              }
            });
    Relay.copy(console.in(), new FileOutputStream(FileDescriptor.out));
    restore(raw);
    if (!hasLeft.get()) {
      // after the end of the output, as in a closed pipe, nothing else ends the connection
      console.out().close();
      String errors = console.errors().get();
      if (!errors.isEmpty()) {
        throw new UserException(errors);
      }
    }
  }

  private static void restore(Process raw) {
    try {
      raw.getOutputStream().close();
    } catch (IOException _) {
      // it has ended
    }
    raw.onExit().join();
  }

  /** Whether the keys have ended with the escape key. */
  private boolean sendKeys(OutputStream keys) {
    try {
      for (int key = System.in.read(); key >= 0; key = System.in.read()) {
        if (key == escape) {
          return true;
        }
        keys.write(key);
        keys.flush();
      }
    } catch (IOException _) {
      // the console has ended
    }
    return false;
  }
}
