package io.cairn.failover;

import io.cairn.engine.drbd.state.ReplicaHistory;
import io.cairn.shell.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node's kernel log. Of all logs that {@link ReplicaHistory} reads alike, the first stands for
 * the others.
 */
final class ModelLog {
  private static final String TIME = "2026-01-01T00:00:00+00:00 ";

  final int id;

  /** The reply to the history's probe. */
  final String text;

  private final Map<Object, ModelLog> all;
  private final Map<Object, ModelLog> next = new HashMap<>();

  private ModelLog(String text, Map<Object, ModelLog> all) {
    this.id = all.size();
    this.text = text;
    this.all = all;
  }

  static ModelLog empty() {
    return new ModelLog("0\n", new HashMap<>()).afterBoot();
  }

  ModelLog afterBoot() {
    return next.computeIfAbsent("boot", _ -> plus("end of boot"));
  }

  /** As drbd_state.c prints a change, in print_state_change. */
  ModelLog after(DrbdState from, DrbdState to) {
    return next.computeIfAbsent(
        to,
        _ ->
            plus(
                change("role", from.role(), to.role())
                    + change("peer", from.peer(), to.peer())
                    + change("conn", from.conn().word, to.conn().word)
                    + change("disk", from.disk(), to.disk())
                    + change("pdsk", from.pdsk(), to.pdsk())));
  }

  private static String change(String field, Object from, Object to) {
    return from.equals(to) ? "" : field + "( " + from + " -> " + to + " ) ";
  }

  private ModelLog plus(String line) {
    String longer = text + TIME + line + "\n";
    ReplicaHistory history = ReplicaHistory.parse(new Reply(0, longer, ""));
    return all.computeIfAbsent(
        List.of(history.state(), history.status()), _ -> new ModelLog(longer, all));
  }
}
