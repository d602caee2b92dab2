package io.cairn.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.graph.Readiness;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real server for one test: a process that listens on loopback, with a directory of its own. */
public final class LoopbackServer implements AutoCloseable {
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  final int port = freePort();
  private final Path directory;
  private final String asUser;
  private final Process process;

  /** The exit status of some shell, and what it printed. */
  public record Result(int status, String output) {}

  /**
   * Starts it.
   *
   * @param user who runs it where the test runs as root
   * @param script shell that ends with {@code exec}; it has {@code $port} and {@code $dir}
   */
  LoopbackServer(String user, String script) throws IOException {
    directory = Files.createTempDirectory("cairn-ready");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    asUser = IS_ROOT ? "setpriv --reuid=%1$s --regid=nogroup --clear-groups ".formatted(user) : "";
    process =
        new ProcessBuilder("sh", "-c", inside(script))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
            .start();
  }

  private String inside(String script) {
    return "cd %1$s; export port=%2$d dir=%1$s PATH=$PATH:/usr/sbin; exec %3$ssh -ec %4$s"
        .formatted(directory, port, asUser, Shell.quote(script));
  }

  /** Runs shell as the server's user, in its directory; it must succeed. */
  String admin(String script) {
    Result result = run(inside(script));
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  /** Asks it, with PORT in the text standing for its port. */
  Result ask(String ready) {
    return run(ReadinessProbe.test(ready(ready.replace("PORT", String.valueOf(port)))));
  }

  /** Waits until asking it ends with that status. */
  Result await(String ready, int status) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    Result result = ask(ready);
    while (result.status() != status && process.isAlive() && System.nanoTime() < deadline) {
      Thread.sleep(100);
      result = ask(ready);
    }
    assertThat(result.status()).as(result.output() + log()).isEqualTo(status);
    return result;
  }

  String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }

  void signal(String name) {
    run("kill -s " + name + " " + process.pid());
  }

  public static Readiness ready(String text) {
    return new Readiness(text, Readiness.DEFAULT_TIMEOUT);
  }

  public static Result run(String script) {
    try {
      Process shell = new ProcessBuilder("dash", "-c", script).redirectErrorStream(true).start();
      String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(shell.onExit().join().exitValue(), output);
    } catch (IOException e) {
      throw new AssertionError(script, e);
    }
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** Ends it in order, so that it frees its shared memory. */
  @Override
  public void close() {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    signal("CONT");
    process.destroy();
    process.onExit().completeOnTimeout(process, 20, TimeUnit.SECONDS).join();
    all.forEach(ProcessHandle::destroyForcibly);
    run("rm -rf " + directory);
  }
}
