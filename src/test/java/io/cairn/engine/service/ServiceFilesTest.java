package io.cairn.engine.service;

import static io.cairn.engine.service.FilesNode.SECRET;
import static io.cairn.engine.service.FilesNode.plan;
import static io.cairn.engine.service.FilesNode.script;
import static io.cairn.engine.service.FilesNode.steps;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Stack;
import io.cairn.contract.files.SecretRecord;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.address.AddressEngine;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.pacemaker.MaintenanceMode;
import io.cairn.graph.Cluster;
import io.cairn.graph.Sha256;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.view.plan.PlanJson;
import io.cairn.view.plan.PlanText;
import io.cairn.view.terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service's files: the real probe and scripts in a scratch system, with an imitated systemd. */
@Tag("slow")
final class ServiceFilesTest {
  private static final String KEY = "/etc/app/key: { from: key, secret: true }";
  private static final String WITHHELD =
      " the previous text is not shown, because it may contain a secret";

  /** Kills the script at its next reload or restart. */
  private static final String INTERRUPT = ": > /run/units/interrupt";

  /** Lists the units that do not run. */
  private static final String DOWN = "ls /run/units | grep down || true\n";

  private final FilesNode node;

  ServiceFilesTest(@TempDir Path directory) {
    node = new FilesNode(directory);
  }

  @Test
  void writesAnyTextUnchangedAndThenHasNothingToDo() {
    String text = "Cé $(id) `id` 'a' \\n %s @unit@\nCAIRN_END\n@CAIRN_SECRET:/etc/passwd@\n\n";
    String files =
        "/etc/app/1*/conf.d/a.conf:\n  owner: app\n  mode: 640\n  content: |+\n"
            + text.indent(4)
            + "/etc/app/new/key: { from: key, secret: true }\n/etc/app/empty: { content: '' }";
    Stack stack = node.stack(files, "active");
    assertThat(
            node.apply(
                stack,
                "n1",
                "cd /etc/app; cat 15/conf.d/a.conf new/key /var/log/calls; stat -c '%U %a' 15/conf.d/a.conf new/key new; ls /run/cairn/files"))
        .isEqualTo(text + SECRET + "reload\napp 640\nroot 600\nroot 755\n");
    node.after(script(steps(stack, "n1")));
    assertThat(steps(node.stack(files, "active"), "n1")).isEmpty();
  }

  @Test
  void planShowsADiffAndTheStandbyComesLast() {
    Stack stack =
        node.stack(
            "/etc/app/app.conf: { content: \"a\\nB\\nc\", mode: 600, restart: true }", "active");
    Step active = steps(stack, "n1").getFirst();
    assertThat(active.diff())
        .containsExactly(
            "/etc/app/app.conf (root:root 0644 -> root:root 0600)", " a", "-b", "+B", " c");
    assertThat(active.effect()).isEqualTo(Effect.DISRUPTIVE);
    assertThat(PlanText.of(plan(stack), stack.context().cluster(), Screen.plain(120)))
        .containsOnlyOnce("+B");
    assertThat(plan(stack).after("app/files@n2")).contains("app/files@n1");
    assertThat(node.apply(stack, "n1", "cat /var/log/calls")).isEqualTo("restart\n");
    assertThat(node.apply(stack, "n2", "cat /var/log/calls /etc/app/app.conf"))
        .isEqualTo("a\nB\nc\n");
  }

  @Test
  void onChangeRunsOnEachNodeBeforeTheReloadAndOnlyOnce() {
    String files =
        "/etc/app/app.conf: { content: new, on-change: cat /etc/app/app.conf >> /var/log/calls }";
    Stack stack = node.stack(files, "active");
    assertThat(node.apply(stack, "n1", "cat /var/log/calls")).isEqualTo("new\nreload\n");
    assertThat(node.apply(stack, "n2", "cat /var/log/calls")).isEqualTo("new\n");
    node.afterApplying(files);
    assertThat(steps(node.stack(files, "active"), "n1")).isEmpty();
  }

  @Test
  void aFailedOnChangeIsRepeatedWithThePreviousFiles() {
    Stack stack =
        node.stack(
            "/etc/app/app.conf: { content: new, on-change: grep b /etc/app/app.conf > /etc/map }",
            "active");
    assertThat(node.apply(stack, "n1", "cat /var/log/calls /etc/map"))
        .endsWith("the previous files are back in place\nfailed\nb\n");
  }

