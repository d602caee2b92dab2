package io.cairn.engine.pacemaker;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Pacemaker's start and stop timeouts. An operation that takes longer counts as failed, and a
 * failed stop gets the node fenced.
 *
 * @param seconds the timeouts that the nodes' history calls for, by operation ID
 */
record OperationTimeouts(Map<String, Integer> seconds) {
  static final OperationTimeouts USUAL = new OperationTimeouts(Map.of());

  // crm_mon(8) has exec-time="15084ms", the configuration timeout="600s"
  private static final Pattern TIME = Pattern.compile("(\\d{1,9})(ms|s)");

  OperationTimeouts {
    seconds = Map.copyOf(seconds);
  }

  /**
   * Twice the duration of the slowest operation in the history. An existing longer timeout is kept,
   * because the history has only the last operation, and the next may be as slow as an earlier one.
   */
  static OperationTimeouts of(Collection<PacemakerFacts> nodes) {
    Map<String, Integer> seconds = new HashMap<>();
    for (PacemakerFacts node : nodes) {
      for (CibElement operation : node.operations()) {
        String id = operation.attributes().getOrDefault("id", "");
        seconds.merge(id, read(operation, "timeout"), Math::max);
      }
      for (CibElement resource : node.histories()) {
        for (CibElement operation : resource.inner()) {
          String id =
              resource.attributes().getOrDefault("id", "")
                  + "-"
                  + operation.attributes().getOrDefault("task", "");
          int minutes = Math.ceilDiv(2 * read(operation, "exec-time"), 60);
          seconds.merge(id, 60 * minutes, Math::max);
        }
      }
    }
    return new OperationTimeouts(seconds);
  }

  private static int read(CibElement element, String attribute) {
    Matcher time = TIME.matcher(element.attributes().getOrDefault(attribute, ""));
    if (!time.matches()) {
      return 0;
    }
    int number = Integer.parseInt(time.group(1));
    return time.group(2).equals("ms") ? number / 1000 : Math.min(number, 1_000_000);
  }

  /** The timeout of {@code start} or {@code stop} for the resource with that ID. */
  long limit(String resource, String operation, long derived) {
    return Math.max(derived, seconds.getOrDefault(resource + "-" + operation, 0));
  }
}
