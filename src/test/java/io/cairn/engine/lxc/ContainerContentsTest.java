package io.cairn.engine.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Action;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Lxc;
import io.cairn.graph.Sha256;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.shell.Shell;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A container's packages and files: the real probe and scripts, see contents-node.sh. */
final class ContainerContentsTest {
  private static final String SECRET = "fatal-hunter2";
  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA anna";
  private static final String RELOADED =
      "files: { /etc/app/app.conf: { content: %s, on-change: reload } }";
  private static final String CALLS = "cat /var/log/calls /etc/app/app.conf";

  private final Path directory;
  private String history = Shell.resource(ContainerContentsTest.class, "contents-node.sh");

  ContainerContentsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void installsAndWritesEverythingAndThenHasNothingToDo() {
    String text = "Cé $(id) `id` 'a' \\n %s @calls@\nCAIRN_INSIDE\nexit 0\n";
    String keys =
        """
        packages: [app]
        ssh-keys: [%s]
        files:
          /etc/app/key: { from: key, secret: true }
          /etc/apt/apt.conf.d/proxy: { content: x, on-change: echo proxy >> /var/log/calls }
          /etc/app/new/a.conf:
            owner: app
            content: |
        """
                .formatted(KEY)
            + text.indent(6);
    assertThat(
            apply(
                keys,
                "cd /etc/app; stat -c '%U %a' key new/a.conf /root/.ssh/*; cat /var/log/calls new/a.conf /root/.ssh/* key"))
        .isEqualTo(
            "root 600\napp 644\nroot 600\nproxy\ninstall app openssh-server\n"
                + text
                + KEY
                + "\n"
                + SECRET);
    after(script(steps(stack(keys))));
    assertThat(steps(stack(keys))).isEmpty();
  }

