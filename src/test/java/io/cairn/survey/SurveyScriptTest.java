package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.SharedQuery;
import io.cairn.shell.Reply;
import io.cairn.survey.SurveyScript.Answers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The survey's script under the real shell. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class SurveyScriptTest {
  private static final Duration TICK = Duration.ofMillis(50);
  private static final int LIMIT = 12;

  private final Path directory;
  private Deadlines deadlines = new Deadlines(TICK, LIMIT, LIMIT, LIMIT, LIMIT, 1000);
  private String prelude = "";
  private String boot = "";

  SurveyScriptTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void tellsFilesAsTheyAreAndWhichAreNotThere() throws IOException {
    Probe whole = file("whole", "one\ntwo\n");
    Probe open = file("it's open", "no end of line");
    Probe empty = file("empty", "");
    Probe none = Probe.file(directory.resolve("none").toString());
    Probe command = new Probe("command", "set -- a b; echo $#; echo trouble >&2; exit 4");

    assertThat(ask(whole, none, command, open, empty))
        .isEqualTo(
            Map.of(
                whole.name(),
                new Reply(0, "one\ntwo\n", ""),
                none.name(),
                new Reply(3, "", ""),
                "command",
                new Reply(4, "2\n", "trouble\n"),
                open.name(),
                new Reply(0, "no end of line", ""),
                empty.name(),
                new Reply(0, "", "")));
  }

  @Test
  void doesNotTakeAFileThatCannotBeReadForAnEmptyOne() throws IOException {
    Probe before = file("before", "one\n");
    Probe odd = Probe.file(directory.toString());
    Probe after = file("after", "two\n");

    assertThat(ask(before, odd, after))
        .isEqualTo(
            Map.of(
                before.name(), new Reply(0, "one\n", ""),
                odd.name(), new Reply(1, "", "cat: " + directory + ": Is a directory\n"),
                after.name(), new Reply(0, "two\n", "")));
  }

  @Test
  void abandonsAProbeThatWaitsForeverAndAnswersTheOthers() throws Exception {
    Answers answers =
        survey(echo("before"), new Probe("stuck", "echo half; cat " + fifo()), echo("after"));

    assertThat(answers.replies()).containsOnlyKeys("before", "after");
    assertThat(answers.unanswered()).containsOnlyKeys("stuck");
    assertThat(answers.unanswered().get("stuck"))
        .matches("cat \\(process \\d+\\) waited for \\d+ s without progress");
    awaitEnd(answers, "stuck");
  }

  @Test
  void sendsAPreviewBeforeTheOtherProbesHaveEnded() throws IOException {
    prelude = "progress() { echo \"$*\" >> %s; }".formatted(ticks());
    Map<String, Reply> replies =
        ask(
            new Probe("late", "until grep preview " + ticks() + "; do :; done"),
            echo("early").withPreview("read -r word; preview \"$word\""));
    assertThat(replies)
        .containsEntry("late", new Reply(0, "preview early\n", ""))
        .containsEntry("early", new Reply(0, "early\n", ""));
  }

  @Test
  void abandonsAProbeThatIsStopped() throws Exception {
    Answers answers = survey(new Probe("stopped", "sh -c 'kill -STOP $$'"), echo("after"));

    assertThat(answers.replies()).containsOnlyKeys("after");
    awaitEnd(answers, "stopped");
  }

  @Test
  void letsBlockedProbesUseUpTheirDeadlinesTogether() throws Exception {
    Path fifo = fifo();
    Stream<Probe> stuck =
        IntStream.range(0, 30).mapToObj(i -> new Probe("stuck" + i, "cat " + fifo));

    Answers answers = survey(Stream.concat(stuck, Stream.of(echo("last"))).toArray(Probe[]::new));

    assertThat(answers.replies()).containsOnlyKeys("last");
    assertThat(answers.unanswered()).hasSize(30);
    // one after the other would take 30 times the limit
    assertThat(Files.readAllLines(ticks())).hasSizeLessThan(6 * LIMIT);
  }

  @Test
  void waitsForAProbeThatIsSlowAndKeepsTheOrder() throws IOException {
    Path order = directory.resolve("order");
    String slow =
        "until [ $(wc -l < %s) -gt %d ]; do :; done; echo slow > %s"
            .formatted(ticks(), 3 * LIMIT, order);

    Answers answers = survey(new Probe("slow", slow), new Probe("next", "cat " + order));

    assertThat(answers.unanswered()).isEmpty();
    assertThat(answers.replies()).containsEntry("next", new Reply(0, "slow\n", ""));
  }

  @Test
  void takesTheAnswerOfAProbeThatWakesUpInTime() throws Exception {
    Path fifo = fifo();

    assertThat(ask(new Probe("late", "cat " + fifo), new Probe("waker", "echo awake > " + fifo)))
        .containsEntry("late", new Reply(0, "awake\n", ""));
  }

  @Test
  void abandonsAProbeThatWorksWithoutEnd() throws IOException {
    deadlines = new Deadlines(TICK, LIMIT, LIMIT, LIMIT, LIMIT, 2 * LIMIT);

    Answers answers = survey(new Probe("endless", "while :; do :; done"), echo("after"));

    assertThat(answers.replies()).containsOnlyKeys("after");
    assertThat(answers.unanswered().get("endless")).contains("had not finished after");
  }

  @Test
  void goesOnWhenAWorkerIsKilled() throws IOException {
    String killsItsWorker = "read -r _ _ _ parent _ < /proc/self/stat; kill -KILL $parent";

    Answers answers = survey(new Probe("victim", killsItsWorker), echo("after"));

    assertThat(answers.replies()).containsOnlyKeys("after");
    assertThat(answers.unanswered()).isEqualTo(Map.of("victim", "it was killed"));
  }

  @Test
  void readsTheOtherFilesWhenOneBlocks() throws Exception {
    Probe before = file("before", "one\n");
    Probe stuck = Probe.file(fifo().toString());
    Probe after = file("after", "two\n");

    Answers answers = survey(before, stuck, after);

    assertThat(answers.replies())
        .isEqualTo(
            Map.of(
                before.name(), new Reply(0, "one\n", ""), after.name(), new Reply(0, "two\n", "")));
    assertThat(answers.unanswered()).containsOnlyKeys(stuck.name());
  }

  @Test
  void usesAFallbackOnlyForAProbeThatBlocks() throws Exception {
    Path ran = directory.resolve("ran");

    Answers answers =
        survey(
            echo("well").withFallback(": > " + ran),
            new Probe("stuck", "cat " + fifo()).withFallback("echo part"));

    assertThat(answers.replies())
        .isEqualTo(Map.of("well", new Reply(0, "well\n", ""), "stuck", new Reply(0, "part\n", "")));
    assertThat(answers.unanswered()).containsOnlyKeys("stuck");
    assertThat(ran).doesNotExist();
  }

  @Test
  void answersWhatNeedsNoUnitWhenSystemdHangs() throws Exception {
    prelude = "systemctl() { cat " + fifo() + "; }";

    Answers answers =
        survey(new Probe("unit", "unit a.service", List.of("a.service")), echo("plain"));

    assertThat(answers.replies()).containsOnlyKeys("plain");
    assertThat(answers.unanswered()).containsOnlyKeys("unit");
  }

  @Test
  void aHungSharedQueryBlocksOnlyTheProbesThatNameIt() throws Exception {
    List<SharedQuery> hung = List.of(SharedQuery.of("hung", "cat " + fifo()));

    Answers answers =
        survey(
            echo("one").sharing(hung),
            echo("plain"),
            echo("two").sharing(hung).withFallback("echo part"));

    assertThat(answers.replies())
        .isEqualTo(Map.of("plain", new Reply(0, "plain\n", ""), "two", new Reply(0, "part\n", "")));
    assertThat(answers.unanswered()).containsOnlyKeys("one", "two");
  }

  @Test
  void aHungQueryOfSeveralDevicesBlocksNoProbe() throws Exception {
    List<SharedQuery> hung = List.of(new SharedQuery("hung", "cat " + fifo(), List.of(), true));

    Answers answers = survey(echo("one").sharing(hung), echo("two").sharing(hung));

    assertThat(answers.replies()).containsOnlyKeys("one", "two");
    assertThat(answers.unanswered()).isEmpty();
  }

  @Test
  void answersWhenTheWaitForTheBootHangs() throws Exception {
    boot = "cat " + fifo();

    assertThat(survey(echo("plain")).unanswered()).isEmpty();
  }

  @Test
  void scansNoDevicesWhileDrbdHasSuspendedIo() throws IOException {
    Probe scan = echo("scan").scanningDevices();
    String line =
        " 7: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C %s\n    ns:0 nr:0\n";
    Files.writeString(directory.resolve("drbd"), line.formatted("r-----"));
    assertThat(survey(scan).unanswered()).isEmpty();

    Files.writeString(directory.resolve("drbd"), line.formatted("s---d-"));
    assertThat(survey(scan, echo("other")).unanswered())
        .isEqualTo(Map.of("scan", "not run, because I/O on drbd7 is suspended"));
  }

  /** A write to a frozen file system sleeps like a read of a suspended device: SIGKILL waits. */
  @Test
  void leavesOneUnkillableProcessBehindWhichDoesNothingWhenItWakesUp() throws Exception {
    Process freezer =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "sh",
                "-ec",
                """
                PATH=$PATH:/usr/sbin:/sbin
                truncate --size 8M image; mkfs.ext4 -q image; mkdir mnt; mount -o loop image mnt
                fsfreeze --freeze mnt; echo frozen; read -r _ || :; fsfreeze --unfreeze mnt""")
            .directory(directory.toFile())
            .start();
    Path woke = directory.resolve("woke");
    Probe write =
        new Probe("write", "touch /proc/%d/cwd/mnt/file; : > %s".formatted(freezer.pid(), woke));
    Answers first;
    try {
      assumeTrue(
          "frozen".equals(freezer.inputReader(StandardCharsets.UTF_8).readLine()),
          "needs root and loop devices");
      first = survey(write, echo("after"));
      assertThat(first.replies()).containsOnlyKeys("after");
      assertThat(first.unanswered().get("write")).contains("touch", "was blocked in the kernel");
      assertThat(survey(write).unanswered().get("write"))
          .isEqualTo("touch (process %d) is still blocked in the kernel", pid(first, "write"));
    } finally {
      freezer.getOutputStream().close();
      freezer.waitFor();
    }
    awaitEnd(first, "write");
    assertThat(woke).doesNotExist();
    assertThat(survey(write).unanswered()).isEmpty();
  }

  private static long pid(Answers answers, String probe) {
    return Long.parseLong(
        answers.unanswered().getOrDefault(probe, "").replaceAll(".*process (\\d+).*", "$1"));
  }

  // a zombie has ended too: whether it is reaped is up to this machine's init
  private static void awaitEnd(Answers answers, String probe) throws Exception {
    String ended =
        "while grep -qs '^State:.[^Z]' /proc/%d/status; do sleep 0.05; done"
            .formatted(pid(answers, probe));
    new ProcessBuilder("sh", "-c", ended).start().waitFor();
  }

  private static Probe echo(String name) {
    return new Probe(name, "echo " + name);
  }

  private Path fifo() throws Exception {
    Path fifo = directory.resolve("fifo");
    assertThat(new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor()).isZero();
    return fifo;
  }

  private Path ticks() {
    return directory.resolve("ticks");
  }

  private Probe file(String name, String text) throws IOException {
    return Probe.file(Files.writeString(directory.resolve(name), text).toString());
  }

  private Map<String, Reply> ask(Probe... probes) throws IOException {
    return survey(probes).replies();
  }

  /** Like sshd, cat(1) ends only when no process has kept the output or descriptor 3. */
  private Answers survey(Probe... probes) throws IOException {
    SurveyScript script =
        new SurveyScript(
            List.of(probes), deadlines, directory.resolve("drbd"), directory.resolve("blocked"));
    Files.writeString(ticks(), "");
    Path file =
        Files.writeString(
            directory.resolve("script"),
            "progress() { echo >> %s; }\n%s\n%s"
                .formatted(ticks(), prelude, script.textWithPreviews(boot)));
    Process shell = new ProcessBuilder("sh", "-c", "sh \"$0\" 3>&1 | cat", file.toString()).start();
    String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.getErrorStream()).hasContent("");
    return script.read(new Reply(0, said, ""));
  }
}
