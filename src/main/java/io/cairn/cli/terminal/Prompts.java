package io.cairn.cli.terminal;

import io.cairn.app.port.UserException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Questions at the terminal, each with a default answer. */
public final class Prompts implements AutoCloseable {
  private final Terminal terminal;
  private final LineReader reader;

  public Prompts() {
    try {
      // JLine would query the terminal about grapheme clusters, and wait for its answer
      terminal = TerminalBuilder.builder().system(true).graphemeCluster(false).build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    reader =
        LineReaderBuilder.builder()
            .terminal(terminal)
            // an exclamation mark is literal, not a history expansion
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .build();
  }

  /** Asks a question; an empty answer selects the default. */
  public String ask(String question, String usual) {
    try {
      String answer = reader.readLine(question + " [" + usual + "] ").strip();
      return answer.isEmpty() ? usual : answer;
    } catch (UserInterruptException | EndOfFileException e) {
      throw new UserException("no answer; nothing was written.", e);
    }
  }

  @Override
  public void close() {
    try {
      terminal.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
