package io.cairn.app;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.UserException;
import io.cairn.cluster.ParseResult;
import io.cairn.graph.Manual;
import io.cairn.view.explain.MessageHelp;
import java.util.List;
import java.util.Optional;

/** The lookup of a message by its code. It works without a valid cluster file. */
public final class ExplainMessage {
  private ExplainMessage() {}

  /**
   * The message with that code, in upper or lower case; empty if the word is to be read as a layer.
   * A code is also a valid name, as in {@code raid-10}, so a layer of the file takes precedence.
   *
   * @throws UserException for an unknown number in a known group, as in {@code DRBD-999}
   */
  public static Optional<MessageHelp> find(String word, ClusterSource source) {
    if (!word.matches("[A-Za-z]+-\\d+") || declaresLayer(source, word)) {
      return Optional.empty();
    }
    List<MessageHelp> all = MessageHelp.all();
    Optional<MessageHelp> found =
        all.stream().filter(help -> help.code().equalsIgnoreCase(word)).findFirst();
    if (found.isEmpty() && all.stream().anyMatch(help -> word.startsWith(help.group() + "-"))) {
      throw new UserException(
          "there is no message %s. %s lists all codes.".formatted(word, Manual.MESSAGES.file()));
    }
    return found;
  }

  private static boolean declaresLayer(ClusterSource source, String name) {
    try {
      return source.parsed() instanceof ParseResult.Parsed(var file)
          && file.cluster().layers().keySet().stream().anyMatch(layer -> layer.text().equals(name));
    } catch (UserException _) {
      // the file is missing or unreadable
      return false;
    }
  }
}
