package io.cairn.app.revision;

import io.cairn.app.port.Reporter;
import io.cairn.app.port.UserException;
import io.cairn.contract.HistoryEntry;
import io.cairn.graph.name.NodeName;
import io.cairn.host.ScriptOutcome;
import io.cairn.operate.ClusterConnection;
import io.cairn.shell.Printable;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The records on the nodes. A node that cannot be read or written causes a warning and nothing
 * more: its full or hung system disk must not prevent the repair.
 */
public record RecordStore(ClusterConnection connection, Reporter reporter) {
  public static final String ROOT = "/var/lib/cairn/revisions";

  private static final int KEPT_REVISIONS = 50;
  private static final int KEPT_ENTRIES = 2000;
  private static final Duration SHORT = Duration.ofSeconds(10);
  private static final Duration LONG = Duration.ofSeconds(30);

  /** Only if the node's own limit fails does the connection close. */
  private static final Duration GRACE = Duration.ofSeconds(15);

  private static final Pattern NUMBERED = Pattern.compile("(?md)^(\\d{1,9}) (.*)$");

  /** Asks the nodes that are connected, so it never waits for one that the survey found down. */
  public LastRevisions last() {
    int highest = 0;
    Map<NodeName, Optional<Revision>> byNode = new LinkedHashMap<>();
    String script = limited(readScript(Shell.quote(cluster())), SHORT);
    for (Map.Entry<NodeName, String> reply :
        run(
                connection.connected(),
                script,
                SHORT,
                node -> "the last revision on " + node + " cannot be read")
            .entrySet()) {
      Matcher record = NUMBERED.matcher(reply.getValue());
      Optional<Revision> last = Optional.empty();
      if (record.find()) {
        int number = Integer.parseInt(record.group(1));
        highest = Math.max(highest, number);
        last = Revision.parse(record.group(2)).filter(parsed -> parsed.number() == number);
        if (last.isEmpty()) {
          reporter.warn(reply.getKey() + ": the record of revision " + number + " is damaged.");
        }
      }
      byNode.put(reply.getKey(), last);
    }
    return new LastRevisions(highest, byNode);
  }

  /** The last revision of each cluster that the node belongs to, by the cluster's name. */
  public SortedMap<String, Revision> clustersOn(NodeName node) {
    String output =
        run(List.of(node), limited(readScript("*"), SHORT), SHORT, _ -> "the node cannot be read")
            .get(node);
    if (output == null) {
      throw new UserException("nothing was written. Try another node.");
    }
    SortedMap<String, Revision> byCluster = new TreeMap<>();
    NUMBERED
        .matcher(output)
        .results()
        .forEach(
            record ->
                Revision.parse(record.group(2))
                    .ifPresent(last -> byCluster.put(last.cluster(), last)));
    return byCluster;
  }

  private static String readScript(String clusters) {
    return Script.resource(RecordStore.class, "read-revision.sh")
        .withShell("root", ROOT)
        .withShell("clusters", clusters)
        .text();
  }

  /** Stores the revision on these nodes, and removes their oldest ones. */
  public void write(Revision revision, Collection<NodeName> nodes) {
    int number = revision.number();
    String script =
        writeScript(number + ".json", 0, revision.line(), number - KEPT_REVISIONS, LONG);
    run(
        nodes.stream().filter(connection.connected()::contains).toList(),
        script,
        LONG,
        node -> "revision " + number + " is not recorded on " + node);
  }

  /**
   * Adds the entry to the history of each connected node; briefly, since the next command waits for
   * the lock.
   */
  public void add(HistoryEntry entry) {
    String script = writeScript("history", KEPT_ENTRIES - 1, entry.json().toString(), 0, SHORT);
    run(
        connection.connected(),
        script,
        SHORT,
        node -> "this command is not in the history on " + node);
  }

  /** The lines of the history of each node that answers. */
  public Map<NodeName, String> histories() {
    String file = Shell.quote(ROOT + "/" + cluster() + "/history");
    return run(
        connection.cluster().nodes().keySet(),
        limited("[ ! -e %1$s ] || cat %1$s".formatted(file), SHORT),
        SHORT,
        node -> "the history on " + node + " cannot be read");
  }

  /** printf is a builtin, so the line is in no argument list. */
  private String writeScript(String name, int keptLines, String line, int expired, Duration limit) {
    String script =
        Script.resource(RecordStore.class, "write-record.sh")
            .withShell("root", ROOT)
            .with("cluster", cluster())
            .with("name", name)
            .withShell("keptLines", keptLines)
            .withShell("bytes", line.getBytes(StandardCharsets.UTF_8).length + 1)
            .withShell("expired", expired)
            .text();
    return "printf '%s\\n' " + Shell.quote(line) + " | " + limited(script, limit);
  }

  /** With KILL, timeout(1) ends too, and does not wait for a process that a disk has blocked. */
  private static String limited(String script, Duration limit) {
    return "timeout -s KILL " + limit.toSeconds() + " sh -c " + Shell.quote(script);
  }

  /** The output of each node on which the script succeeded. */
  private Map<NodeName, String> run(
      Collection<NodeName> nodes,
      String script,
      Duration limit,
      Function<NodeName, String> failure) {
    Map<NodeName, String> outputs = new LinkedHashMap<>();
    connection
        .askAll(nodes, script, limit.plus(GRACE))
        .forEach(
            (node, outcome) -> {
              switch (outcome) {
                case ScriptOutcome.Ended(var reply) when reply.ok() ->
                    outputs.put(node, reply.out());
                case ScriptOutcome.Ended(var reply) ->
                    warn(
                        failure.apply(node),
                        reply.err().isBlank() ? "exit " + reply.exit() : reply.err());
                case ScriptOutcome.Lost(var why, _) -> warn(failure.apply(node), why);
              }
            });
    return outputs;
  }

  private void warn(String failure, String why) {
    reporter.warn(failure + ": " + Printable.text(why).strip());
  }

  private String cluster() {
    return connection.cluster().name().toString();
  }
}
