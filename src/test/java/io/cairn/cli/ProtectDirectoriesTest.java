package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.proposal.DataPaths;
import io.cairn.proposal.PairProposal;
import io.cairn.proposal.ServerPair;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.protect.Undo;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recorded PostgreSQL server, with its data faked onto the root file system. */
class ProtectDirectoriesTest {
  private static final Path FILE = Path.of("src/test/resources/protect/directories.yaml");
  private static final List<String> PATHS = List.of("/var/lib/postgresql", "/srv/wal");
  private static final String SWITCH = "protect/switch@db1";

  private static final String FACTS =
      """
      = drbd:r0
      | unit cairn-drbd-r0.service  inactive
      | absent
      = filesystem:point:lib-postgresql
      | %1$s
      = filesystem:point:srv-wal
      | %1$s
      = protect:mount
      | directory /var/lib/postgresql 57455616 1012
      | directory /srv/wal 4096 3000
      | owner postgresql-common
      | service postgresql.service postgresql-common
      | postgresql 5432
      | inspected all
      = protect:copy
      %2$s""";

  private final Path folder;

  ProtectDirectoriesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Context context(UnaryOperator<String> cluster, UnaryOperator<String> facts)
      throws IOException {
    return EditedCase.of(
        "protect/untouched",
        Files.createTempDirectory(folder, "case"),
        (file, text) ->
            switch (file) {
              case "cluster.yaml" -> cluster.apply(text);
              case "db1.txt" ->
                  facts.apply(
                      text.replace("\"/var/lib/postgresql\"", "\"/mnt\"")
                          + FACTS.formatted(
                              "directory --------------e-------\n| entry 17", "| files\n"));
              default -> text + FACTS.formatted("absent", "");
            });
  }

  private Context declared(UnaryOperator<String> cluster, UnaryOperator<String> facts)
      throws IOException {
    String file = Files.readString(FILE);
    return context(_ -> cluster.apply(file), facts);
  }

  /** With a resource file on the source, and these files in its record. */
  private Context atStage(String markers) throws IOException {
    return atStage(markers, text -> text);
  }

  private Context atStage(String markers, UnaryOperator<String> cluster) throws IOException {
    String recorded = Files.readString(PlanCasesTest.CASES.resolve("protect/base.txt"));
    String resourceFiles = recorded.substring(0, recorded.indexOf("= drbd:node"));
    return declared(
        cluster,
        text ->
            text.replace("| files\n", markers.replaceAll("(\\S+) ?", "| $1\n")) + resourceFiles);
  }

  private PairProposal proposal(UnaryOperator<String> facts, List<String> paths)
      throws IOException {
    Context context = context(text -> text, facts);
    List<ForeignServer> servers =
        context.cluster().nodes().values().stream()
            .map(node -> new ForeignServer(node.ssh(), context.facts(node.name()).orElseThrow()))
            .toList();
    return PairProposal.of(
        new ServerPair(servers.getFirst(), servers.getLast()), paths, Optional.empty());
  }

  private static List<String> errors(Context context) {
    return Planner.plan(context).findings().stream()
        .filter(finding -> finding.severity() == Finding.Severity.ERROR)
        .map(finding -> finding.code() + " " + finding.seen())
        .toList();
  }

  @Test
  void proposesOneResourceForAllDirectories() throws IOException {
    PairProposal proposal = proposal(text -> text, PATHS);

    assertThat(proposal.obstacles()).isEmpty();
    Golden.check(FILE, proposal.text("test-server"));
  }

  @Test
  void proposesNoVolumeGroupOverDrbdForOneDirectory() throws IOException {
    assertThat(
            proposal(text -> text.replaceAll("\\| directory /srv.*\n", ""), PATHS.subList(0, 1))
                .text("one"))
        .contains("r0-data: { type: ext4, over: r0, mount: /var/lib/postgresql }");
  }

  @ParameterizedTest
  @CsvSource({"57455616, which is left", "524288000, so extend them first"})
  void saysWhetherARehearsalHasRoom(String bytes, String verdict) throws IOException {
    UnaryOperator<String> facts =
        text -> text.replaceAll("\\| directory /srv.*\n", "").replace("57455616", bytes);

    assertThat(proposal(facts, PATHS.subList(0, 1)).text("one")).contains("rehearse:", verdict);
  }

  @Test
  void namesTheSpaceThatEachServerLacks() throws IOException {
    assertThat(proposal(text -> text.replace("4096 3000", "524288000 9"), PATHS).obstacles())
        .singleElement()
        .asString()
        .startsWith("db1 needs a volume group with");
  }