  @Test
  void anInterruptedOnChangeIsOwedAfterAReboot() {
    String files = "/etc/app/app.conf: { content: new, on-change: echo ran >> /var/log/calls }";
    node.after(INTERRUPT);
    node.afterApplying(files);
    node.after("rm -r /run/cairn; : > /var/log/calls");
    assertThat(node.apply(node.stack(files, "active"), "n2", "cat /var/log/calls"))
        .isEqualTo("ran\n");
  }

  @Test
  void aChangedQuadletFileIsAUnitFile() {
    Stack stack = node.stack("/etc/containers/systemd/app.container: { content: new }", "active");
    assertThat(node.apply(stack, "n1", "cat /var/log/reloads /var/log/calls"))
        .isEqualTo("daemon-reload\nrestart\n");
    assertThat(node.apply(stack, "n2", "cat /var/log/reloads /var/log/calls"))
        .isEqualTo("daemon-reload\n");
  }

  @Test
  void filesAreInPlaceBeforeTheFirstStart() {
    Stack stack = node.stack("/etc/app/app.conf: { content: new }", "inactive");
    assertThat(plan(stack).after("app/start@n1")).contains("app/files@n1");
    assertThat(node.apply(stack, "n1", "cat /var/log/calls /etc/app/app.conf")).isEqualTo("new\n");
  }

