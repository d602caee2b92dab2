package io.cairn.lab;

import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The program as an administrator starts it: {@code ./cairn}, as a process of its own. */
public final class Program {
  private final Path directory;
  private final String file;
  private final Duration limit;

  Program(Path directory, String file) {
    this(directory, file, Duration.ofMinutes(30));
  }

  /** With that time limit for each command, and for each wait. */
  public Program(Path directory, String file, Duration limit) {
    this.limit = limit;
    this.directory = directory;
    this.file = file;
  }

  /** With a copy of that file, for growing writes into it. */
  static Program ofCopy(String file) throws IOException {
    return ofCopy(file, "", "");
  }

  /** With a file of that text. */
  static Program of(String name, String text) throws IOException {
    Path file = Files.createTempDirectory("cairn-lab-test").resolve(name);
    Files.writeString(file, text);
    return new Program(Path.of("").toAbsolutePath(), file.toString());
  }

  /** With a copy in which that text is another. */
  static Program ofCopy(String file, String from, String to) throws IOException {
    return ofCopy(file, text -> text.replace(from, to));
  }

  /** With a copy that was changed so. */
  static Program ofCopy(String file, UnaryOperator<String> change) throws IOException {
    Path original = Path.of(file);
    Path copy = Files.createTempDirectory("cairn-lab-test").resolve(original.getFileName());
    Files.writeString(copy, change.apply(Files.readString(original)));
    return new Program(Path.of("").toAbsolutePath(), copy.toString());
  }

  /**
   * What a command said.
   *
   * @param text both outputs, as a person sees them
   */
  public record CommandResult(List<String> command, int exit, String text, Duration took) {
    /** Fails with everything that was said, unless it exited with that code. */
    public CommandResult exits(int expected) {
      if (exit != expected) {
        throw new AssertionError(
            String.join(" ", command)
                + " exited with "
                + exit
                + ", not "
                + expected
                + ":\n"
                + text);
      }
      return this;
    }
  }

  /** The Cairn of an older commit, with the same cluster file. Its launcher builds that commit. */
  public Program atCommit(String commit) {
    Path source = directory.resolve("target/older").resolve(commit);
    if (!Files.exists(source)) {
      String unpack =
          "mkdir -p \"$1.new\" && git archive \"$0\" | tar -x -C \"$1.new\" && mv \"$1.new\" \"$1\"";
      run(List.of("sh", "-c", unpack, commit, source.toString())).exits(0);
    }
    return new Program(source, file, limit);
  }

  /** The path of its cluster file. */
  String file() {
    return file;
  }

  /** Runs {@code cairn COMMAND... -f FILE}. */
  public CommandResult cairn(String... command) {
    return run(commandLine(command));
  }

  /** The words of {@code cairn COMMAND... -f FILE}. */
  public List<String> commandLine(String... command) {
    List<String> argv = new ArrayList<>(List.of("./cairn"));
    argv.addAll(List.of(command));
    argv.addAll(List.of("-f", file));
    return argv;
  }

  /** Runs {@code cairn COMMAND... -f FILE} at a terminal where somebody types that. */
  CommandResult typing(String keys, String... command) {
    return run(atTerminal(keys, commandLine(command)));
  }

  /** Wraps a command so that it has a terminal, where those keys are typed. */
  public static List<String> atTerminal(String keys, List<String> argv) {
    String typed = "printf '%s' \"$1\" | script --quiet --return --command \"$2\" /dev/null";
    return List.of("sh", "-c", typed, "sh", keys, Shell.join(argv));
  }

  /**
   * Runs {@code cairn COMMAND... -f FILE} until it is answered so, within the time limit. Every
   * question takes processor time of the nodes from what is waited for, hence the pause.
   */
  CommandResult cairnUntil(Predicate<CommandResult> answered, String... command) {
    return until(answered, () -> cairn(command));
  }

  /** Repeats a command until its reply is the wanted one, within the time limit. */
  public <T> T until(Predicate<T> answered, Supplier<T> command) {
    long begun = System.nanoTime();
    T said = command.get();
    while (!answered.test(said)) {
      if (System.nanoTime() - begun > limit.toNanos()) {
        throw new AssertionError("still waiting after " + limit.toMinutes() + " min: " + said);
      }
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));
      said = command.get();
    }
    return said;
  }

  /** Waits until status has nothing to tell of the cluster. */
  public void awaitHealthy(String cluster) {
    cairnUntil(said -> said.text().contains(cluster + ": healthy"), "status", "--lab");
  }

  /** Runs a shell script on a lab VM. */
  public CommandResult on(String node, String script) {
    return run(List.of("./cairn", "lab", "ssh", "-f", file, node, script));
  }

  /** Has a lab VM write 16 MiB that nobody can guess; returns what sha256sum(1) says of them. */
  String write(String node, String path) {
    return on(
            node,
            "dd if=/dev/urandom of=%1$s bs=1M count=16 status=none && sync && sha256sum %1$s"
                .formatted(path))
        .exits(0)
        .text();
  }

  /** Runs any command. */
  public CommandResult run(List<String> argv) {
    System.out.println("$ " + String.join(" ", argv));
    long begun = System.nanoTime();
    try {
      Path output = Files.createTempFile("cairn-lab-test", ".out");
      Process process = start(argv, output);
      if (!process.waitFor(limit)) {
        process.destroyForcibly();
        throw new AssertionError(argv + " did not end:\n" + Files.readString(output));
      }
      Duration took = Duration.ofNanos(System.nanoTime() - begun);
      String text = Files.readString(output, StandardCharsets.UTF_8);
      Files.delete(output);
      System.out.printf(
          "%s[exit %d after %.1f s]%n", text, process.exitValue(), took.toMillis() / 1000.0);
      return new CommandResult(argv, process.exitValue(), text, took);
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  /** Starts a command with both outputs into a file. */
  public Process start(List<String> argv, Path output) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(argv);
    // tests wait for the progress symbols, which Cairn prints only in a UTF-8 locale
    builder.environment().put("LC_ALL", "C.UTF-8");
    return builder
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
        .redirectOutput(output.toFile())
        .start();
  }

  /** Waits for so many lines that begin so; false where the process ends before. */
  static boolean awaitLines(Process process, Path output, String begin, int count)
      throws IOException, InterruptedException {
    while (Files.readString(output).lines().filter(line -> line.startsWith(begin)).count()
        < count) {
      if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Starts {@code cairn COMMAND... -f FILE} and returns at once. It hears an interrupt even where
   * the tests were started in the background of a script, which ignores it for all below.
   */
  Process startCairn(Path output, String... command) throws IOException {
    List<String> argv = new ArrayList<>(List.of("env", "--default-signal=INT"));
    argv.addAll(commandLine(command));
    return start(argv, output);
  }
}
