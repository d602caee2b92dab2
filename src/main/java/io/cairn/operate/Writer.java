package io.cairn.operate;

import io.cairn.drill.Answers;
import io.cairn.engine.Shell;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.host.Host;
import io.cairn.host.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes to a file system wherever it is in use, as a client would, and keeps what it is told. */
final class Writer implements AutoCloseable {
  private static final String RECORDS = "/.cairn-drill";

  private final Layer.FileSystem on;
  private final List<Answers.Answer> answers = new ArrayList<>();
  private volatile boolean isOver;

  /**
   * @param hosts connections of its own, one to each node that may have it; it closes them
   */
  Writer(Layer.FileSystem on, List<Host> hosts) {
    this.on = on;
    hosts.forEach(host -> Thread.ofPlatform().daemon().start(() -> write(host)));
  }

  /**
   * Shell that begins the files anew, on the file system and never below it. They have to be there
   * after a power cut, and an fsync of one file need not save another one beside it (fsync(2)).
   */
  static String begin(Layer.FileSystem on, List<NodeName> nodes) {
    return "mountpoint --quiet -- %1$s && for each in %2$s; do : > \"$each\"; done && sync --file-system -- %1$s"
        .formatted(Shell.quote(on.mount()), paths(on, nodes));
  }

  /** Shell that prints what is in the files, and takes them away. */
  static String end(Layer.FileSystem on, List<NodeName> nodes) {
    return "cat -- " + paths(on, nodes) + " && " + forget(on, nodes);
  }

  /** Shell that takes the files away. */
  static String forget(Layer.FileSystem on, List<NodeName> nodes) {
    return "rm -f -- " + paths(on, nodes);
  }

  private static String paths(Layer.FileSystem on, List<NodeName> nodes) {
    return nodes.stream().map(node -> path(on, node)).collect(Collectors.joining(" "));
  }

  // one for each node: two that append to one file at the same time need locks of their own, also
  // on GFS2 (fs/gfs2/file.c, gfs2_file_write_iter)
  private static String path(Layer.FileSystem on, NodeName node) {
    return Shell.quote(on.mount() + RECORDS + "-" + node);
  }

  private void write(Host host) {
    try (host) {
      for (int piece = 1; !isOver; piece++) {
        String prefix = host.node() + "-" + piece + "-";
        if (host.run(script(host.node(), prefix), "", record -> take(host, record))
            instanceof Outcome.Lost) {
          Thread.sleep(Duration.ofMillis(500));
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  // the file is there only where the file system is; a program for each record keeps nothing open
  // that would be in the way of its end
  private String script(NodeName node, String prefix) {
    return """
        for n in 1 2 3 4 5 6 7 8 9 10; do
          if [ -e %2$s ] && echo "%1$s$n" | dd of=%2$s oflag=append conv=notrunc,nocreat,fsync status=none 2> /dev/null; then
            progress "%1$s$n"
            sleep 0.05
          else
            sleep 0.3
          fi
        done"""
        .formatted(prefix, path(on, node));
  }

  private synchronized void take(Host host, String record) {
    answers.add(new Answers.Answer(record, host.node(), System.nanoTime()));
  }

  Layer.FileSystem on() {
    return on;
  }

  /** Whether somebody answers at present. */
  synchronized boolean isAnswered() {
    return !answers.isEmpty()
        && System.nanoTime() - answers.getLast().at() < Duration.ofSeconds(3).toNanos();
  }

  synchronized Answers answers() {
    return new Answers(on.name(), answers);
  }

  /** Its threads end with what they are at. */
  @Override
  public void close() {
    isOver = true;
  }
}
