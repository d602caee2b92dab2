package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.step.Command;
import io.cairn.engine.step.ManagedFile;
import io.cairn.engine.step.Step;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ShellCheck on the scripts that plans install, the shell resources and the project's scripts. */
class ShellCheckTest {
  private static final Path HERE = Path.of("");

  @Test
  void passesScriptsInstalledOnNodes(@TempDir Path directory) throws Exception {
    Map<String, String> scripts = new TreeMap<>();
    for (Path name : PlanCasesTest.cases()) {
      Path caseDirectory = Path.of("src/test/resources/cases/plan").resolve(name);
      for (Step step : Planner.plan(PlanCasesTest.context(caseDirectory)).plan().steps()) {
        step.commands().forEach(command -> collect(command, scripts));
      }
    }
    assertThat(scripts).hasSizeGreaterThan(3);
    List<Path> files = new ArrayList<>();
    for (Map.Entry<String, String> script : scripts.entrySet()) {
      Path file = directory.resolve(script.getKey().replace('/', '_'));
      files.add(Files.writeString(file, script.getValue()));
    }
    assertThat(shellcheck(files, "--shell=sh")).isEmpty();
  }

  private static void collect(Command command, Map<String, String> scripts) {
    if (command instanceof Command.Put(var file)
        && file.content() instanceof ManagedFile.Content.Whole(var text)
        && (file.path().endsWith(".sh") || text.startsWith("#!/bin/sh"))) {
      scripts.put(file.path(), text);
    }
  }

  @Test
  void passesProjectScripts() throws Exception {
    List<Path> files = new ArrayList<>();
    for (String directory :
        List.of("", ".ci", "bin", "bench", "bench/support", "packaging", "scenarios/fixtures")) {
      try (Stream<Path> found = Files.walk(HERE.resolve(directory), 1)) {
        files.addAll(
            found.filter(Files::isRegularFile).filter(ShellCheckTest::hasShebang).toList());
      }
    }
    assertThat(files).hasSizeGreaterThan(8);
    assertThat(shellcheck(files, "--external-sources")).isEmpty();
  }

  /** A template or fragment has no {@code #!} line; the nodes run it with {@code sh}. */
  @Test
  void passesShellResources() throws Exception {
    List<Path> files;
    try (Stream<Path> found = Files.walk(HERE.resolve("src/main/resources"))) {
      files =
          found
              .filter(Files::isRegularFile)
              .filter(file -> file.toString().endsWith(".sh") || hasShebang(file))
              .sorted()
              .toList();
    }
    List<Path> scripts = files.stream().filter(ShellCheckTest::hasShebang).toList();
    List<Path> templates = files.stream().filter(file -> !hasShebang(file)).toList();
    assertThat(scripts).isNotEmpty();
    assertThat(templates).isNotEmpty();
    assertThat(shellcheck(scripts, "--external-sources") + shellcheck(templates, "--shell=sh"))
        .isEmpty();
  }

  private static boolean hasShebang(Path file) {
    try (var in = Files.newInputStream(file)) {
      String begin = new String(in.readNBytes(12), StandardCharsets.ISO_8859_1);
      return begin.startsWith("#!/bin/sh") || begin.startsWith("#!/bin/bash");
    } catch (IOException e) {
      throw new AssertionError(file.toString(), e);
    }
  }

  private static String shellcheck(List<Path> files, String option) throws Exception {
    List<String> argv =
        new ArrayList<>(List.of("shellcheck", "--format=gcc", "--severity=warning", option));
    files.forEach(file -> argv.add(file.toString()));
    Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }
}