  @Test
  void validationSeesAllNewFilesAndItsFailureChangesNone() {
    Stack stack =
        node.stack(
            """
            /etc/app/app.conf: { content: one, validate: "cat /etc/app/app.conf /etc/app/15/conf.d/*; false" }
            /etc/app/15/conf.d/b.conf: { content: two }
            """,
            "active");
    assertThat(
            node.apply(
                stack, "n1", "cat /var/log/calls /etc/app/app.conf; ls -A /etc/app/15/conf.d"))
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
    node.after("ln -s app.conf /etc/app/link\n");
    Stack stack =
        node.stack(
            "/etc/app/app.conf: { content: fatal }\n/etc/app/new: { content: x }\n/etc/app/link: { content: y }",
            "active");
    assertThat(
            node.apply(
                stack,
                "n1",
                "cat /var/log/calls /etc/app/app.conf; ls -A -F /etc/app /run/cairn/files"))
        .contains("journal: fatal")
        .endsWith(
            """
            the reload of app.service failed with the new files; the previous files are back in place, and it works again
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
    node.after(INTERRUPT);
    node.afterApplying(files);
    assertThat(steps(node.stack(files, "active"), "n1"))
        .extracting(Step::intent)
        .containsExactly("Finish the change of the files, and restart app.service");
  }

  @Test
  void secretIsInNoViewOfThePlanNorInTheOutputOfItsValidation() {
    node.after("echo former-secret > /etc/app/key\n");
    Stack stack =
        node.stack(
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
                node.apply(stack, "n1", "")))
        .allSatisfy(
            view ->
                assertThat(view)
                    .contains("/etc/app/key")
                    .doesNotContain(SECRET, "aHVudGVyMg", Sha256.hex(SECRET), "former-secret"));
  }

  @Test
  void unreadableFromLeavesAnExistingFileAloneAndRefusesAMissingOne() {
    Stack stack =
        node.stack(
            "/etc/app/app.conf: { from: lost }\n/etc/app/other.conf: { from: lost }", "active");
    assertThat(steps(stack, "n1")).isEmpty();
    assertThat(new ServiceEngine().check(stack.context()))
        .extracting(Finding::seen)
        .containsOnly("no /etc/app/other.conf, and lost cannot be read");
  }

  @Test
  void patternMustMatchOneDirectory() {
    node.after("mkdir /etc/app/17\n");
    assertThat(
            new ServiceEngine()
                .check(node.stack("/etc/app/*/a.conf: { content: a }", "active").context()))
        .extracting(Finding::seen)
        .containsOnly("several directories match /etc/app/*/: /etc/app/15/ /etc/app/17/");
  }

  @Test
  void failedStartShowsTheJournalOnlyOnANodeWithoutSecrets() {
    node.after(
        "echo fatal > /etc/app/app.conf; sed -i 's/start[*]) /&exit 1; /' /usr/local/bin/systemctl");
    String start =
        script(step(node.stack("/etc/app/a: { content: a }", "inactive"), "app/start@n1"));
    assertThat(node.run(start)).contains("journal: fatal");

    node.after(script(steps(node.stack(KEY, "inactive"), "n1")));
    assertThat(node.run(start))
        .isEqualTo(
            "The journal may quote a secret file. Read it on the node: journalctl --unit=app.service\nfailed\n");
  }

  @Test
  void failedRestoreTestShowsTheJournalOnlyOnANodeWithoutSecrets() {
    String wait = ServiceRestoreCheck.file().text().split("cairn-trial <<'END'\n|\nEND\n", -1)[1];
    String trial = "set -- app.service 0 150\n" + wait.replace("/cairn-members", "/dev/null");
    assertThat(node.run(trial)).startsWith("journal: ").endsWith("exit 1");
    node.afterApplying(KEY);
    assertThat(node.run(trial))
        .isEqualTo("the log is not shown, because a service has secret files\nexit 1");
  }

  @Test
  void failedReloadShowsNoJournalOnceASecretHasLeftTheClusterFile() {
    node.afterApplying(KEY);
    assertThat(node.apply(node.stack("/etc/app/app.conf: { content: fatal }", "active"), "n1", ""))
        .contains("works again")
        .doesNotContain(SECRET);
  }

  @Test
  void secretThatIsInPlaceAlreadyIsRecordedByItsRealPathWithoutAReload() {
    node.after(
        "ln -s app /etc/link; umask 077; printf %s > /etc/app/15/key; umask 022".formatted(SECRET));
    String files = "/etc/link/*/key: { from: key, secret: true }";
    assertThat(
            node.apply(
                node.stack(files, "active"), "n1", "cat /var/log/calls " + SecretRecord.PATH))
        .isEqualTo("secret /etc/app/15/key\n");
    node.afterApplying(files);
    assertThat(plan(node.stack(files, "active")).steps())
        .extracting(Step::id)
        .noneMatch(id -> id.matches(".*(secret|files|prove).*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"chmod 640 /etc/app/app.conf", "chmod 750 /etc/app"})
  void diffOmitsATextThatNotEveryUserOfTheNodeCanRead(String closing) {
    node.after(closing);
    assertThat(diff("/etc/app/app.conf: { content: new }")).containsExactly(WITHHELD, "+new");
  }

  @Test
  void diffOmitsAPreviousSecretAlsoAfterAFailedChange() {
    node.afterApplying("/etc/app/key: { from: key, secret: true, mode: 644 }");
    node.afterApplying("/etc/app/key: { content: fatal }");
    assertThat(diff("/etc/app/key: { content: new }")).containsExactly(WITHHELD, "+new");
  }

  @Test
  void diffShowsADeclaredTextUntilItIsChangedByHand() {
    node.afterApplying("/etc/app/app.conf: { content: one, mode: 600 }");
    node.afterApplying("/etc/app/app.conf: { content: fatal, mode: 600 }");
    String files = "/etc/app/app.conf: { content: two, mode: 600 }";
    assertThat(diff(files)).containsExactly("-one", "+two");
    node.after("echo password >> /etc/app/app.conf");
    assertThat(diff(files)).containsExactly(WITHHELD, "+two");
  }

  @Test
  void rollbackStartsTheUnitsThatStoppedWithTheService() {
    Stack stack = node.stack("/etc/app/app.conf: { content: fatal, restart: true }", "active");
    assertThat(node.apply(stack, "n1", DOWN)).endsWith("it works again\nfailed\n");
  }

  @Test
  void rollbackLeavesAUnitStoppedThatDidNotRun() {
    node.after(": > /run/units/edge.service.down");
    Stack stack = node.stack("/etc/app/app.conf: { content: fatal, restart: true }", "active");
    assertThat(node.apply(stack, "n1", DOWN))
        .endsWith("it works again\nfailed\nedge.service.down\n");
  }

  @Test
  void standbyWaitsForTheFirstStartAndItsCheck() {
    Stack stack = node.stack("/etc/app/app.conf: { content: crash }", "inactive");
    assertThat(plan(stack).after("app/files@n2")).contains("app/prove@n1");
    assertThat(plan(stack).after("app/prove@n1")).contains("app/start@n1");
    assertThat(plan(stack).after("app/register@n2")).doesNotContain("app/files@n2");
    String prove = script(step(stack, "app/prove@n1"));
    assertThat(node.run(prove)).isEmpty();
    assertThat(node.apply(stack, "n1", prove))
        .contains("app.service did not keep running")
        .endsWith("failed\n");
  }

  @Test
  void standbyWaitsForTheCheckAlsoIfTheActiveNodeHasTheFilesAlready() {
    String files = "/etc/app/app.conf: { content: new }";
    node.afterApplying(files);
    Stack stack = node.stack(files, "active");
    stack.node("n2").reply("service-files:app", "");
    assertThat(steps(stack, "n1")).isEmpty();
    assertThat(plan(stack).after("app/files@n2")).contains("app/prove@n1");
  }

  @ParameterizedTest
  @CsvSource({
    "crash,true,false",
    "crash,false,false",
    "loop,true,false",
    "crash,false,true",
    "loop,false,true"
  })
  void daemonThatExitsAfterItsJobHasSucceededIsRolledBackAtOnce(
      String text, boolean restart, boolean hasReady) {
    if (hasReady) {
      node.declareReady();
    }
    Stack stack =
        node.stack(
            "/etc/app/app.conf: { content: %s, restart: %s }".formatted(text, restart), "active");
    assertThat(node.apply(stack, "n1", DOWN + "cat /etc/app/app.conf /proc/uptime"))
        .contains("app.service did not keep running")
        .endsWith("it works again\nfailed\na\nb\nc\n7.0 0\n");
  }

  @Test
  void rollbackAfterAnInterruptedApplyRestoresTheProvenFiles() {
    String files =
        "/etc/app/app.conf: { content: fatal, restart: true }\n/etc/app/new: { content: x }";
    node.after(INTERRUPT);
    node.afterApplying(files);
    assertThat(
            node.apply(
                node.stack(files, "failed"), "n1", DOWN + "cat /etc/app/app.conf; ls /etc/app"))
        .endsWith("it works again\nfailed\na\nb\nc\n15\napp.conf\n");
  }

  @Test
  void claimsNoRollbackWithoutAVersionThatWorked() {
    String files = "/etc/app/app.conf: { content: fatal }";
    node.after(script(steps(node.stack(files, "active\nsilent yes"), "n1")));
    assertThat(node.apply(node.stack(files, "active"), "n1", "cat /etc/app/app.conf"))
        .endsWith(
            "the declared files stay in place, because no earlier version is known to work\nfailed\nfatal\n");
  }

  @Test
  void reportsAFileThatItCannotRestore() {
    node.after(
        "sed -i 's|^    exit 1 ;;|mount --bind -o ro /etc/app /etc/app; &|' /usr/local/bin/systemctl");
    assertThat(
            node.apply(
                node.stack("/etc/app/app.conf: { content: fatal }", "active"),
                "n1",
                "cat /run/cairn/files/*.previous/files/etc/app/app.conf"))
        .contains("could not restore /etc/app/app.conf")
        .doesNotContain("back in place")
        .endsWith("failed\na\nb\nc\n");
  }

  @Test
  void restartWaitsAsLongAsAStartAndAReloadOnlyForReadyTimeout() {
    node.declareReady();
    String files = "/etc/app/app.conf: { content: slow, restart: %s }";
    assertThat(node.apply(node.stack(files.formatted(true), "active"), "n1", "cat /proc/uptime"))
        .isEqualTo("100.0 0\n");
    assertThat(node.apply(node.stack(files.formatted(false), "active"), "n1", ""))
        .contains("app runs and does not answer", "works again");
  }

  @Test
  void reloadPutsTheResourceIntoMaintenanceMode() throws IOException {
    Stack stack =
        Stack.file(
                Files.readString(Path.of("examples/ha.yaml"))
                    .replace("restart: true", "restart: false"))
            .withDrbd(Map.of("r0", "db1"))
            .with(new FileSystemEngine())
            .with(new AddressEngine())
            .with(new ServiceEngine());
    stack
        .node("db1")
        .reply("service:db", "unit active\n")
        .reply("service-files:db", "CanReload=yes\n");
    stack.node("db2");
    List<Step> reload = step(stack, "db/files@db1");
    assertThat(reload).extracting(Step::effect).containsExactly(Effect.SAFE);
    assertThat(MaintenanceMode.touchedBy(reload, stack.context()))
        .extracting(each -> each.name().text())
        .containsExactly("r0");
    assertThat(MaintenanceMode.touchedBy(step(stack, "db/files@db2"), stack.context())).isEmpty();
  }

  /** Without the heading. */
  private List<String> diff(String files) {
    return step(node.stack(files, "active"), "app/files@n1").getFirst().diff().stream()
        .skip(1)
        .toList();
  }

  private static List<Step> step(Stack stack, String id) {
    return plan(stack).steps().stream().filter(step -> step.id().equals(id)).toList();
  }
}
