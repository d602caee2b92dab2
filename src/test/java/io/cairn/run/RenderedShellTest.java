package io.cairn.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Action;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.survey.Replay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * ShellCheck on the probes, and on the steps with their guards and checks as a node gets them:
 * those of the plans and operations of all recorded cases and examples.
 */
@Tag("slow")
class RenderedShellTest {
  static final Path CASES = Path.of("src/test/resources/cases/plan");

  /** Stands for {@code UnitStates.script}, which precedes the probes that name units. */
  private static final String UNIT_STATES = "export active='' enabled='' result='' line_end=''\n";

  /** The content of a managed file, which is only data to the shell that writes it. */
  private static final Pattern FILE_CONTENT =
      Pattern.compile("(?ms)(<<'(CAIRN_END_*)'\n).*?^\\2\n");

  private static final Pattern WARNING = Pattern.compile("(\\d+):(\\d+):(\\d+): (.*)");

  private static final List<Exclusion> EXCLUSIONS =
      List.of(
          // a rendered list has one element
          new Exclusion("SC2043", "[\\w/.:@-]+; do", ""),
          // a rendered value is tested on the node
          new Exclusion("SC2050", "= false ] \\|\\| cibadmin --query", ""),
          new Exclusion("SC2157", "'[\\p{XDigit}.:]*' ] \\|\\| lxc-info", ""),
          new Exclusion("SC2194", "'[^'$]*' in \\*\" \\$found \"", ""),
          // a rendered path stands between two quoted spaces
          new Exclusion("SC2140", "/dev/drbd\\d+\" \" /proc/", ""),
          // the time stamp is one word
          new Exclusion("SC2046", "\\$\\(date -u \\+%Y%m%dT%H%M%SZ\\)", ""),
          // these lists are meant to be split
          new Exclusion("SC2046", "\\$\\(dumpe2fs -h ", "set -- $(dumpe2fs"),
          new Exclusion("SC2046", "\\$\\(sed -n 's/\\^NETWORK_FILE=", ""),
          new Exclusion("SC2046", "\\$\\(systemctl show --property=Wants,ConsistsOf ", ""),
          // the names are Gluster's UUIDs, and are only counted
          new Exclusion("SC2010", "ls \\S+/\\.glusterfs/indices/xattrop ", ""),
          // the mode is meant for the last directory alone
          new Exclusion("SC2174", "--mode=\\d+ -- \\S+/(lxc|machines)$", ""),
          // dash has both, and so has POSIX.1-2024
          new Exclusion("SC3013", "-(ef|nt) ", ""),
          // takes the "kB" off the value
          new Exclusion("SC2034", "unit; do .* < /proc/meminfo", ""),
          // not every kind of VM disk needs the size of the image
          new Exclusion("SC2034", "size=\\$\\(told virtual-size\\)", ""),
          // "commit none" calls none of the functions that reload or restart a unit
          new Exclusion("SC2034", "watched=\\$\\(invocations\\)", "\ncommit none "),
          new Exclusion("SC2154", "\\$unit \"$", "\ncommit none "),
          // ShellCheck overlooks assignments in front of a function call
          new Exclusion(
              "SC2154",
              "\\$(moving|shared|accepted|node_specific)\\b",
              "moving=$mounts shared='' accepted='' node_specific='' data_paths"));

  /** Where each distinct script was first seen, by its text. */
  private final Map<String, String> origins = new HashMap<>();

  private final Set<List<Object>> rendered = new HashSet<>();
  private final Set<String> stepIds = new HashSet<>();

  /**
   * A warning that is false, or a matter of style.
   *
   * @param at a pattern for the text at which the warning points
   * @param inScriptWith a text that the script must contain
   */
  private record Exclusion(String code, String at, String inScriptWith) {
    boolean covers(Warning warning) {
      return warning.message().endsWith("[" + code + "]")
          && Pattern.compile(at).matcher(warning.at()).lookingAt()
          && warning.script().contains(inScriptWith);
    }
  }

  private record Warning(String script, String at, String message) {}

  @Test
  void passesStepsGuardsAndProbes(@TempDir Path directory) throws Exception {
    addCases();
    addExamples();
    List<String> sample = ScriptSample.of(origins.keySet());

    assertThat(origins.size()).isGreaterThan(2000);
    assertThat(sample.size()).isGreaterThan(300);
    assertThat(
            sample.stream().filter(script -> script.contains("lvextend --size")).map(origins::get))
        .anyMatch(origin -> origin.startsWith("protect/extend@"));
    assertThat(
            List.of(
                "protect/switch-back@",
                "hand-over/retire@",
                "release/restore@",
                "/migrate@",
                "/take-over@",
                "/discard@",
                "/wipe@",
                "/snapshot-new@",
                "/restore-s1@",
                "/delete-snapshot-s1@",
                "/clone@",
                "/run-backup@",
                "/deploy@",
                "packages/upgrade@",
                "node/power-off@",
                "drill/link@"))
        .allMatch(part -> stepIds.stream().anyMatch(id -> id.contains(part)));
    assertThat(sample.stream().map(origins::get).filter(origin -> origin.startsWith("probe ")))
        .hasSizeGreaterThan(40);
    assertThat(findings(sample, directory)).isEmpty();
  }

