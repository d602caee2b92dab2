package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.HistoryEntry;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Map;

/**
 * {@code cairn history}: the commands that the nodes have recorded.
 *
 * @param unread the nodes whose history is missing from it
 */
public record ClusterHistory(List<HistoryEntry> entries, List<NodeName> unread) {
  public ClusterHistory {
    entries = List.copyOf(entries);
    unread = List.copyOf(unread);
  }

  public static ClusterHistory read(Invocation invocation) {
    try (Session session = invocation.reading()) {
      Map<NodeName, String> byNode = session.records().histories();
      if (byNode.isEmpty()) {
        throw new UserException("no node's history could be read.");
      }
      return new ClusterHistory(
          HistoryEntry.merged(byNode.values().stream().flatMap(String::lines)),
          session.cluster().nodes().keySet().stream()
              .filter(node -> !byNode.containsKey(node))
              .toList());
    }
  }
}
