package io.cairn.failover;

import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs scripts in dash, and remembers each run as a path in a tree: the inputs so far determine a
 * script's next call. So a process starts only for inputs that are new.
 */
final class ScriptRuns {
  /** The status of a script that was left in a waiting loop. */
  static final int UNFINISHED = -1;

  final NodeFiles noFiles = NodeFiles.none();
  private final Map<String, String> scripts;
  private final Path directory;
  private final Map<String, Point> beginnings = new HashMap<>();
  private final Deque<ScriptSandbox> idle = new ArrayDeque<>();

  ScriptRuns(Map<String, String> scripts, Path directory) {
    this.scripts = scripts;
    this.directory = directory;
  }

  /**
   * What a script sees when it starts, or when a call returns.
   *
   * @param preferred the target of failback; empty in a design without a layer
   */
  record Input(
      Reply reply,
      NodeFiles files,
      String procDrbd,
      boolean isSingle,
      boolean hasSavedBan,
      boolean hasWatchdog,
      Optional<NodeName> preferred) {}

  /** A call of a tool, or {@code exit STATUS}, and the script's files at that moment. */
  record Output(String call, NodeFiles files) {}

  /** The node on which a script runs. */
  interface Environment {
    Input input(Reply reply);

    void store(NodeFiles before, NodeFiles after);

    /** Empty to leave the script at this call. */
    Optional<Reply> call(String call);
  }

  private record Point(Output output, Map<Input, Point> next) {}

  int run(String script, Environment node) {
    Point point =
        beginnings.computeIfAbsent(
            script, _ -> new Point(new Output("", noFiles), new HashMap<>()));
    List<Input> inputs = new ArrayList<>();
    ScriptSandbox sandbox = null;
    try {
      Optional<Reply> reply = Optional.of(new Reply(0, "", ""));
      while (reply.isPresent()) {
        Input input = node.input(reply.get());
        Point next = point.next.get(input);
        if (next == null) {
          sandbox = sandbox == null ? replay(script, inputs) : sandbox;
          next = new Point(sandbox.proceed(input), new HashMap<>());
          point.next.put(input, next);
        }
        inputs.add(input);
        point = next;
        node.store(input.files, point.output.files);
        if (point.output.call.startsWith("exit ")) {
          return Integer.parseInt(point.output.call.substring("exit ".length()));
        }
        reply = node.call(point.output.call);
      }
      return UNFINISHED;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      if (sandbox != null) {
        sandbox.stop();
        idle.push(sandbox);
      }
    }
  }

  private ScriptSandbox replay(String script, List<Input> inputs) throws IOException {

    ScriptSandbox sandbox =
        idle.isEmpty()
            ? new ScriptSandbox(Files.createTempDirectory(directory, "node"), scripts)
            : idle.pop();
    sandbox.start(script);
    for (Input input : inputs) {
      sandbox.proceed(input);
    }
    return sandbox;
  }
}