  @ParameterizedTest
  @CsvSource({"/srv, /srv/www", "/srv/www, /srv", "/srv, /srv", "/srv, www", "/srv, /etc/nginx"})
  void refusesASecondPath(String first, String second) {
    assertThat(DataPaths.obstacles(List.of(first, second))).hasSize(1);
  }

  @Test
  void stopsTheServicesOnceAndOnlyAfterEverythingElse() throws IOException {
    Context context = declared(text -> text, text -> text);
    Plan plan = Planner.plan(context).plan();
    List<String> ids = plan.steps().stream().map(Step::id).toList();

    assertThat(errors(context)).isEmpty();
    assertThat(plan.steps())
        .filteredOn(step -> step.effect() == Effect.DISRUPTIVE)
        .map(Step::id)
        .containsExactly(SWITCH);
    assertThat(plan.after(SWITCH)).contains("protect/copy@db1");
    assertThat(plan.after("protect/copy@db1"))
        .contains("srv-wal/create@db1", "postgresql/copy-configuration@db2", "protect/install@db1");
    assertThat(plan.after("srv-wal/create@db1")).contains("protect/mark@db2");
    assertThat(plan.after("protect/unmark@db2")).contains(SWITCH);
    assertThat(ids).doesNotContain("srv-wal/prepare@db1", "srv-wal/mount@db1");
    assertThat(context.obstacle(plan.steps())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      over: r0-disk, | over: crypt, | r0-disk
      over: r0 }     | over: crypt } | r0
      """)
  void encryptsTheNewStorage(String from, String to, String below) throws IOException {
    Context context =
        declared(
            text ->
                text.replace(from, to)
                    .replace(
                        "\nfailover:",
                        "  crypt: { type: luks, over: %s }\nfailover:".formatted(below)),
            text -> text);

    assertThat(context.cluster().layers()).containsKey(new LayerName("crypt"));
    assertThat(context.pendingHandOver()).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      '[lib-postgresql, srv-wal]' | lib-postgresql        | PROTECT-02 postgresql must be over all the file systems
      srv-wal: { type: ext4       | 'srv-wal: { type: btrfs' | PROTECT-02 srv-wal must be ext4 or XFS
      'packages: ['               | 'packages: [absent, ' | PROTECT-02 the file asks for this on db1: Install absent
      """)
  void refusesAFileThatTheSwitchCannotHandle(String from, String to, String error)
      throws IOException {
    assertThat(errors(declared(text -> text.replace(from, to), text -> text))).contains(error);
  }

  @Test
  void comparesAllFilesAgainUnlessTheServicesAreStopped() throws IOException {
    assertThat(Planner.plan(atStage("directories")).plan().steps())
        .map(Step::id)
        .contains("protect/copy@db1", SWITCH);
    assertThat(Planner.plan(atStage("directories switching")).plan().steps())
        .map(Step::id)
        .contains(SWITCH)
        .doesNotContain("protect/copy@db1");
  }

  @ParameterizedTest
  @CsvSource({
    "directories, true",
    "directories switching, true",
    "directories switching switched, false",
    "directories switching switched protected, false",
    "directories switching switched protected undoing, true",
    "awaits-copy, true",
    "undone, true"
  })
  void startsNothingOnACopyThatMayLackData(String markers, boolean isRefused) throws IOException {
    Context context = atStage(markers);
    List<Step> start =
        context.start(context.cluster().layer(new LayerName("postgresql")), new NodeName("db2"));

    assertThat(context.obstacle(start).isPresent()).isEqualTo(isRefused);
  }

  @Test
  void aRefusalDuringTheSwitchSaysHowToStartTheServices() throws IOException {
    Context context =
        atStage("directories switching", text -> text.replace("type: ext4", "type: btrfs"));

    assertThat(Planner.plan(context).findings())
        .filteredOn(finding -> finding.code().equals("PROTECT-02"))
        .isNotEmpty()
        .allMatch(finding -> finding.correction().endsWith("cairn protect --undo"));
  }

  @Test
  void anUndoBeforeTheSwitchCopiesNothing() throws IOException {
    Undo undo = Undo.of(atStage("directories"));

    assertThat(undo.obstacle()).isEmpty();
    assertThat(undo.steps())
        .map(Step::id)
        .containsExactly("protect/switch-back@db1", "protect/retire@db2", "protect/end-undo@db1");
    assertThat(undo.result()).endsWith("cairn destroy r0-disk --destroy r0-disk");
  }

  @Test
  void anUndoAfterTheSwitchNeedsTheLatestData() throws IOException {
    assertThat(
            Undo.of(atStage("directories switching switched protected")).obstacle().orElseThrow())
        .startsWith("db1 must be primary, up to date and connected");
  }
}
