package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cli.Desk.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Exit codes, errors, and the choice of a part, from the words typed to the marks on the nodes. */
@Tag("slow")
class CommandsTest {
  private final Path folder;
  private final Desk desk;

  CommandsTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.desk = new Desk(folder);
  }

  private static JsonNode json(CommandResult said) throws IOException {
    return new ObjectMapper().readTree(said.out());
  }

  @Test
  void plansAppliesAndThenHasNothingToDo() throws IOException {
    assertThat(desk.cairn("plan").exit()).isEqualTo(2);
    CommandResult applied = desk.cairn("apply", "--yes");
    assertThat(applied.exit()).as(applied.err()).isZero();
    assertThat(applied.out()).contains("Applied: 20 steps, and a new survey finds nothing left");
    assertThat(desk.marks("node1"))
        .containsExactly(
            "mysql",
            "mysql.active",
            "r0",
            "r0.active",
            "r1",
            "store1",
            "store1.active",
            "store2",
            "tools",
            "web");
    assertThat(desk.cairn("plan").exit()).isZero();
    assertThat(desk.cairn("apply").out()).isEqualTo("Nothing to do: every node is as erp says.\n");
  }

  @Test
  void doesNothingUnasked() throws IOException {
    CommandResult said = desk.cairn("apply");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains("No terminal to confirm on. Use --yes.");
    assertThat(desk.marks("node1")).isEmpty();
  }

  @Test
  void plansALayerWithWhatItNeedsAndNamesTheRest() {
    CommandResult said = desk.cairn("plan", "--target", "store1");
    assertThat(said.exit()).isEqualTo(2);
    Golden.check("cli/plan-target.txt", said.out());
  }

  @Test
  void appliesALayerAndLeavesTheRestAlone() throws IOException {
    CommandResult said = desk.cairn("apply", "--yes", "--target", "store1");
    assertThat(said.exit()).as(said.err()).isZero();
    assertThat(said.out())
        .contains(
            "a new survey finds nothing left to do in the selected part. Left out: 12 steps: ");
    assertThat(desk.marks("node1")).contains("store1.active").doesNotContain("mysql", "r1", "web");
    assertThat(desk.marks("node2")).containsExactly("r0", "store1", "tools");
    CommandResult again = desk.cairn("apply", "--yes", "--target", "store1");
    assertThat(again.exit()).isZero();
    assertThat(again.out()).startsWith("Nothing to do in the selected part. Left out: 12 steps: ");
    assertThat(desk.cairn("plan", "--target", "store1").exit()).isZero();
    assertThat(desk.cairn("plan").exit()).isEqualTo(2);
  }

  @Test
  void appliesANodeWithWhatItNeedsOnTheOther() throws IOException {
    CommandResult said = desk.cairn("apply", "--yes", "--node", "node1");
    assertThat(said.exit()).as(said.err()).isZero();
    // r0 can be used on node1 only when it is built on both; r1 is used on node2
    assertThat(desk.marks("node2")).containsExactly("mysql", "r0", "store1", "tools");
  }

  @Test
  void meansALayerOnANodeWhenBothAreNamed() throws IOException {
    CommandResult said = desk.cairn("apply", "--yes", "--node", "node2", "--target", "r0");
    assertThat(said.exit()).as(said.err()).isZero();
    assertThat(desk.marks("node1")).isEmpty();
    assertThat(desk.marks("node2")).containsExactly("r0", "tools");
  }

  @Test
  void tellsAllUnknownNamesAtOnceWithTheNearest() throws IOException {
    CommandResult said =
        desk.cairn("apply", "--yes", "--node", "nod1", "--target", "mysq", "--target", "r0");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err())
        .isEqualTo(
            """
            cairn: the cluster file has no node 'nod1'; did you mean 'node1'? It has node1, node2.
                   the cluster file has no layer 'mysq'; did you mean 'mysql'? It has r0, r1, store1, store2, mysql, web. Nothing was done.
            """);
    assertThat(desk.marks("node1")).isEmpty();
  }

  @Test
  void refusesAPartToo_whenAnErrorStandsElsewhere() throws IOException {
    Files.createFile(desk.node("node2").resolve("dead"));
    CommandResult said = desk.cairn("apply", "--yes", "--node", "node1", "--target", "r0");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains("CHALK-01: Node unreachable").contains("nothing was changed");
    assertThat(desk.marks("node1")).isEmpty();
  }

  @Test
  void savedPlanKeepsItsPart() throws IOException {
    String saved = folder.resolve("saved").toString();
    assertThat(desk.cairn("plan", "--target", "r0", "-o", saved).exit()).isEqualTo(2);
    CommandResult said = desk.cairn("apply", saved);
    assertThat(said.exit()).as(said.err()).isZero();
    assertThat(desk.marks("node1")).containsExactly("r0", "r0.active", "tools");
    assertThat(desk.cairn("apply", saved, "--target", "r1").err())
        .startsWith("cairn: a saved plan runs as it is");
  }

  @Test
  void savedPlanLeavesWhatIsSeenOnlyThen() throws IOException {
    desk.cairn("apply", "--yes");
    drawTheCurtain();
    String saved = folder.resolve("saved").toString();
    desk.cairn("plan", "-o", saved);
    CommandResult said = desk.cairn("apply", saved);
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.out()).contains("The new survey shows further steps:\nstore1  btrfs over r0\n");
    assertThat(said.err())
        .endsWith(
            "cairn: the steps above were not approved, and have not run. 'cairn apply' runs them.\n");
    assertThat(desk.marks("node1")).contains("r0.active").doesNotContain("store1.active");
  }

  @Test
  void whatIsSeenOnlyThenIsShownAndDone() throws IOException {
    desk.cairn("apply", "--yes");
    drawTheCurtain();
    CommandResult said = desk.cairn("apply", "--yes");
    assertThat(said.exit()).isZero();
    assertThat(said.out())
        .contains("The new survey shows further steps:\nmysql  lxc over store1\n")
        .contains("Applied: 3 steps");
  }

  /**
   * Nothing is in use on the node, and what lies over something else is not seen before that is.
   */
  private void drawTheCurtain() throws IOException {
    Files.createFile(desk.node("node1").resolve("curtain"));
    for (String layer : List.of("r0", "store1", "mysql")) {
      Files.delete(desk.node("node1").resolve(layer + ".active"));
    }
  }

  @Test
  void savedPlanIsRefusedWhenTheNodesChanged() throws IOException {
    String saved = folder.resolve("saved").toString();
    desk.cairn("plan", "-o", saved);
    Files.createFile(desk.node("node2").resolve("tools"));
    CommandResult said = desk.cairn("apply", saved);
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains("approved, but not needed any more: tools/write@node2");
    assertThat(desk.marks("node1")).isEmpty();
  }

  @Test
  void failureTellsTheCommandItsOutputAndWhatToDo() throws IOException {
    Files.createFile(desk.node("node1").resolve("store1.broken"));
    CommandResult said = desk.cairn("apply", "--yes");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err())
        .contains("cannot write store1: No space left on device")
        .contains("a file system of the node is full")
        .contains("run the same command again");
    Files.delete(desk.node("node1").resolve("store1.broken"));
    assertThat(desk.cairn("apply", "--yes").exit()).isZero();
  }

  @Test
  void verboseShowsCommandsAndTheirOutput() {
    CommandResult said =
        desk.cairn("apply", "--yes", "--verbose", "--node", "node2", "--target", "r0");
    assertThat(said.err())
        .contains("node2# touch " + desk.node("node2").resolve("r0"))
        .contains("node2> r0 is drawn");
  }

  @Test
  void planInJsonStandsAloneEvenWhereItIsRefused() throws IOException {
    JsonNode plan = json(desk.cairn("plan", "--json", "--target", "r0"));
    assertThat(plan.path("refused").asBoolean()).isFalse();
    assertThat(plan.path("chosen").path("layers").get(0).asString()).isEqualTo("r0");
    assertThat(plan.path("along").toString()).contains("tools/write@node1");
    assertThat(plan.path("leftOut")).hasSize(15);
    Files.createFile(desk.node("node2").resolve("dead"));
    CommandResult refused = desk.cairn("plan", "--json");
    assertThat(refused.exit()).isEqualTo(1);
    assertThat(json(refused).path("refused").asBoolean()).isTrue();
    assertThat(json(refused).path("findings").get(0).path("code").asString()).isEqualTo("CHALK-01");
  }

  @Test
  void statusShowsAPartWithWhatItLiesOver() throws IOException {
    desk.cairn("apply", "--yes");
    Golden.check(
        "cli/status-target.txt",
        desk.cairn("status", "--target", "mysql", "--node", "node1")
            .out()
            // this machine's own system
            .replaceAll("node1  \\S+ \\S+  clock .*", "node1  ..."));
    JsonNode status = json(desk.cairn("status", "--json", "--target", "store2"));
    assertThat(status.path("layers").findValuesAsString("name")).containsExactly("r1", "store2");
  }

  @Test
  void statusOfADeadNodeIsNoError() throws IOException {
    Files.createFile(desk.node("node2").resolve("dead"));
    CommandResult said = desk.cairn("status");
    assertThat(said.exit()).isZero();
    assertThat(said.out()).startsWith("erp: ").contains("node2  does not answer");
  }

  @Test
  void movesAndSaysBeforehandWhatItWouldDo() throws IOException {
    desk.cairn("apply", "--yes");
    CommandResult feasibility = desk.cairn("move", "mysql", "node2", "--dry-run", "--json");
    assertThat(feasibility.exit()).isEqualTo(2);
    assertThat(json(feasibility).path("plan").path("steps").findValuesAsString("id"))
        .containsExactly(
            "mysql/stop@node1",
            "store1/stop@node1",
            "r0/stop@node1",
            "r0/start@node2",
            "store1/start@node2",
            "mysql/start@node2");
    assertThat(desk.marks("node1")).contains("mysql.active");
    assertThat(desk.cairn("move", "mysql", "node2").out())
        .startsWith("r0 moved from node1 to node2");
    assertThat(desk.marks("node2")).contains("mysql.active", "store1.active", "r0.active");
    assertThat(desk.cairn("move", "r0", "node2", "--dry-run").exit()).isZero();
  }

  @Test
  void moveThatFailsMidwayGoesBack() throws IOException {
    desk.cairn("apply", "--yes");
    Files.createFile(desk.node("node2").resolve("store1.active.broken"));
    CommandResult said = desk.cairn("move", "mysql", "node2");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains("not moved; everything runs on node1 again");
    assertThat(desk.marks("node1")).contains("mysql.active", "store1.active", "r0.active");
  }

  @Test
  void impossibleMoveIsAnErrorAndJsonAllTheSame() throws IOException {
    CommandResult said = desk.cairn("move", "mysql", "node2", "--dry-run", "--json");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(json(said).path("possible").asBoolean()).isFalse();
    assertThat(said.err()).contains("r0 is not primary on any node.");
    assertThat(desk.cairn("move", "mysql", "node2", "--json").err()).contains("add --dry-run");
  }

  @Test
  void checkTellsAllErrorsInWordsAndInJson() throws IOException {
    assertThat(desk.run("check", desk.file().toString()).exit()).isZero();
    CommandResult clean = desk.cairn("check", "--json");
    assertThat(clean.exit()).isZero();
    assertThat(json(clean).path("findings").findValuesAsString("code")).containsExactly("FILE-90");
    String text =
        Files.readString(desk.file()).replace("over: r0", "ovre: r0").replace("node1,", "nodeX,");
    Files.writeString(desk.file(), text);
    CommandResult said = desk.cairn("check", "--json");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(json(said).path("findings").findValuesAsString("severity")).contains("error");
    assertThat(said.err()).contains("Did you mean 'over'?").contains("nothing was done.");
  }

  @Test
  void anEnginesNoteLeavesTheExitCodeOfCheck() throws IOException {
    String oneLink =
        Files.readString(Path.of("examples/ha.yaml")).replace("root@10.1.0.5", "root@db1");
    CommandResult said = desk.run("check", Files.writeString(desk.file(), oneLink).toString());
    assertThat(said.out()).contains("HA-15");
    assertThat(said.exit()).isZero();
  }

  @Test
  void endlessFileIsRefusedWithoutReadingItAll() {
    CommandResult said = desk.run("check", "-f", "/dev/zero");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err())
        .contains("/dev/zero is larger than a cluster file can be")
        .contains("4 MiB");
  }

  @Test
  void missingFileIsToldWithWhatToDo() {
    CommandResult said = desk.run("status", "-f", folder.resolve("none.yaml").toString());
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err())
        .contains("there is no file")
        .contains("cairn init root@HOST")
        .contains("cairn lab up");
  }

  @Test
  void mistypedCommandIsAnsweredWithTheNearest() {
    CommandResult said = desk.run("stauts");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains("Did you mean: cairn status").contains("See 'cairn --help'.");
    assertThat(desk.run("plan", "--tagret", "r0").err()).contains("See 'cairn plan --help'.");
  }

  @Test
  void runbookAndDiagramOfAPartLeaveTheRestOut() {
    assertThat(desk.cairn("runbook", "--target", "r1").out())
        .contains("Selected: r1.", "Left out: 15 steps:")
        .doesNotContain("store2.active");
    assertThat(desk.cairn("diagram", "--target", "mysql").out())
        .contains("mysql", "store1")
        .doesNotContain("store2");
    assertThat(desk.cairn("diagram", "--node", "node2").out()).doesNotContain("node1\n");
  }

  @Test
  void pauseOfAWatchIsAtLeastASecond() {
    CommandResult said = desk.cairn("status", "--watch", "--interval", "0");
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains("the pause is at least 1 second");
  }

  @Test
  void helpOfEveryCommandEndsWell() {
    for (String command : List.of("plan", "snapshot", "lab", "completion")) {
      CommandResult said = desk.run("help", command);
      assertThat(said.exit()).isZero();
      assertThat(said.out()).contains("Examples:");
    }
  }

  @Test
  void advisesNoCloneWhereThereCanBeNone() throws IOException {
    String text = Files.readString(desk.file());
    Files.writeString(desk.file(), text.replace("type: btrfs", "type: ext4"));
    assertThat(desk.cairn("rename", "mysql", "shop").err())
        .contains("By hand: declare shop as well, 'cairn apply', copy the data of mysql into it,")
        .doesNotContain("clone");
  }

  @Test
  void renamesVolumesOnlyAndSaysWhatElseCanBeDone() {
    assertThat(desk.cairn("rename", "mysql", "shop").err())
        .isEqualTo(
            "cairn: mysql is a container, and its files and snapshots are stored under its name. Only"
                + " volumes, thin pools and thin volumes are renamed. By hand: 'cairn clone mysql shop',"
                + " declare the clone as instructed, then 'cairn destroy mysql --destroy mysql'. Nothing was"
                + " changed.\n");
    assertThat(desk.cairn("rename", "r0", "shop").err())
        .isEqualTo(
            "cairn: r0 is a DRBD resource, which all nodes identify by its name. Only volumes, thin pools"
                + " and thin volumes are renamed. By hand: declare a new layer, copy the data"
                + " to it, and destroy the old layer. Nothing was changed.\n");
    assertThat(desk.cairn("rename", "r0", "r1").err())
        .isEqualTo("cairn: the cluster file has a layer r1 already. Nothing was changed.\n");
  }
}
