package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.ScratchRoot;
import io.cairn.engine.Stack;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.step.Action;
import io.cairn.engine.step.Command;
import io.cairn.engine.step.Effect;
import io.cairn.engine.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Sha256;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.shell.Shell;
import io.cairn.view.plan.PlanJson;
import io.cairn.view.plan.PlanText;
import io.cairn.view.terminal.Screen;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A service's files: the real probe and scripts in a scratch system, with a systemctl that logs.
 */
final class ServiceFilesTest {
  private static final String SECRET = "hunter2";

  /** The service fails with a file that contains "fatal". */
  private static final String NODE =
      """
      mkdir -p /usr/local/bin /etc/app/15/conf.d
      PATH=/usr/local/bin:$PATH
      progress() { :; }
      echo app:x:500:500::/:/bin/sh >> /etc/passwd
      printf 'a\\nb\\nc\\n' > /etc/app/app.conf
      ln -s /bin/true /usr/local/bin/journalctl
      cat > /usr/local/bin/systemctl <<'END'
      #!/bin/sh
      case $* in
        *CanReload*) echo CanReload=yes ;;
        reload* | restart*) echo "$1" >> /var/log/calls; ! grep -r -q fatal /etc/app ;;
      esac
      END
      chmod +x /usr/local/bin/systemctl
      : > /var/log/calls
      """;

  private final Path directory;
  private String node = NODE;

  ServiceFilesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private Stack stack(String files, String unitState) {
    Stack stack =
        Stack.of(
                """
                r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                data: { type: ext4, over: r0, mount: /srv/cairn-test }
                app:
                  type: service
                  over: data
                  unit: app
                  files:
                """
                    + files.indent(4),
                name ->
                    name.equals("key")
                        ? new LocalFiles.Bytes(
                            ByteBuffer.wrap(SECRET.getBytes(StandardCharsets.UTF_8)))
                        : LocalFiles.NONE.read(name))
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(new ServiceEngine());
    String reply = new ScratchRoot(directory).run(node + probe(stack));
    stack
        .node("n1")
        .reply("service-files:app", reply)
        .reply("service:app", "unit " + unitState + "\n");
    stack.node("n2").reply("service-files:app", reply).reply("service:app", "unit inactive\n");
    return stack;
  }

  private static String probe(Stack stack) {
    return "(set +eu\n" + FileFacts.probe((Layer.Service) stack.layer("app")).script() + "\n)\n";
  }

  private static Plan plan(Stack stack) {
    return Plan.of(new ServiceEngine().plan(stack.context()));
  }

  private static List<Step> steps(Stack stack, String node) {
    return plan(stack).steps().stream()
        .filter(step -> step.id().matches("app/(files|secret-\\d)@" + node))
        .toList();
  }

  private static String script(List<Step> steps) {
    StringBuilder script = new StringBuilder();
    for (Step step : steps) {
      String commands =
          step.commands().stream().map(Command::toShell).collect(Collectors.joining("\n"));
      String input = step.action() instanceof Action.Upload upload ? upload.input() : "";
      script.append(
          "echo %s | sh -eu -c %s || echo failed\n"
              .formatted(Shell.quote(input), Shell.quote(commands)));
    }
    return script.toString();
  }

  private String apply(Stack stack, String on, String then) {
    return new ScratchRoot(directory).run(node + script(steps(stack, on)) + then);
  }

  @Test
  void writesAnyTextUnchangedAndThenHasNothingToDo() {
    String text = "Cé $(id) `id` 'a' \\n %s @unit@\nCAIRN_END\n@CAIRN_SECRET:/etc/passwd@\n\n";
    String files =
        "/etc/app/1*/conf.d/a.conf:\n  owner: app\n  mode: 640\n  content: |+\n"
            + text.indent(4)
            + "/etc/app/new/key: { from: key, secret: true }\n/etc/app/empty: { content: '' }";
    Stack stack = stack(files, "active");
    assertThat(
            apply(
                stack,
                "n1",
                "cd /etc/app; cat 15/conf.d/a.conf new/key /var/log/calls; stat -c '%U %a' 15/conf.d/a.conf new/key new; ls /run/cairn/files"))
        .isEqualTo(text + SECRET + "reload\napp 640\nroot 600\nroot 755\n");
    node += script(steps(stack, "n1"));
    assertThat(steps(stack(files, "active"), "n1")).isEmpty();
  }

