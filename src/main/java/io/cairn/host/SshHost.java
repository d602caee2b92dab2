package io.cairn.host;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node reached through the OpenSSH client: one connection stays open, and a remote shell runs one
 * script after another.
 *
 * <p>A script is sent through the shell's printf into a private file, so it never appears in an
 * argument list on the node. Its output goes to files, and its file descriptor 3 carries live
 * progress. If the connection breaks, a running script still completes, and the lock (see {@link
 * NodeLock}) stays held until then.
 */
public final class SshHost implements Host {
  private static final String MARK = "\u0001CAIRN ";
  private static final String ENVIRONMENT =
      "export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  private static final String PROGRESS =
      "progress() { ( printf '%s\\n' \"$*\" >&3 ) 2> /dev/null || :; }";

  // pam_systemd waits 25 s for a hung logind, and waiting for the node lock takes up to 13 s
  private static final Duration LOGIN = Duration.ofSeconds(60);

  private final ReadTimeout timeout = new ReadTimeout();
  private final NodeName node;
  private final ShellChannel.Dial dial;
  private final NodeLock claim;
  private @Nullable Connection connection;
  private volatile boolean isRenewed;

  /** A host that connects as root on first use. */
  public SshHost(NodeName node, SshOptions options, NodeLock claim) {
    this.node = node;
    this.dial = timeout.on(() -> new SshChannel(argv(options)));
    this.claim = claim;
  }

  /** A host whose login user may need sudo(8) to become root. */
  public SshHost(NodeName node, SshOptions options, NodeLock claim, SudoPasswords passwords) {
    ShellChannel.Dial login = timeout.on(() -> new SshChannel(argv(options)));
    // if the cluster file names no user, ssh_config(5) decides, so it may not be root
    boolean isRoot = options.target().user().equals(Optional.of("root"));
    this.node = node;
    this.dial = isRoot ? login : new SudoLogin(node, login, passwords);
    this.claim = claim;
  }

  /** A host with a transport other than ssh, and otherwise identical behaviour. */
  public SshHost(NodeName node, ShellChannel.Dial dial, NodeLock claim) {
    this.node = node;
    this.dial = timeout.on(dial);
    this.claim = claim;
  }

  @Override
  public NodeName node() {
    return node;
  }

  @Override
  public ScriptOutcome run(String script, String input, Consumer<String> progress) {
    Consumer<String> withoutKeepalives =
        line -> {
          if (!line.isEmpty()) {
            progress.accept(line);
          }
        };
    return run(script, input, withoutKeepalives, timeout::clear);
  }

  @Override
  public ScriptOutcome query(String script, Duration silence, Consumer<String> progress) {
    return run(script, "", progress, () -> timeout.set(silence));
  }

  private synchronized ScriptOutcome run(
      String script, String input, Consumer<String> progress, Runnable setTimeout) {
    try {
      Connection open = connection;
      if (open == null) {
        timeout.set(LOGIN);
        open = new Connection(dial.open());
        if (open.greet(claim, () -> {}) instanceof ScriptOutcome.Lost lost) {
          open.close();
          return lost;
        }
        connection = open;
      }
      setTimeout.run();
      ScriptOutcome outcome = open.ask(script, input, progress);
      if (outcome instanceof ScriptOutcome.Lost) {
        close();
      }
      return outcome;
    } catch (IOException e) {
      close();
      return new ScriptOutcome.Lost("the connection broke: " + e.getMessage());
    }
  }

  @Override
  public synchronized ShellChannel attach(String script) throws IOException {
    timeout.set(LOGIN);
    try {
      return new Connection(dial.open()).attach(script);
    } finally {
      timeout.clear();
    }
  }

  @Override
  public synchronized boolean isConnected() {
    return connection != null;
  }

  @Override
  public synchronized void renew() {
    isRenewed = true;
    Connection old = connection;
    connection = null;
    if (old == null) {
      return;
    }
    try {
      timeout.set(LOGIN);
      Connection open = new Connection(dial.open());
      if (open.greet(claim, old::close) instanceof ScriptOutcome.Lost) {
        open.close();
      } else {
        connection = open;
      }
    } catch (IOException _) {
      // the next script retries, and reports the error
    } finally {
      old.close();
    }
  }

  @Override
  public synchronized void close() {
    Connection open = connection;
    if (open != null) {
      open.close();
      connection = null;
    }
  }

  List<String> argv(SshOptions options) {
    // setsid: Ctrl-C must reach Cairn, but not the connections that it needs to finish its steps
    List<String> argv = new ArrayList<>(List.of("setsid", "ssh", "-T"));
    argv.addAll(List.of("-o", "BatchMode=yes", "-o", "ConnectTimeout=15"));
    argv.addAll(List.of("-o", "ServerAliveInterval=5", "-o", "ServerAliveCountMax=6"));
    if (isRenewed) {
      // a session on the user's master connection would prove nothing (ssh_config(5),
      // ControlMaster)
      argv.addAll(List.of("-o", "ControlPath=none"));
    }
    argv.addAll(options.arguments());
    SshTarget target = options.target();
    target.port().ifPresent(port -> argv.addAll(List.of("-p", port.toString())));
    target.user().ifPresent(user -> argv.addAll(List.of("-l", user)));
    argv.addAll(List.of("--", target.host(), "exec sh"));
    return argv;
  }

