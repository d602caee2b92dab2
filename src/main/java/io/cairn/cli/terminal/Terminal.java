package io.cairn.cli.terminal;

import io.cairn.app.port.UserException;
import io.cairn.view.terminal.Glyphs;
import io.cairn.view.terminal.Screen;
import io.cairn.view.terminal.Style;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The terminal or pipe that Cairn was started from. Every command asks for its size, so no library
 * is loaded for that; {@link Prompts} has one.
 */
public final class Terminal {
  private static final int DEFAULT_WIDTH = 100;
  private static final int DEFAULT_HEIGHT = 24;

  private Terminal() {}

  /** An output stream. */
  public enum Output {
    STANDARD(1),
    ERROR(2);

    private final int descriptor;

    Output(int descriptor) {
      this.descriptor = descriptor;
    }
  }

  /** Whether the stream is a terminal that supports control sequences. */
  public static boolean isScreen(Output output) {
    return isTerminal(output.descriptor) && !"dumb".equals(System.getenv("TERM"));
  }

  /**
   * Runs test(1): Java reports only on standard input and output together, and not on standard
   * error.
   */
  static boolean isTerminal(int descriptor) {
    try {
      return new ProcessBuilder("sh", "-c", "test -t " + descriptor).inheritIO().start().waitFor()
          == 0;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** The terminal's height in lines, or a default if it is unknown. */
  static int height() {
    return size().map(size -> size[0]).orElse(DEFAULT_HEIGHT);
  }

  /** Whether a person sees the output and can answer. */
  // JDK 25 again returns null without a terminal (jdk.console's default changed)
  @SuppressWarnings("SystemConsoleNull")
  public static boolean isInteractive() {
    return System.console() != null && System.console().isTerminal();
  }

  /**
   * Whether the command is interactive and in the foreground. A background job would be stopped
   * when it reads from the terminal (termios(3), "Job control").
   */
  static boolean isAttended() {
    return isInteractive() && isForeground();
  }

  private static boolean isForeground() {
    try {
      String[] fields =
          Files.readString(Path.of("/proc/self/stat")).replaceFirst("(?s).*\\) ", "").split(" ");
      // the process group, and the terminal's foreground process group: fields 5 and 8 of proc(5)
      return fields[2].equals(fields[5]);
    } catch (IOException _) {
      return true;
    }
  }

  /**
   * The screen to render for, from NO_COLOR (no-color.org), TERM and the locale's character set.
   */
  public static Screen screen() {
    boolean plain =
        !isInteractive()
            || System.getenv("NO_COLOR") != null
            || "dumb".equals(System.getenv("TERM"));
    String charset = Optional.ofNullable(System.getProperty("stdout.encoding")).orElse("UTF-8");
    return new Screen(
        plain ? Style.PLAIN : Style.COLOUR,
        Charset.forName(charset).equals(StandardCharsets.UTF_8) ? Glyphs.UNICODE : Glyphs.ASCII,
        width());
  }

  private static int width() {
    String columns = System.getenv("COLUMNS");
    if (columns != null && columns.matches("\\d{2,4}")) {
      return Integer.parseInt(columns);
    }
    return isInteractive() ? size().map(size -> size[1]).orElse(DEFAULT_WIDTH) : DEFAULT_WIDTH;
  }

  /** The lines and columns, queried on every call because the window can be resized. */
  private static Optional<int[]> size() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size").redirectInput(ProcessBuilder.Redirect.INHERIT).start();
      String[] size =
          new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
              .strip()
              .split(" ");
      // a terminal of unknown size reports 0 0
      return size.length == 2 && !size[0].equals("0") && !size[1].equals("0")
          ? Optional.of(new int[] {Integer.parseInt(size[0]), Integer.parseInt(size[1])})
          : Optional.empty();
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Asks for confirmation by that exact word; throws {@link UserException} without a terminal. */
  static boolean confirm(String question, String yes) {
    if (!isInteractive()) {
      throw new UserException("No terminal to confirm on. Use --yes.");
    }
    System.err.print(question + " ");
    System.err.flush();
    try {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
      return yes.equals(Optional.ofNullable(in.readLine()).orElse("").strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The script that reads a line without echo. It runs in its own process, which also receives
   * Ctrl-C, and so restores the terminal even if Cairn exits at once. Like ssh(1), it uses /dev/tty
   * regardless of standard input and output.
   */
  private static final String SECRET =
      """
      exec < /dev/tty 2> /dev/tty || exit 1
      before=$(stty -g) || exit 1
      trap 'stty "$before"; echo >&2' EXIT
      trap 'exit 130' INT HUP TERM
      stty -echo
      printf '%s' "$1" >&2
      IFS= read -r line && printf '%s' "$line"
      """;

  /** Prompts for a password, or reads the next line of standard input if that is not a terminal. */
  static Optional<byte[]> secretOrInput(String question) {
    return isTerminal(0) ? secret(question) : nextLine(System.in);
  }

  /** Reads no further than the line, since the next one may answer another question. */
  static Optional<byte[]> nextLine(InputStream in) {
    try {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
        if (next != '\r') {
          line.write(next);
        }
      }
      return Optional.of(line.toByteArray()).filter(bytes -> bytes.length > 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prompts for a password; empty without a foreground terminal, or if nothing was typed. */
  public static Optional<byte[]> secret(String question) {
    if (!isForeground()) {
      return Optional.empty();
    }
    try {
      Process process =
          new ProcessBuilder("sh", "-c", SECRET, "cairn", question)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      byte[] typed = process.getInputStream().readAllBytes();
      return process.waitFor() == 0 && typed.length > 0 ? Optional.of(typed) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
