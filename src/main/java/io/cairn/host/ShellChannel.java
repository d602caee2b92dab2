package io.cairn.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A two-way channel to a shell on a node: ssh in production, a simulated machine in tests. */
public interface ShellChannel extends AutoCloseable {
  /** A factory of channels. */
  @FunctionalInterface
  interface Dial {
    /** A new channel to a new shell. */
    ShellChannel open() throws IOException;
  }

  /** The shell's standard input. */
  OutputStream toShell();

  /** The shell's output; ends when the channel breaks. */
  InputStream fromShell();

  /** The error output after the channel broke; may be empty. */
  String lastWords();

  /** The message and the cause, after the channel broke. */
  default ScriptOutcome.Lost loss() {
    String errors = lastWords();
    return new ScriptOutcome.Lost(
        errors.isEmpty() ? "the connection closed" : errors, LoginErrors.parse(errors));
  }

  /** Closes the channel. A running script still completes. */
  @Override
  void close();
}