  /** One open channel, with the shell loop at its remote end. */
  private static final class Connection {
    private final ShellChannel line;

    Connection(ShellChannel line) {
      this.line = line;
    }

    /**
     * Initializes the remote shell and takes the node lock.
     *
     * @param claiming called when the shell is only waiting for the lock
     */
    ScriptOutcome greet(NodeLock claim, Runnable claiming) throws IOException {
      String id = UUID.randomUUID().toString();
      String greeting =
          """
          %s
          D=$(umask 077; mktemp -d /run/cairn.XXXXXX 2>/dev/null || mktemp -d)
          trap 'rm -rf "$D"' EXIT
          # to whom it prints may be gone; ended by that, it would leave the folder. What it starts is ended as ever
          trap : PIPE
          %s
          printf '\\n\\001CAIRN %s 0 0 0\\n'
          """
              .formatted(ENVIRONMENT, claim.script(), id);
      return exchange(
          greeting,
          id,
          said -> {
            if (said.equals(NodeLock.CLAIMING)) {
              claiming.run();
            }
          });
    }

    ScriptOutcome ask(String script, String input, Consumer<String> progress) throws IOException {
      String id = UUID.randomUUID().toString();
      // printf is a builtin, so the text is in no argument list. Not a here-document: dash 0.5.12
      // drops a byte from a line that begins like the delimiter and goes on with a non-ASCII
      // letter.
      String feed = input.isEmpty() ? ":" : "printf '%s\\n' " + Shell.quote(input.stripTrailing());
      // 9>&-: a process that the script starts must not hold the node lock longer than the script.
      // As few processes as possible: on a slow node each one delays every step.
      String request =
          Script.of(
                  """
                  printf '%s\\n' @prelude@ @script@ > "$D/s"
                  @feed@ > "$D/i"
                  sh "$D/s" 3>&1 < "$D/i" > "$D/o" 2> "$D/e" 9>&-
                  R=$?; : > "$D/i"; : > "$D/s"; set -- 0 - 0
                  [ ! -s "$D/o" ] && [ ! -s "$D/e" ] || set -- $(wc -c "$D/o" "$D/e")
                  printf '\\n\\001CAIRN @id@ %d %d %d\\n' $R $1 $3; [ $1$3 = 00 ] || cat "$D/o" "$D/e"
                  """)
              .with("prelude", PROGRESS)
              .with("script", script)
              .withShell("feed", feed)
              .withShell("id", id)
              .text();
      return exchange(request, id, progress);
    }

    /** In braces, the shell reads the whole script first, and leaves all later input to it. */
    ShellChannel attach(String script) throws IOException {
      String id = UUID.randomUUID().toString();
      String request =
          """
          %s
          attached() { printf '\\n\\001CAIRN %s 0 0 0\\n'; }
          {
          %s
          exit
          }
          """
              .formatted(ENVIRONMENT, id, script);
      if (exchange(request, id, _ -> {}) instanceof ScriptOutcome.Lost lost) {
        close();
        throw new IOException(lost.why());
      }
      return line;
    }

    private ScriptOutcome exchange(String request, String id, Consumer<String> progress)
        throws IOException {
      try {
        line.toShell().write(request.getBytes(StandardCharsets.UTF_8));
        line.toShell().flush();
      } catch (IOException _) {
        return line.loss();
      }
      while (true) {
        Optional<String> said = readLine();
        if (said.isEmpty()) {
          return line.loss();
        }
        if (said.get().startsWith(MARK + id)) {
          return ended(said.get().split(" "));
        }
        progress.accept(said.get());
      }
    }

    private ScriptOutcome ended(String[] words) throws IOException {
      int standardOut = Integer.parseInt(words[3]);
      int standardErr = Integer.parseInt(words[4]);
      byte[] said = line.fromShell().readNBytes(standardOut + standardErr);
      if (said.length < standardOut + standardErr) {
        // discard a truncated reply: missing output must not be mistaken for an absent object
        return line.loss();
      }
      return new ScriptOutcome.Ended(
          new Reply(
              Integer.parseInt(words[2]),
              new String(said, 0, standardOut, StandardCharsets.UTF_8),
              new String(said, standardOut, standardErr, StandardCharsets.UTF_8)));
    }

    private Optional<String> readLine() throws IOException {
      ByteArrayOutputStream said = new ByteArrayOutputStream();
      int b = line.fromShell().read();
      while (b != -1 && b != '\n') {
        said.write(b);
        b = line.fromShell().read();
      }
      return b == -1 ? Optional.empty() : Optional.of(said.toString(StandardCharsets.UTF_8));
    }

    void close() {
      line.close();
    }
  }
}