  @Test
  void findsFaultsInGuardsCommandsAndChecks(@TempDir Path directory) throws Exception {
    Step.Builder step =
        Step.node("disk", "test", new NodeName("n1"))
            .guard(Guard.that("before", "[ -b \"$first\" ]"))
            .runs(Command.put(ManagedFile.whole("/etc/a", "$data\n")))
            .runs(Command.script("rm -- $(cat /etc/a)"))
            .runs(Command.put(ManagedFile.whole("/etc/b", "$data\n")))
            .check(Guard.that("after", "[[ -e /etc/a ]]"));
    addSteps("a test", List.of(step.build()));

    assertThat(String.join("\n", findings(ScriptSample.of(origins.keySet()), directory)))
        .hasLineCount(3)
        .contains("disk/test@n1 of a test", "SC2154", "SC2046", "SC3010");
  }

  @Test
  void samplesOtherQuotingAndMissingAssignmentsButNotOtherNames() {
    assertThat(
            ScriptSample.of(
                Set.of("a=one\nrm \"$a\"", "a=other\nrm \"$a\"", "a=one\nrm $a", "rm \"$a\"")))
        .containsExactly("a=one\nrm \"$a\"", "a=one\nrm $a", "rm \"$a\"");
  }

  private void addCases() throws IOException {
    for (Path name : PlanCasesTest.cases()) {
      Context context = PlanCasesTest.context(CASES.resolve(name));
      add(name.toString(), context, Planner.plan(context).plan().steps());
    }
  }

  /** Asks the engines directly, because the planner would refuse the faked disks and NICs. */
  private void addExamples() throws IOException {
    BlankExamples examples = new BlankExamples();
    for (Path file : BlankExamples.files()) {
      Context context = examples.context(file);
      List<Step> plan =
          context.engines().all().stream()
              .flatMap(engine -> engine.plan(context).stream())
              .toList();
      assertThat(plan)
          .as("the plan of %s", file)
          .anyMatch(step -> step.subject() instanceof Subject.OfLayer);
      add(file.toString(), context, plan);
    }
  }

  private void add(String source, Context context, List<Step> plan) {
    addSteps(source, plan);
    addSteps(source, OperationSteps.of(context));
    for (NodeName node : context.cluster().nodes().keySet()) {
      for (Probe probe : Replay.probes(context.cluster(), node, context.engines())) {
        String before = probe.units().isEmpty() ? "" : UNIT_STATES;
        Stream.of(Optional.of(probe.script()), probe.fallback(), probe.preview())
            .flatMap(Optional::stream)
            .forEach(
                script ->
                    origins.putIfAbsent(
                        before + script, "probe " + probe.name() + " of " + source));
      }
    }
  }

  private void addSteps(String source, List<Step> steps) {
    for (Step step : steps) {
      String origin = step.id() + " of " + source;
      stepIds.add(step.id());
      if (rendered.add(List.of(step.guards(), step.action(), step.checks()))) {
        origins.putIfAbsent(FILE_CONTENT.matcher(StepScript.of(step)).replaceAll("$1$2\n"), origin);
      }
      if (step.action() instanceof Action.Carry carry) {
        origins.putIfAbsent(carry.read().toShell(), origin);
      }
    }
  }

  private List<String> findings(List<String> scripts, Path directory) throws Exception {
    List<String> argv =
        new ArrayList<>(List.of("shellcheck", "--format=gcc", "--severity=warning", "--shell=sh"));
    for (int i = 0; i < scripts.size(); i++) {
      argv.add(Integer.toString(i));
      Files.writeString(directory.resolve(argv.getLast()), scripts.get(i));
    }
    Process process =
        new ProcessBuilder(argv).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s", output).isEqualTo(output.isEmpty() ? 0 : 1);
    return output
        .lines()
        .map(line -> warning(line, scripts))
        .filter(warning -> EXCLUSIONS.stream().noneMatch(exclusion -> exclusion.covers(warning)))
        .map(
            warning ->
                origins.get(warning.script()) + ": " + warning.message() + " at " + warning.at())
        .toList();
  }

  private static Warning warning(String output, List<String> scripts) {
    Matcher parts = WARNING.matcher(output);
    assertThat(parts.matches()).as("%s", output).isTrue();
    String script = scripts.get(Integer.parseInt(parts.group(1)));
    String line = script.lines().skip(Long.parseLong(parts.group(2)) - 1).findFirst().orElse("");
    int column = Math.min(Integer.parseInt(parts.group(3)) - 1, line.length());
    return new Warning(script, line.substring(column), parts.group(4));
  }
}
