package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a survey waits for a node that boots: the script as the shell runs it, and the looks. */
class BootWaitTest {
  private static final Engines NONE = new Engines(List.of());
  private static final Duration LONGEST = Duration.ofSeconds(10);

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path folder;

  /** systemctl shows each time the next job fewer; a sleep lets the node be up for 2 s more. */
  @BeforeEach
  void tools() throws IOException {
    tool(
        "systemctl",
        "echo asked >> asked; cat jobs; tail -n +2 jobs > fewer; [ -e hang ] || mv fewer jobs");
    tool("sleep", "read -r up rest < uptime; echo \"$((${up%.*} + $1)).07 5.00\" > uptime");
  }

  private void tool(String name, String script) throws IOException {
    Path tool = Files.createDirectories(folder.resolve("bin")).resolve(name);
    Files.writeString(tool, "#!/bin/sh\n" + script + "\n");
    assertThat(tool.toFile().setExecutable(true)).isTrue();
  }

  private String run(String uptime, String jobs, BootWait.Suspects suspects) throws Exception {
    Files.writeString(folder.resolve("uptime"), uptime);
    Files.writeString(folder.resolve("jobs"), jobs);
    BootWait boot = new BootWait(NONE, folder.resolve("uptime"));
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh", "-c", "progress() { echo \"$*\"; }\n" + boot.script(suspects, LONGEST));
    shell.environment().merge("PATH", folder + "/bin:", (path, first) -> first + path);
    Process process = shell.directory(folder.toFile()).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return said;
  }

  private static final String JOBS =
      """
       98 cairn-drbd-r0.service  start running
      105 cairn-boot-r0.service  start waiting
      """;

  @Test
  void doesNotWaitForAScheduledJob() throws Exception {
    assertThat(
            run(
                "60.20 30.00\n",
                "98 cairn-timer-tidy.service start running\n",
                BootWait.Suspects.JUST_BOOTED))
        .doesNotContain("tidy");
  }

  @Test
  void startsNoProcessOnANodeThatIsUpForLong() throws Exception {
    assertThat(run("901.20 3000.00\n", JOBS, BootWait.Suspects.JUST_BOOTED)).isEmpty();
    assertThat(folder.resolve("asked")).doesNotExist();
  }

  @Test
  void asksOnceWhereAllIsStarted() throws Exception {
    assertThat(run("60.00 5.00\n", "", BootWait.Suspects.JUST_BOOTED)).isEmpty();
    assertThat(folder.resolve("asked")).hasContent("asked");
  }

  @Test
  void waitsUntilAllIsStartedAndTellsOnce() throws Exception {
    assertThat(run("60.00 5.00\n", JOBS, BootWait.Suspects.JUST_BOOTED))
        .isEqualTo("starts cairn-drbd-r0.service cairn-boot-r0.service\n");
    assertThat(folder.resolve("uptime")).hasContent("64.07 5.00");
  }

  @Test
  void goesOnWhenSomethingNeverEnds() throws Exception {
    Files.writeString(folder.resolve("hang"), "");
    assertThat(run("60.00 5.00\n", JOBS, BootWait.Suspects.JUST_BOOTED)).startsWith("starts ");
    assertThat(folder.resolve("uptime")).hasContent("70.07 5.00");
  }

  @Test
  void looksAlsoAtANodeThatHasWaitedForAnother() throws Exception {
    assertThat(run("90000.00 5.00\n", JOBS, BootWait.Suspects.ALL)).startsWith("starts ");
  }

  /** Boots at the first look, and answers nothing. */
  private record Booting(NodeName node, List<String> asked, int boots) implements Host {
    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      asked.add(node.text());
      if (Collections.frequency(asked, node.text()) <= boots) {
        progress.accept("starts srv-home.mount cairn-lxc-web.service");
      }
      return new ScriptOutcome.Lost("nothing to say");
    }

    @Override
    public void renew() {}

    @Override
    public void close() {}
  }

  @Test
  void asksAllAnewWhenOneHadToBeWaitedFor() throws IOException {
    List<String> asked = new CopyOnWriteArrayList<>();
    List<String> waits = new ArrayList<>();
    new Surveyor(NONE, Clock.systemUTC())
        .surveyBooted(
            cluster(),
            List.of(
                new Booting(new NodeName("n1"), asked, 0),
                new Booting(new NodeName("n2"), asked, 1)),
            (node, units) -> waits.add(node + " " + units));
    assertThat(asked).containsExactlyInAnyOrder("n1", "n2", "n1", "n2");
    assertThat(waits).containsExactly("n2 [srv-home.mount, cairn-lxc-web.service]");
  }

  private static Cluster cluster() throws IOException {
    String text = Files.readString(Path.of("examples/files.yaml"));
    return ((ParseResult.Parsed) ClusterFile.parse("files.yaml", text)).file().cluster();
  }
}
