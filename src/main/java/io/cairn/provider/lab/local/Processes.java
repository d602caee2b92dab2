package io.cairn.provider.lab.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The processes that a lab started. They are found by their command line, not by a PID that may
 * have been reused: their arguments name a PID file in the lab's directory. So a process is found
 * even if Cairn died right after starting it.
 */
public record Processes(List<ProcessHandle> handles) {
  /** The argument before the path of the pid file, of QEMU and of the lab's switch. */
  public static final String MARK = "-pidfile";

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  public Processes {
    handles = List.copyOf(handles);
  }

  /** The processes whose PID file is in that directory, at any depth. */
  public static Processes of(Path directory) {
    return new Processes(
        ProcessHandle.allProcesses()
            .filter(
                handle -> pidFile(handle).filter(file -> file.startsWith(directory)).isPresent())
            .toList());
  }

  /** The processes with a path in that directory among their arguments. */
  public static Processes naming(Path directory) {
    return new Processes(
        ProcessHandle.allProcesses()
            .filter(handle -> handle.pid() != ProcessHandle.current().pid())
            .filter(
                handle ->
                    arguments(handle).stream()
                        .anyMatch(argument -> argument.startsWith(directory + "/")))
            .toList());
  }

  /** Whether any process was found. */
  public boolean any() {
    return !handles.isEmpty();
  }

  /** Kills the processes, as a power failure would, and waits until they have exited. */
  public void end() {
    handles.forEach(ProcessHandle::destroyForcibly);
    try {
      CompletableFuture.allOf(
              handles.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
          .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabFailure("Interrupted while processes of the lab ended", e);
    } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
      throw new LabFailure("Processes of the lab do not end: " + handles, e);
    }
  }

  /** Kills the processes and their descendants. */
  public void endTrees() {
    List<ProcessHandle> all = new ArrayList<>(handles);
    handles.forEach(handle -> handle.descendants().forEach(all::add));
    new Processes(all).end();
  }

  private static Optional<Path> pidFile(ProcessHandle handle) {
    List<String> arguments = arguments(handle);
    int mark = arguments.indexOf(MARK);
    return mark < 0 || mark + 1 >= arguments.size()
        ? Optional.empty()
        : Optional.of(Path.of(arguments.get(mark + 1)));
  }

  private static List<String> arguments(ProcessHandle handle) {
    try {
      byte[] line = Files.readAllBytes(Path.of("/proc", Long.toString(handle.pid()), "cmdline"));
      return Arrays.asList(new String(line, StandardCharsets.UTF_8).split("\0"));
    } catch (IOException _) {
      // the process has exited, or belongs to another user
      return List.of();
    }
  }
}
