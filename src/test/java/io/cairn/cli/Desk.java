package io.cairn.cli;

import io.cairn.app.revision.RecordStore;
import io.cairn.app.session.AppContext;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.ScriptOutcome;
import io.cairn.host.ShellChannel;
import io.cairn.host.SshHost;
import io.cairn.operate.ClusterConnection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Where somebody types commands: a folder with the example's cluster file, and nodes that are
 * folders with a real shell each.
 */
final class Desk {
  private final Path folder;

  /** In an empty folder. */
  Desk(Path folder) throws IOException {
    this.folder = folder;
    Files.copy(Path.of("examples/erp.yaml"), file());
    Files.createDirectories(node("node1"));
    Files.createDirectories(node("node2"));
  }

  /** What a command said. */
  record CommandResult(int exit, String out, String err) {
    /** Runs it with these nodes. */
    static CommandResult of(AppContext means, String... words) {
      PrintStream out = System.out;
      PrintStream err = System.err;
      ByteArrayOutputStream said = new ByteArrayOutputStream();
      ByteArrayOutputStream complained = new ByteArrayOutputStream();
      System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
      System.setErr(new PrintStream(complained, true, StandardCharsets.UTF_8));
      try {
        int exit = Cairn.run(means, words);
        return new CommandResult(
            exit,
            said.toString(StandardCharsets.UTF_8),
            complained.toString(StandardCharsets.UTF_8));
      } finally {
        System.setOut(out);
        System.setErr(err);
      }
    }
  }

  Path file() {
    return folder.resolve("cluster.yaml");
  }

  Path node(String name) {
    return folder.resolve("nodes").resolve(name);
  }

  /** The marks on a node, sorted. */
  List<String> marks(String node) throws IOException {
    try (var files = Files.list(node(node))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  /** The command with {@code -f} and the file. */
  CommandResult cairn(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("-f", file().toString()));
    return run(all.toArray(String[]::new));
  }

  /** The command as it is. */
  CommandResult run(String... words) {
    return CommandResult.of(means(), words);
  }

  /** The same cluster and nodes below the commands. */
  ClusterConnection site(ClusterConnection.Watcher watcher) throws IOException {
    Cluster cluster =
        switch (ClusterFile.parse("cluster.yaml", Files.readString(file()))) {
          case ParseResult.Parsed(var parsed) -> parsed.cluster();
          case ParseResult.Rejected(var problems) ->
              throw new IllegalStateException(problems.toString());
        };
    List<Host> hosts =
        cluster.nodes().values().stream().map(node -> host(node, new NodeLock.Reading())).toList();
    return new ClusterConnection(cluster, engines(), hosts, watcher);
  }

  private AppContext means() {
    return new AppContext(engines(), this::way);
  }

  private Engines engines() {
    return new Engines(List.of(new Chalk(folder.resolve("nodes"))));
  }

  private AppContext.Connector way(AppContext.Place place, Cluster cluster) {
    return this::host;
  }

  // the claim is for a lock of the whole machine: here nobody changes anything but these folders
  private Host host(Node node, NodeLock claim) {
    // a server on the command line has no name yet
    String name = node.name().text().equals("server1") ? node.ssh().host() : node.name().text();
    return new WithOwnRecords(
        new SshHost(node.name(), () -> dial(name), new NodeLock.Reading()), records(name));
  }

  /** What stands for the node's directory of revisions. */
  Path records(String node) {
    return folder.resolve("nodes").resolve(node + "-state/revisions");
  }

  /** A node that keeps its records in that directory instead of this computer's own. */
  private record WithOwnRecords(Host host, Path records) implements Host {
    @Override
    public NodeName node() {
      return host.node();
    }

    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      return host.run(script, input, progress);
    }

    @Override
    public ScriptOutcome query(String script, Duration silence, Consumer<String> progress) {
      return host.query(script.replace(RecordStore.ROOT, records.toString()), silence, progress);
    }

    @Override
    public boolean isConnected() {
      return host.isConnected();
    }

    @Override
    public void renew() {
      host.renew();
    }

    @Override
    public void close() {
      host.close();
    }
  }

  private ShellChannel dial(String node) throws IOException {
    if (Files.exists(node(node).resolve("dead"))) {
      throw new IOException("No route to host");
    }
    return new Local(new ProcessBuilder("sh").redirectErrorStream(true).start());
  }

  /** A shell on this machine. */
  record Local(Process process) implements ShellChannel {
    @Override
    public OutputStream toShell() {
      return process.getOutputStream();
    }

    @Override
    public InputStream fromShell() {
      return process.getInputStream();
    }

    @Override
    public String lastWords() {
      return "the shell ended";
    }

    @Override
    public void close() {
      try {
        process.getOutputStream().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
