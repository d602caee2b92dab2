package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.node.NodeEngine;
import io.cairn.graph.Service;
import io.cairn.plan.Plan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The probe, the steps and the advice, run with the real useradd, usermod and find. */
final class AccountsTest {
  private static final String DATA = "/var/lib/postgresql";
  private static final String MOUNT = "mkdir %1$s; mount -t tmpfs data %1$s".formatted(DATA);

  private final ScratchRoot root;

  /** Everything that has been run on each node. n1 is the active one. */
  private final Map<String, String> history =
      new TreeMap<>(Map.of("n1", account("daemon", 1, 1), "n2", account("daemon", 1, 1)));

  AccountsTest(@TempDir Path directory) {
    root = new ScratchRoot(directory);
  }

  @Test
  void newAccountGetsAnIdThatIsFreeOnAllNodes() {
    on("n1", account("other", 500, 100));
    on("n2", account("other", 100, 520));
    createAccounts();
    assertThat(onBoth("getent passwd postgres; getent group postgres"))
        .containsOnly("postgres:x:540:540::/var/lib/postgresql:/bin/bash\npostgres:x:540:\n");
    assertThat(accountSteps()).isEmpty();
  }

  @Test
  void accountComesBeforeAnyPackageCanTakeItsId() {
    Context context = context();
    List<Step> steps = new ArrayList<>(new ServiceEngine().plan(context));
    steps.addAll(NodeEngine.before(List.of()).getFirst().plan(context));
    Plan plan = Plan.of(steps);
    assertThat(plan.after("packages/install@n2")).contains("accounts/postgres@n2");
    assertThat(plan.after("db/install@n2")).contains("accounts/postgres@n2");
  }

  @Test
  void replacedNodeGetsTheIdsOfTheOther() {
    on("n1", account("postgres", 102, 105));
    createAccounts();
    assertThat(ids("postgres")).containsOnly("102:105\n");
  }

  @Test
  void dataThatIsThereAlreadyDecidesTheIds() {
    on("n1", MOUNT, "chown 102:105 " + DATA);
    createAccounts();
    assertThat(ids("postgres")).containsOnly("102:105\n");
  }

  @Test
  void interruptedCreationIsCompleted() {
    on("n1", "groupadd --system --gid 500 postgres");
    createAccounts();
    assertThat(ids("postgres")).containsOnly("500:500\n");
  }

  @Test
  void idThatWasTakenSinceTheSurveyIsRefused() {
    Step step = accountSteps().getFirst();
    on("n1", account("other", 500, 100));
    assertThat(root.run(history.get("n1") + shell(step))).endsWith("UID 500 is not unique\nexit 4");
  }

  @Test
  void otherGroupIdIsCorrectedOnTheStandbyAlone() {
    on("n1", account("postgres", 102, 105), MOUNT, "chown 102:105 " + DATA);
    on("n2", account("postgres", 102, 104), "install -d -o 102 -g 104 /run/postgresql");
    assertThat(findings()).extracting(Finding::place).containsExactly("n2: group postgres");
    assertThat(findings().getFirst().correction()).doesNotContain("n1");
    followAdvice();
    assertThat(ask("n2", "stat -c %U:%G /run/postgresql")).isEqualTo("postgres:postgres\n");
    assertThat(findings()).isEmpty();
  }

  @Test
  void adviceWorksWhereAnotherPackageHasTheId() {
    String container = "/var/lib/lxc/web/rootfs/home";
    on("n1", account("postgres", 102, 102), MOUNT, "install -d -o 102 -g 102 " + DATA + "/a/b/c");
    on("n1", "chown -R 102:102 " + DATA);
    on("n2", account("chrony", 102, 101), account("postgres", 103, 102));
    on("n2", "install -d -o 102 /var/lib/chrony", "install -d -o 103 /etc/postgresql " + container);
    assertThat(findings()).extracting(Finding::place).containsExactly("n2: postgres");
    followAdvice();
    assertThat(ids("postgres")).containsOnly("500:102\n");
    assertThat(ask("n1", "stat -c %u " + DATA + "/a/b/c")).isEqualTo("500\n");
    assertThat(ask("n2", "stat -c %u /etc/postgresql /var/lib/chrony " + container))
        .isEqualTo("500\n102\n103\n");
    assertThat(findings()).isEmpty();
  }

