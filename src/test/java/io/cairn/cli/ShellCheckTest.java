package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ShellCheck on the scripts that plans install, the shell resources and the project's scripts. */
@Tag("slow")
class ShellCheckTest {
  private static final Path HERE = Path.of("");
  private static final Path RESOURCES = Path.of("src/main/resources");
  private static final Pattern INPUTS = Pattern.compile("(?m)^## Inputs:((?: \\w+)+)");
  private static final String LIBRARY = "/usr/local/lib/cairn/";
  private static final String AGENTS = "/usr/lib/ocf/resource.d/cairn/";

  /** The scripts of automatic failover, with the libraries that each sources. */
  private static final Map<String, List<String>> FAILOVER =
      Map.of(
          AGENTS + "stack", List.of("replica.sh", "health.sh", "cluster.sh"),
          AGENTS + "node", List.of("replica.sh", "cluster.sh"),
          LIBRARY + "fence-peer.sh", List.of("replica.sh", "cluster.sh"),
          LIBRARY + "pacemaker.sh", List.of("cluster.sh"));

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

  /**
   * Their directive against SC2154 is part of the installed text, and any change of that text
   * degrades existing clusters until the next apply. So it is lifted here.
   */
  @Test
  void failoverScriptsReadOnlyAssignedVariables(@TempDir Path directory) throws Exception {
    Map<String, String> scripts = new TreeMap<>();
    Planner.plan(PlanCasesTest.context(PlanCasesTest.CASES.resolve("automatic/new")))
        .plan()
        .steps()
        .forEach(step -> step.commands().forEach(command -> collect(command, scripts)));
    List<Path> files = new ArrayList<>();
    for (Map.Entry<String, List<String>> script : FAILOVER.entrySet()) {
      List<String> parts =
          Stream.concat(Stream.of(script.getKey()), script.getValue().stream().map(LIBRARY::concat))
              .toList();
      assertThat(scripts.keySet()).containsAll(parts);
      String whole = parts.stream().map(scripts::get).collect(Collectors.joining("\n"));
      files.add(
          Files.writeString(
              directory.resolve(script.getKey().replace('/', '_')),
              whole.replaceAll("# shellcheck disable=.*", "")));
    }
    assertThat(shellcheck(files, "--shell=sh", "--include=SC2154")).isEmpty();
  }

  @Test
  void otherEngineScriptsDeclareTheirInputs() throws IOException {
    for (Path file : shellResources()) {
      if (RESOURCES.relativize(file).toString().matches("io/cairn/(contract|engine)/.*")
          && Files.readString(file).contains("SC2154")) {
        assertThat(file.toString())
            .as("a script that silences SC2154 in place of '## Inputs: NAME...'")
            .matches(
                ".*/(export/.*|pacemaker/(fence-peer|health|node|pacemaker|replica|stack|transitions)\\.sh)");
      }
    }
  }

  @Test
  void findsAMisspelledInput(@TempDir Path directory) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("part.sh"), withInputs("## Inputs: peer\necho \"$peer $pear\"\n"));
    assertThat(shellcheck(List.of(file), "--shell=sh"))
        .hasLineCount(1)
        .contains("pear is referenced but not assigned");
  }

  /** The script with its inputs assigned at the end, which keeps the line numbers. */
  private static String withInputs(String script) {
    return script
        + INPUTS
            .matcher(script)
            .results()
            .map(line -> line.group(1).replaceAll(" (\\w+)", "\n$1=\\$1"))
            .collect(Collectors.joining());
  }

  private static List<Path> shellResources() throws IOException {
    try (Stream<Path> found = Files.walk(RESOURCES)) {
      return found
          .filter(Files::isRegularFile)
          .filter(file -> file.toString().endsWith(".sh") || hasShebang(file))
          .sorted()
          .toList();
    }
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
        List.of(
            "",
            ".ci",
            "bin",
            "bench",
            "bench/support",
            "packaging",
            "packaging/site",
            "scenarios/fixtures",
            "src/test/servers")) {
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
  void passesShellResources(@TempDir Path directory) throws Exception {
    List<Path> files = new ArrayList<>();
    for (Path file : shellResources()) {
      Path copy = directory.resolve(RESOURCES.relativize(file).toString().replace('/', '_'));
      files.add(Files.writeString(copy, withInputs(Files.readString(file))));
    }
    List<Path> scripts = files.stream().filter(ShellCheckTest::namesItsShell).toList();
    List<Path> templates = files.stream().filter(file -> !namesItsShell(file)).toList();
    assertThat(scripts).isNotEmpty();
    assertThat(templates).isNotEmpty();
    assertThat(shellcheck(scripts, "--external-sources") + shellcheck(templates, "--shell=sh"))
        .isEmpty();
  }

  private static boolean namesItsShell(Path file) {
    try {
      return hasShebang(file) || Files.readString(file).contains("# shellcheck shell=bash");
    } catch (IOException e) {
      throw new AssertionError(file.toString(), e);
    }
  }

  private static boolean hasShebang(Path file) {
    try (var in = Files.newInputStream(file)) {
      String begin = new String(in.readNBytes(12), StandardCharsets.ISO_8859_1);
      return begin.startsWith("#!/bin/sh") || begin.startsWith("#!/bin/bash");
    } catch (IOException e) {
      throw new AssertionError(file.toString(), e);
    }
  }

  private static String shellcheck(List<Path> files, String... options) throws Exception {
    List<String> argv =
        new ArrayList<>(List.of("shellcheck", "--format=gcc", "--severity=warning"));
    argv.addAll(List.of(options));
    files.forEach(file -> argv.add(file.toString()));
    Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }
}
