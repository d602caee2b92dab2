package io.cairn.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A password, as the bytes that were typed. It is kept only in memory, and never printed. */
public final class Password {
  private final byte[] typed;

  /** Wraps the bytes, which exclude the line break. */
  public Password(byte[] typed) {
    this.typed = typed.clone();
  }

  /** The password as an input line, only for a program that prompts for it. */
  public String asInput() {
    return new String(typed, StandardCharsets.UTF_8) + "\n";
  }

  /** Writes the password, followed by a line break. */
  void writeTo(OutputStream out) throws IOException {
    byte[] line = Arrays.copyOf(typed, typed.length + 1);
    line[typed.length] = '\n';
    out.write(line);
    out.flush();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Password password && Arrays.equals(typed, password.typed);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(typed);
  }

  @Override
  public String toString() {
    return "a password";
  }
}