  @Test
  void aChangeIsShownAsADiffAndRunsOnlyItsOwnCommandOnce() {
    String keys =
        """
        files:
          /etc/app/app.conf: { content: "a\\nB", on-change: reload }
          /etc/app/more.conf: { content: c, on-change: reload }
          /etc/app/same.conf: { content: d, on-change: 'false' }
        """;
    after("echo d > /etc/app/same.conf");
    Step step = steps(stack(keys)).getFirst();
    assertThat(step.diff())
        .containsExactly(
            "/etc/app/app.conf (root:root 0644)",
            " a",
            "-b",
            "+B",
            "/etc/app/more.conf (root:root 0644)",
            "+c");
    assertThat(step.effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(step.needs()).contains(Condition.unmonitored(new LayerName("box")));
    assertThat(apply(keys, CALLS)).isEqualTo("reload\na\nB\n");
  }

  @Test
  void aFailedCommandBringsThePreviousFilesBack() {
    assertThat(apply(RELOADED.formatted("fatal"), CALLS))
        .isEqualTo(
            """
            fatal
            on-change failed: reload
            the previous files are back in place, and work again
            failed
            reload
            reload
            a
            b
            """);
  }

  @Test
  void aFailedValidationChangesNothing() {
    assertThat(
            apply(
                "files: { /etc/app/app.conf: { content: new, validate: cat /etc/app/app.conf; false, on-change: reload } }",
                CALLS))
        .isEqualTo(
            "new\nvalidation failed, and no file was changed: cat /etc/app/app.conf; false\nfailed\na\nb\n");
  }

  @Test
  void theCommandOfAnInterruptedApplyIsRunByTheNext() {
    String keys = RELOADED.formatted("new");
    after(": > /var/lib/interrupt\n" + script(steps(stack(keys))));
    assertThat(steps(stack(keys)))
        .extracting(Step::intent)
        .containsExactly("Finish the change of the container's files, and run: reload");
    assertThat(apply(keys, CALLS)).isEqualTo("reload\nnew\n");
    after(script(steps(stack(keys))));
    assertThat(steps(stack(keys))).isEmpty();
  }

  @Test
  void aSecretIsInNoStepAndNoError() {
    String keys = "files: { /etc/app/key: { from: key, secret: true, on-change: reload } }";
    List<Step> steps = steps(stack(keys));
    assertThat(Stack.text(steps) + steps).doesNotContain(SECRET, Sha256.hex(SECRET));
    assertThat(apply(keys, ""))
        .contains("it stays in the container: /run/cairn/files/files.log")
        .doesNotContain(SECRET);
  }

  @Test
  void aStoppedContainerIsAskedOnlyAfterItsContentsAndUnchangedOnesAreSkipped() {
    String keys = "ready: 3306\npackages: [app]\n" + RELOADED.formatted("\"a\\nb\"");
    Stack stack = stack(keys, ContentFacts.NOT_RUNNING + "\n", "");
    Plan plan = Plan.of(new LxcEngine().plan(stack.context()));
    Condition active = Condition.active(new LayerName("box"), new NodeName("n1"));
    assertThat(plan.after("box/packages@n1")).contains("box/start@n1");
    assertThat(plan.after("box/await@n1")).contains("box/files@n1");
    assertThat(
            Stack.ids(
                plan.steps().stream().filter(step -> step.provides().contains(active)).toList()))
        .containsExactly("box/packages@n1", "box/files@n1", "box/await@n1");
    assertThat(
            Stack.ids(
                plan.steps().stream()
                    .filter(step -> Stack.text(List.of(step)).contains("waiting until it answers"))
                    .toList()))
        .containsExactly("box/await@n1");
    after(": > /var/lib/installed/app");
    assertThat(run(script(steps(stack)) + CALLS)).isEqualTo("a\nb\n");
  }

  @Test
  void anUnreachableArchiveIsToldFromAnUnknownPackage() {
    assertThat(apply("packages: [typo]", ""))
        .endsWith("E: Unable to locate package typo\napt could not install typo in box\nfailed\n");
    after(": > /var/lib/offline");
    assertThat(apply("packages: [app]", ""))
        .endsWith(
            "E: Failed to fetch\nbox cannot reach its package archive: it has no 'network'\nfailed\n");
  }

  @Test
  void aProbeThatFailsInTheContainerGivesAWarningAndNoSteps() {
    after("program realpath <<'END'\nexit 1\nEND");
    Stack stack = stack("packages: [app]");
    assertThat(steps(stack)).isEmpty();
    assertThat(new LxcEngine().check(stack.context()))
        .anyMatch(finding -> finding.is(Code.LXC_CONTENTS_UNREADABLE));
  }

  @Test
  void aMalformedReplyIsNotFatal() {
    Stack stack =
        stack(
            RELOADED.formatted("new"),
            "file /etc/app/app.conf \u001b[2J root 0644 x text:A=A\nexit 0\n",
            "state RUNNING\n");
    assertThat(steps(stack).getFirst().diff().getFirst())
        .isEqualTo("/etc/app/app.conf (\\x1b[2J:root 0644 -> root:root 0644)");
  }

  @Test
  void aMissingFileWhoseTextIsUnknownIsRefused() {
    assertThat(new LxcEngine().check(stack("files: { /etc/app/b.conf: { from: lost } }").context()))
        .anyMatch(finding -> finding.is(Code.LXC_FILE_UNKNOWN));
  }

  private void after(String script) {
    history += "{\n" + script + "\n} > /dev/null 2>&1\n";
  }

  private String run(String script) {
    return new ScratchRoot(directory).run(history + script);
  }

  private String apply(String keys, String then) {
    return run(script(steps(stack(keys))) + then);
  }

  private Stack stack(String keys) {
    String probe = ContentFacts.probe((Lxc) stack(keys, "", "").layer("box")).script();
    return stack(keys, run("(set +eu\n" + probe + "\n)"), "state RUNNING\nunit active\n");
  }

  private static Stack stack(String keys, String contents, String container) {
    Stack stack =
        Stack.of(
                """
                r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                data: { type: ext4, over: r0, mount: /srv/data }
                box:
                  type: lxc
                  over: data
                  image: debian/13
                """
                    + keys.indent(2),
                name ->
                    name.equals("key")
                        ? new LocalFiles.Bytes(
                            ByteBuffer.wrap(SECRET.getBytes(StandardCharsets.UTF_8)))
                        : LocalFiles.NONE.read(name))
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(new LxcEngine());
    stack.node("n1").reply("lxc:contents:box", contents).reply("lxc:container:box", container);
    return stack;
  }

  private static List<Step> steps(Stack stack) {
    return Plan.of(new LxcEngine().plan(stack.context())).steps().stream()
        .filter(step -> step.id().matches(".*(files|secret|packages).*"))
        .toList();
  }

  private static String script(List<Step> steps) {
    StringBuilder script = new StringBuilder();
    for (Step step : steps) {
      String commands =
          step.commands().stream().map(Command::toShell).collect(Collectors.joining("\n"));
      String input = step.action() instanceof Action.Upload upload ? upload.secret().input() : "";
      script.append(
          "echo %s | sh -eu -c %s || echo failed\n"
              .formatted(Shell.quote(input), Shell.quote(commands)));
    }
    return script.toString();
  }
}
