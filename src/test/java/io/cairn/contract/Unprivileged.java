package io.cairn.contract;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a node's shell with the real programs, as a user without privileges who is root only in a
 * user namespace, and owns that directory. It is the working directory, and mounted at /srv.
 */
public record Unprivileged(Path directory) {
  /** What the shell prints, followed by its exit status unless that is 0. */
  public String run(String script) {
    String launch =
        """
        cd %s && umask 022
        [ "$(id -u)" != 0 ] || { chown -R -h 65534:65534 . && set -- setpriv --reuid=65534 --regid=65534 --clear-groups; }
        exec "$@" unshare --map-root-user --mount dash -eu -c %s
        """
            .formatted(
                Shell.quote(directory.toString()),
                Shell.quote("mount --bind . /srv; cd /srv; progress() { :; }\n" + script));
    var result = LoopbackServer.run(launch);
    return result.output() + (result.status() == 0 ? "" : "exit " + result.status());
  }

  /** Runs {@link #script} of the step. */
  public String run(Step step) {
    return run(script(step));
  }

  /** The step's guards, commands and checks, but for the guard that needs a mounted device. */
  public static String script(Step step) {
    return Stream.of(
            tests(step.guards()),
            step.commands().stream().map(Command::toShell),
            tests(step.checks()))
        .flatMap(lines -> lines)
        .collect(Collectors.joining("\n"));
  }

  private static Stream<String> tests(List<Guard> guards) {
    return guards.stream()
        .filter(guard -> !guard.what().contains(" is mounted from "))
        .map(guard -> "(" + guard.test().toShell() + "\n)");
  }

  /** Runs the probe of that name, on a node where no unit is active. */
  public String run(List<Probe> probes, String name) {
    Probe probe = probes.stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
    return run("set +eu; unit() { :; }\n" + probe.script());
  }

  /** The permissions of a file below the directory, as ls(1) shows them. */
  public String mode(String path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(path)));
  }
}
