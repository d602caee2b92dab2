package io.cairn.contract;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitStates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs a node's shell under the real dash, with some programs replaced and the system directories
 * moved into a directory of the test.
 */
public record FakePrograms(Path root) {
  /** Adds a program that records its arguments and then runs that shell. */
  public FakePrograms with(String name, String body) throws IOException {
    String text = "#!/bin/sh\necho \"%s $*\" >> %s/calls\n%s\n".formatted(name, root, body);
    Files.setPosixFilePermissions(
        write("bin/" + name, text), PosixFilePermissions.fromString("rwx------"));
    return this;
  }

  /** Writes a file below the root. */
  public Path write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).resolveSibling(""));
    return Files.writeString(root.resolve(path), text);
  }

  /** Makes a symbolic link below the root. */
  public void link(String path, String target) throws IOException {
    Files.createDirectories(root.resolve(path).resolveSibling(""));
    Files.createSymbolicLink(root.resolve(path), Path.of(target));
  }

  /** What the shell prints, followed by its exit status unless that is 0. */
  public String run(String script) {
    String moved =
        script
            .replaceAll("(?<![\\w/])(?=/(?:etc|run|lib|usr/lib)/systemd/|/proc/)", root.toString())
            .replaceAll("/sbin/|/usr/bin/", "");
    var result = LoopbackServer.run("PATH=%s/bin:$PATH\n%s".formatted(root, moved));
    return result.output() + (result.status() == 0 ? "" : "exit " + result.status());
  }

  /** Runs the commands of the step, but for those that write a managed file. */
  public String run(Step step) {
    return run(
        step.commands().stream()
            .filter(command -> !(command instanceof Command.Put))
            .map(Command::toShell)
            .collect(Collectors.joining("\n", "set -eu\n", "")));
  }

  /** Runs the probe of that name, as a survey does. */
  public String run(List<Probe> probes, String name) {
    Probe probe = probes.stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
    return run(UnitStates.script(probes) + probe.script());
  }

  /** The calls so far, one a line. */
  public List<String> calls() throws IOException {
    return Files.readAllLines(root.resolve("calls"));
  }
}