  @Test
  void restoredDataIsNotTakenForThatOfTheAccountWithItsId() {
    on("n1", account("postgres", 500, 500), account("chrony", 102, 102), MOUNT);
    on("n1", "chown 102:500 " + DATA);
    on("n2", account("postgres", 500, 500), account("chrony", 101, 101));
    assertThat(findings())
        .extracting(Finding::place)
        .containsExactly("n1: postgres", "n2: postgres");
    followAdvice();
    assertThat(ask("n1", "stat -c %U " + DATA)).isEqualTo("postgres\n");
    assertThat(ids("chrony")).containsExactly("102:102\n", "101:101\n");
    assertThat(findings()).isEmpty();
  }

  @Test
  void idsFromOneThousandAreCompared() {
    on("n1", account("ann", 1000, 100), MOUNT, "install -d -o 1000 " + DATA + "/ann");
    on("n2", account("bob", 1000, 101), account("ann", 1001, 100));
    assertThat(findings()).extracting(Finding::place).containsExactly("n2: ann");
    followAdvice();
    assertThat(ids("ann")).containsOnly("2000:100\n");
    assertThat(findings()).isEmpty();
  }

  private static String account(String name, int uid, int gid) {
    return "echo %1$s:x:%2$d:%3$d::/nonexistent:/bin/false >> /etc/passwd; echo %1$s:x:%3$d: >> /etc/group\n"
        .formatted(name, uid, gid);
  }

  private void on(String node, String... commands) {
    history.merge(node, String.join("\n", commands) + "\n", String::concat);
  }

  private String ask(String node, String script) {
    return root.run(history.get(node) + script);
  }

  private List<String> onBoth(String script) {
    return history.keySet().stream().map(node -> ask(node, script)).toList();
  }

  private List<String> ids(String user) {
    return onBoth("echo $(id -u %1$s):$(id -g %1$s)".formatted(user));
  }

  private Context context() {
    Stack stack =
        Stack.of(
                """
                r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
                data: { type: ext4, over: r0, mount: /var/lib/postgresql }
                db:   { type: service, over: data, unit: postgresql.service, packages: [postgresql] }
                """)
            .withDrbd(Map.of("r0", "n1"))
            .with(new FileSystemEngine())
            .with(new ServiceEngine());
    Service layer = (Service) stack.layer("db");
    String probe = Ids.probe(layer, ServiceUnit.mounts(layer, stack.context().cluster()));
    history.keySet().forEach(node -> stack.node(node).reply("service:db", ask(node, probe)));
    return stack.context();
  }

  private List<Step> accountSteps() {
    return new ServiceEngine()
        .plan(context()).stream().filter(step -> step.id().startsWith("accounts/")).toList();
  }

  private void createAccounts() {
    accountSteps().forEach(step -> on(step.node().text(), shell(step)));
  }

  private static String shell(Step step) {
    return String.join(
        "\n",
        Stream.concat(step.commands().stream(), step.checks().stream().map(check -> check.test()))
            .map(command -> command.toShell())
            .toList());
  }

  private List<Finding> findings() {
    return new ServiceEngine().check(context());
  }

  /** Types each command on the node that the line above it names. */
  private void followAdvice() {
    String node = "";
    for (String line : findings().getFirst().correction().lines().toList()) {
      if (line.endsWith(":")) {
        node = line.substring(line.length() - 3, line.length() - 1);
      } else if (line.startsWith("  ") && !line.contains("systemctl")) {
        on(node, line);
      }
    }
  }
}
