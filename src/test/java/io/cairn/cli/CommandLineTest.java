package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.Desk.CommandResult;
import io.cairn.drill.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Which words are taken, in which order, and what programs learn from the exit code. */
class CommandLineTest {
  private final Path folder;
  private final Desk desk;

  CommandLineTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.desk = new Desk(folder);
  }

  private static List<String> arranged(String... words) {
    return List.of(ArgumentOrder.arranged(HelpTest.program(), words));
  }

  @Test
  void optionsStandBeforeTheCommandToo() {
    assertThat(arranged("-f", "a", "--lab", "plan", "--json"))
        .containsExactly("plan", "-f", "a", "--lab", "--json");
    assertThat(arranged("-vfa", "--yes", "apply")).containsExactly("apply", "-vfa", "--yes");
    assertThat(arranged("-vf", "a", "lab", "--file=b", "up", "x"))
        .containsExactly("lab", "up", "-vf", "a", "--file=b", "x");
    String file = desk.file().toString();
    assertThat(desk.run("-f", file, "plan").out()).isEqualTo(desk.run("plan", "-f", file).out());
  }

  @Test
  void betterNamesAreAliasesOfTheOlderOnes() {
    CommandLine program = HelpTest.program();
    for (CommandLine parent : List.of(program, subcommand(program, "lab"))) {
      assertThat(subcommand(parent, "board")).isSameAs(subcommand(parent, "bmc"));
    }
    assertThat(subcommand(program, "replace").getCommandSpec().findOption("--recreate").names())
        .contains("--anew");
    CommandLine create = subcommand(subcommand(program, "snapshot"), "create");
    assertThat(create.getCommandSpec().findOption("--size").names()).contains("--room");
    assertThat(Failure.named("board")).isEqualTo(Failure.named("bmc")).contains(Failure.BMC);
    assertThat(Failure.BMC.id()).isEqualTo("board");
  }

  private static CommandLine subcommand(CommandLine parent, String name) {
    return Objects.requireNonNull(parent.getSubcommands().get(name), name);
  }

  @Test
  void whatWasTakenBeforeStaysAsItIs() {
    for (List<String> words :
        List.of(
            List.of("--version"),
            List.of("-h", "plan"),
            List.of("lab", "-h", "up"),
            List.of("lab", "ssh", "node1", "--", "ls", "-f", "a"),
            List.of("--", "plan"),
            List.of("-f"))) {
      assertThat(arranged(words.toArray(String[]::new))).isEqualTo(words);
    }
  }

  /** Else nobody could tell whether the word behind it is a command, before that is known. */
  @Test
  void anOptionTakesAValueEverywhereOrNowhere() {
    Map<String, Boolean> takes = new HashMap<>();
    for (CommandLine command : CommandsPage.commands(HelpTest.program()).values()) {
      for (OptionSpec option : command.getCommandSpec().options()) {
        for (String name : option.names()) {
          boolean has = option.arity().max() > 0;
          assertThat(takes.putIfAbsent(name, has)).as(name).isIn(null, has);
        }
      }
    }
  }

  @Test
  void yesIsTakenByEveryCommandThatChangesSomething() {
    for (String command :
        List.of("move a b", "rejoin a", "clone a b", "verify a", "snapshot create a b", "lab up")) {
      assertThat(HelpTest.program().parseArgs((command + " --yes").split(" ")).hasSubcommand())
          .isTrue();
    }
  }

  @Test
  void saysWhatIsWrongWithTheWords() {
    assertThat(desk.run("verison").err())
        .startsWith("cairn: Unknown command 'verison'\nDid you mean: ")
        .contains("cairn version");
    assertThat(desk.run("move", "a", "b", "c").err()).startsWith("cairn: One word too many: 'c'\n");
    assertThat(desk.run("apply", "--dry-run").err())
        .startsWith(
            "cairn: Unknown option '--dry-run'. To see what apply would do, use 'cairn plan'.");
    assertThat(desk.run("version").out()).isEqualTo(desk.run("--version").out());
  }

  @Test
  void checkTakesOneFile() {
    String file = desk.file().toString();
    assertThat(desk.run("check", "-f", file, file).exit()).isZero();
    CommandResult said = desk.run("check", "-f", "other.yaml", file);
    assertThat(said.exit()).isEqualTo(1);
    assertThat(said.err()).contains("check takes one file, and here are two: other.yaml and ");
  }

  @Test
  void namesTheFileWithTheOtherEnding() throws IOException {
    Path there = Files.move(desk.file(), folder.resolve("cluster.yml"));
    assertThat(desk.cairn("plan").err()).contains("but there is " + there + ". Use -f " + there);
  }

  @Test
  void checkEndsWithOneForErrorsAndTwoForWarnings() throws IOException {
    String text = Files.readString(desk.file());
    Files.writeString(desk.file(), text.replaceFirst(", prefer: node1", ""));
    assertThat(desk.cairn("check").exit()).isEqualTo(2);
    // the pair has no address that moves, at which the third node could reach it
    Files.writeString(
        desk.file(),
        """
        cluster: three
        nodes:
          a: { ssh: root@10.1.0.31, address: 10.1.1.31 }
          b: { ssh: root@10.1.0.32, address: 10.1.1.32 }
          c: { ssh: root@10.1.0.33, address: 10.1.1.33 }
        networks:
          replication: { subnet: 10.1.1.0/24, interface: eth1 }
        layers:
          r0: { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [a, b, c], prefer: a }
        """);
    assertThat(desk.cairn("check").exit()).isEqualTo(1);
    assertThat(desk.cairn("check", "--json").exit()).isEqualTo(1);
  }

  @Test
  void statusTellsScriptsWhetherAllIsWell() throws IOException {
    assertThat(desk.cairn("status").exit()).isZero();
    assertThat(desk.cairn("status", "--exit-code").exit()).isEqualTo(2);
    desk.cairn("apply", "--yes");
    assertThat(desk.cairn("status", "--exit-code").exit()).isZero();
    Files.createFile(desk.node("node2").resolve("dead"));
    assertThat(desk.cairn("status", "--exit-code").exit()).isEqualTo(2);
    Files.createFile(desk.node("node1").resolve("dead"));
    assertThat(desk.cairn("status", "--exit-code").exit()).isEqualTo(1);
    assertThat(desk.cairn("status").exit()).isZero();
  }

  @Test
  void statusIsAPluginForMonitoring() throws IOException {
    assertThat(desk.cairn("status", "--monitoring"))
        .isEqualTo(new CommandResult(2, "CAIRN CRITICAL - erp: not built yet\n", ""));
    desk.cairn("apply", "--yes");
    assertThat(desk.cairn("status", "--monitoring"))
        .isEqualTo(new CommandResult(0, "CAIRN OK - erp: healthy\n", ""));
    Files.createFile(desk.node("node2").resolve("dead"));
    assertThat(desk.cairn("status", "--monitoring"))
        .isEqualTo(
            new CommandResult(
                3,
                "CAIRN UNKNOWN - erp: unknown: no node is known to run web; node2 does not answer\n",
                ""));
    assertThat(desk.cairn("status", "--monitoring", "--target", "mysql"))
        .isEqualTo(
            new CommandResult(1, "CAIRN WARNING - erp: degraded: node2 does not answer\n", ""));
  }

  @Test
  void pluginTellsOfErrorsInItsLineToo() throws IOException {
    for (List<String> words :
        List.of(
            List.of("status", "--monitoring", "-f", "none.yaml"),
            List.of("status", "--monitoring", "--bar"),
            List.of("status", "--monitoring", "--json"),
            List.of("status", "--monitoring", "--node"))) {
      CommandResult said = desk.run(words.toArray(String[]::new));
      assertThat(said.exit()).isEqualTo(3);
      assertThat(said.out()).startsWith("CAIRN UNKNOWN - ").hasLineCount(1);
      assertThat(said.err()).isEmpty();
    }
    Files.writeString(desk.file(), "cluster: {\n");
    assertThat(desk.cairn("status", "--monitoring").out())
        .isEqualTo(
            "CAIRN UNKNOWN - %1$s cannot be used; 'cairn check %1$s' says why\n"
                .formatted(desk.file()));
  }
}
