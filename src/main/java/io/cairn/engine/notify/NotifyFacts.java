package io.cairn.engine.notify;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of a node's watcher and spool.
 *
 * @param words the probe's lines by their first word, such as {@code error:webhook}
 */
record NotifyFacts(Map<String, String> words) {
  static final String NAME = "notify:node";

  /** The watcher polls every 5 s; only pings of a lost peer delay it, by 4 s for each address. */
  private static final long STALLED_SECONDS = 300;

  NotifyFacts {
    words = Map.copyOf(words);
  }

  static Probe probe() {
    return new Probe(
        NAME,
        Script.resource(NotifyFacts.class, "probe.sh")
            .withShell("unit", Watcher.UNIT)
            .withShell("home", Watcher.HOME)
            .withShell("run", Watcher.RUN)
            .text(),
        List.of(Watcher.UNIT));
  }

  static NotifyFacts of(NodeFacts facts) {
    return new NotifyFacts(
        facts
            .reply(NAME)
            .map(Reply::out)
            .orElse("")
            .lines()
            .map(line -> line.split(" ", 2))
            .filter(parts -> parts.length == 2)
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, _) -> first)));
  }

  /** Why the watcher does not report events; empty if it does. */
  Optional<String> watcherFault() {
    if (!"active".equals(words.get("active"))) {
      return Optional.of(Watcher.UNIT + " is not running");
    }
    if (number("polled") > STALLED_SECONDS) {
      return Optional.of(Watcher.UNIT + " has stopped polling");
    }
    return "enabled".equals(words.get("enabled"))
        ? Optional.empty()
        : Optional.of(Watcher.UNIT + " is not enabled");
  }

  /** When the node's secret URL was set, in milliseconds since the epoch; 0 if it has none. */
  long secretSetAt() {
    return number("secret");
  }

  boolean hasSendmail() {
    return words.containsKey("sendmail");
  }

  /** The number of spooled messages for {@code webhook} or {@code mail}. */
  long waiting(String channel) {
    return number("waiting:" + channel);
  }

  /** The reason why the channel's last delivery failed. */
  Optional<String> error(String channel) {
    return Optional.ofNullable(words.get("error:" + channel));
  }

  private long number(String word) {
    String text = words.getOrDefault(word, "");
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }
}
