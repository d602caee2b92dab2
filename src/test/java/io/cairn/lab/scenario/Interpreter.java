package io.cairn.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.lab.BackupPlace;
import io.cairn.lab.Program;
import io.cairn.lab.Program.Said;
import io.cairn.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the statements of one scenario, or of one fixture's build. */
final class Interpreter {
  private static final Pattern VARIABLE = Pattern.compile("\\{\\{(\\w+)}}");

  private final Fixture fixture;
  private final FixtureLab lab;
  private final Program program;
  private final Map<String, String> variables = new HashMap<>();
  private Optional<Statement.Run> lastRun = Optional.empty();
  private String output = "";

  Interpreter(FixtureLab lab) {
    this.fixture = lab.fixture();
    this.lab = lab;
    this.program = lab.program();
  }

  void run(List<ScenarioFile.Line> lines) {
    for (ScenarioFile.Line line : lines) {
      try {
        if (line.appliesTo(fixture)) {
          run(line.statement());
        }
      } catch (AssertionError | IOException | RuntimeException e) {
        throw new AssertionError(line.place() + ": " + e.getMessage(), e);
      }
    }
  }

  private void run(Statement statement) throws IOException {
    switch (statement) {
      case Statement.Run run -> execute(run);
      case Statement.Until(var command) ->
          await(
              new Statement.Run(command, OptionalInt.empty()),
              replies -> replies.stream().allMatch(reply -> reply.exit() == 0));
      case Statement.Same(var command) -> {
        List<String> texts =
            execute(new Statement.Run(command, OptionalInt.of(0))).stream()
                .map(Said::text)
                .toList();
        assertThat(texts).hasSizeGreaterThan(1).containsOnly(texts.getFirst());
      }
      case Statement.Output check ->
          assertThat(check.holdsFor(output)).as("%s in:%n%s", check, output).isTrue();
      case Statement.Eventually(var check) -> {
        if (!check.holdsFor(output)) {
          await(lastRun.orElseThrow(), _ -> check.holdsFor(output));
        }
      }
      case Statement.Capture(var name, var pattern) -> {
        Matcher found = pattern.matcher(output);
        assertThat(found.find()).as("%s in:%n%s", pattern, output).isTrue();
        variables.put(name, found.group(found.groupCount()));
      }
      case Statement.Install(var nodes, var script) -> install(nodes, script);
      case Statement.AwaitHealthy() -> program.awaitHealthy(fixture.cluster());
      case Statement.Edit(var from, var to) -> {
        String text = Files.readString(lab.file());
        assertThat(text).contains(from);
        Files.writeString(lab.file(), text.replace(from, expand(to)));
      }
      case Statement.Do(var section) -> run(fixture.file().section(section));
      case Statement.PowerOffAll() -> lab.powerOffAll();
      case Statement.AcceptBackups(var node) -> BackupPlace.letIn(program, node);
    }
  }

  private void await(Statement.Run run, Predicate<List<Said>> isDone) {
    program.until(isDone, () -> execute(run));
  }

  private List<Said> execute(Statement.Run run) {
    List<Said> replies =
        switch (run.command()) {
          case Command.Cairn cairn -> List.of(cairn(cairn));
          case Command.On(var nodes, var script) ->
              nodes.stream().map(node -> lab.on(node, "set -eu\n" + expand(script))).toList();
        };
    run.exit().ifPresent(exit -> replies.forEach(reply -> reply.exits(exit)));
    lastRun = Optional.of(run);
    output = replies.stream().map(Said::text).collect(Collectors.joining());
    return replies;
  }

  private Said cairn(Command.Cairn cairn) {
    // with --lab, no scenario can reach the addresses in the cluster file
    String[] arguments =
        Stream.concat(
                cairn.arguments().stream().map(this::expand),
                cairn.arguments().getFirst().equals("lab") ? Stream.empty() : Stream.of("--lab"))
            .toArray(String[]::new);
    Program version = cairn.commit().map(program::atCommit).orElse(program);
    return cairn
        .typed()
        .map(line -> version.typing(expand(line) + "\n", arguments))
        .orElseGet(() -> version.cairn(arguments));
  }

  private void install(List<String> nodes, Path script) throws IOException {
    String command =
        "cd /usr/local/bin && printf %%s %1$s > %2$s && chmod +x %2$s && sync"
            .formatted(
                Shell.quote(Files.readString(script)),
                script.getFileName().toString().replace(".sh", ""));
    nodes.forEach(node -> lab.on(node, command).exits(0));
  }

  private String expand(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    Objects.requireNonNull(
                        variables.get(found.group(1)), found.group() + " was not captured")));
  }
}
