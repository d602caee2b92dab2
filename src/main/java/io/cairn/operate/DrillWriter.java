package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.drill.AcknowledgedWrites;
import io.cairn.drill.DrillResult;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The writing client of a drill. It appends to a file system wherever that is mounted, and records
 * the acknowledged writes.
 */
final class DrillWriter implements AutoCloseable {
  private static final String RECORDS = "/.cairn-drill";

  private final FileSystem on;
  private final List<AcknowledgedWrites.Answer> answers = new ArrayList<>();
  private final List<DrillPoller> pollers;

  /**
   * Starts writing.
   *
   * @param hosts dedicated connections, one to each node that may mount the file system; the writer
   *     closes them
   * @param pause the delay after each record
   */
  DrillWriter(FileSystem on, List<Host> hosts, Duration pause) {
    this.on = on;
    this.pollers =
        hosts.stream()
            .map(
                host ->
                    new DrillPoller(
                        host,
                        round -> script(on, host.node(), round, pause),
                        record -> take(host, record)))
            .toList();
  }

  /**
   * Shell that recreates the record files, on the mounted file system and never in the bare mount
   * point. They must survive a power failure, and an fsync of one file need not persist another
   * (fsync(2)). The directory may belong to a service's user, so no link in it is followed.
   */
  static String begin(FileSystem on, List<NodeName> nodes) {
    return "mountpoint --quiet -- %1$s && for each in %2$s; do rm -f -- \"$each\" && dd if=/dev/null of=\"$each\" conv=excl status=none || exit; done && sync --file-system -- %1$s"
        .formatted(Shell.quote(on.mount()), paths(on, nodes));
  }

  /** Shell that prints the record files and removes them. */
  private static String end(FileSystem on, List<NodeName> nodes) {
    return "cat -- " + paths(on, nodes) + " && " + forget(on, nodes);
  }

  /** Shell that removes the record files. */
  static String forget(FileSystem on, List<NodeName> nodes) {
    return "rm -f -- " + paths(on, nodes);
  }

  private static String paths(FileSystem on, List<NodeName> nodes) {
    return nodes.stream().map(node -> path(on, node)).collect(Collectors.joining(" "));
  }

  // one for each node: two that append to one file at the same time need locks of their own, also
  // on GFS2 (fs/gfs2/file.c, gfs2_file_write_iter)
  private static String path(FileSystem on, NodeName node) {
    return Shell.quote(on.mount() + RECORDS + "-" + node);
  }

  // the file exists only where the file system is mounted; one process per record keeps no file
  // open that would block the unmount
  static String script(FileSystem on, NodeName node, int round, Duration pause) {
    return Script.of(
            """
        for n in 1 2 3 4 5 6 7 8 9 10; do
          if [ -e @file@ ] && echo "@prefix@$n" | dd of=@file@ oflag=append,nofollow conv=notrunc,nocreat,fsync status=none 2> /dev/null; then
            progress "@prefix@$n"
            sleep @pause@
          else
            sleep @retryPause@
          fi
        done""")
        .withShell("prefix", node + "-" + round + "-")
        .withShell("file", path(on, node))
        .withShell("pause", pause.toMillis() / 1000.0)
        .withShell("retryPause", Math.max(300, pause.toMillis()) / 1000.0)
        .text();
  }

  private synchronized void take(Host host, String record) {
    answers.add(new AcknowledgedWrites.Answer(record, host.node(), System.nanoTime()));
  }

  /** Reads its records where the file system is mounted, and removes them. */
  DrillResult.Client result(ClusterConnection site, Context now) {
    AcknowledgedWrites told = answers();
    return new DrillResult.Client(
        told,
        now.activeOn(on).stream()
            .findFirst()
            .flatMap(node -> site.ask(node, end(on, site.cluster().nodesOf(on))))
            .filter(Reply::ok)
            .map(reply -> reply.out().lines().toList()));
  }

  /** Whether a node currently acknowledges writes. */
  synchronized boolean isAnswered() {
    return !answers.isEmpty()
        && System.nanoTime() - answers.getLast().at() < Duration.ofSeconds(3).toNanos();
  }

  synchronized AcknowledgedWrites answers() {
    return new AcknowledgedWrites(on.name(), answers);
  }

  /** Each thread ends after its current round. */
  @Override
  public void close() {
    pollers.forEach(DrillPoller::close);
  }
}