  @Test
  void planShowsADiffAndTheStandbyComesLast() {
    Stack stack =
        stack("/etc/app/app.conf: { content: \"a\\nB\\nc\", mode: 600, restart: true }", "active");
    Step active = steps(stack, "n1").getFirst();
    assertThat(active.diff())
        .containsExactly(
            "/etc/app/app.conf (root:root 0644 -> root:root 0600)", " a", "-b", "+B", " c");
    assertThat(active.effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(PlanText.of(plan(stack), stack.context().cluster(), Screen.plain(120)))
        .containsOnlyOnce("+B");
    assertThat(plan(stack).after("app/files@n2")).contains("app/files@n1");
    assertThat(apply(stack, "n1", "cat /var/log/calls")).isEqualTo("restart\n");
    assertThat(apply(stack, "n2", "cat /var/log/calls /etc/app/app.conf")).isEqualTo("a\nB\nc\n");
  }

  @Test
  void filesAreInPlaceBeforeTheFirstStart() {
    Stack stack = stack("/etc/app/app.conf: { content: new }", "inactive");
    assertThat(plan(stack).after("app/start@n1")).contains("app/files@n1");
    assertThat(apply(stack, "n1", "cat /var/log/calls /etc/app/app.conf")).isEqualTo("new\n");
  }

  @Test
  void validationSeesAllNewFilesAndItsFailureChangesNone() {
    Stack stack =
        stack(
            """
            /etc/app/app.conf: { content: one, validate: "cat /etc/app/app.conf /etc/app/15/conf.d/*; false" }
            /etc/app/15/conf.d/b.conf: { content: two }
            """,
            "active");
    assertThat(apply(stack, "n1", "cat /var/log/calls /etc/app/app.conf; ls -A /etc/app/15/conf.d"))
        .isEqualTo(
            """
            one
            two
            validation failed, and no file was changed: cat /etc/app/app.conf /etc/app/15/conf.d/*; false
            failed
            a
            b
            c
            """);
  }

  @Test
  void failedReloadRestoresThePreviousFiles() {
    node += "ln -s app.conf /etc/app/link\n";
    Stack stack =
        stack(
            "/etc/app/app.conf: { content: fatal }\n/etc/app/new: { content: x }\n/etc/app/link: { content: y }",
            "active");
    assertThat(
            apply(
                stack,
                "n1",
                "cat /var/log/calls /etc/app/app.conf; ls -A -F /etc/app /run/cairn/files"))
        .isEqualTo(
            """
            the reload of app.service failed with the new files; the previous files are back in place, and it answers again
            failed
            reload
            reload
            a
            b
            c
            /etc/app:
            15/
            app.conf
            link@

            /run/cairn/files:
            """);
  }

  @Test
  void interruptedRestartIsMadeUpFor() {
    String files = "/etc/app/app.conf: { content: new, restart: true }";
    node += "sed -i 's/echo \"$1\" >>/kill -9 $PPID; &/' /usr/local/bin/systemctl\n";
    node += "{ " + script(steps(stack(files, "active"), "n1")) + "} > /dev/null 2>&1\n";
    assertThat(steps(stack(files, "active"), "n1"))
        .extracting(Step::intent)
        .containsExactly("Finish the change of the files, and restart app.service");
  }

  @Test
  void secretIsInNoViewOfThePlanNorInTheOutputOfItsValidation() {
    node += "echo former-secret > /etc/app/key\n";
    Stack stack =
        stack(
            "/etc/app/key: { from: key, secret: true, validate: cat /etc/app/key; false }",
            "active");
    Cluster cluster = stack.context().cluster();
    Plan plan = plan(stack);
    assertThat(
            List.of(
                PlanText.withCommands(plan, cluster, Screen.plain(120)),
                PlanJson.of(plan, cluster),
                plan.steps().toString(),
                plan.steps().stream().map(Journal::kept).collect(Collectors.joining()),
                apply(stack, "n1", "")))
        .allSatisfy(
            view ->
                assertThat(view)
                    .contains("/etc/app/key")
                    .doesNotContain(SECRET, "aHVudGVyMg", Sha256.hex(SECRET), "former-secret"));
  }

  @Test
  void unreadableFromLeavesAnExistingFileAloneAndRefusesAMissingOne() {
    Stack stack =
        stack("/etc/app/app.conf: { from: lost }\n/etc/app/other.conf: { from: lost }", "active");
    assertThat(steps(stack, "n1")).isEmpty();
    assertThat(new ServiceEngine().check(stack.context()))
        .extracting(Finding::seen)
        .containsOnly("no /etc/app/other.conf, and lost cannot be read");
  }

  @Test
  void patternMustMatchOneDirectory() {
    node += "mkdir /etc/app/17\n";
    assertThat(
            new ServiceEngine()
                .check(stack("/etc/app/*/a.conf: { content: a }", "active").context()))
        .extracting(Finding::seen)
        .containsOnly("several directories match /etc/app/*/: /etc/app/15/ /etc/app/17/");
  }
}
