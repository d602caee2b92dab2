package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.diagnostic.Finding;
import io.cairn.plan.Planner;
import io.cairn.proposal.ProtectionProposal;
import io.cairn.proposal.ServerPair;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.protect.ProtectionUndo;
import io.cairn.survey.EditedCase;
import io.cairn.view.plan.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Recorded blank nodes, with a faked XFS on a partition of node1, and a faked volume group on
 * node2.
 */
class ProtectWithMetadataTest {
  private static final Path FILE = Path.of("src/test/resources/protect/cluster.yaml");
  private final Path folder;

  ProtectWithMetadataTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Context context(UnaryOperator<String> change) throws IOException {
    Map<String, String> faked =
        Map.of(
            "node1.txt",
            Files.readString(FILE.resolveSibling("node1.txt")),
            "node2.txt",
            Files.readString(FILE.resolveSibling("node2.txt")));
    String cluster = Files.readString(FILE);
    return EditedCase.of(
        "partitions/fresh",
        folder,
        (file, text) -> change.apply(faked.containsKey(file) ? text + faked.get(file) : cluster));
  }

  private ProtectionProposal proposal(String metadata) throws IOException {
    Context context = context(text -> text);
    List<ForeignServer> servers =
        context.cluster().nodes().values().stream()
            .map(node -> new ForeignServer(node.ssh(), context.facts(node.name()).orElseThrow()))
            .toList();
    return new ProtectionProposal(
        new ServerPair(servers.getFirst(), servers.getLast()),
        "/srv/data",
        Optional.of(metadata).filter(it -> !it.isEmpty()));
  }

  @Test
  void proposesPersistentNamesAndTwoVolumes() throws IOException {
    ProtectionProposal proposal = proposal("/dev/vdb2");

    assertThat(proposal.obstacles()).isEmpty();
    Golden.check(FILE, proposal.text("cases"));
  }

  @ParameterizedTest
  @CsvSource({
    "'', at least 1 MiB with --metadata",
    "/dev/vdb1, mounted at /srv/data",
    "/dev/vdb, is not blank",
    "vdx, is not a block device"
  })
  void refusesWithTheCause(String metadata, String cause) throws IOException {
    assertThat(proposal(metadata).obstacles()).singleElement().asString().contains(cause);
  }

  @Test
  void takesAnUnmountedFileSystemForTheOnlyCopy() throws IOException {
    Context context =
        context(
            text ->
                text.replace("[\"/srv/data\"]", "[]")
                    .replaceAll("\\{\"target\": \"/srv/data\"[^}]*}", "")
                    .replace("| source /dev/vdb1", "| obstacle it is not a mount point"));

    assertThat(Planner.plan(context).findings())
        .filteredOn(it -> it.severity() == Finding.Severity.ERROR)
        .map(Finding::code)
        .containsExactly("PROTECT-02");
  }

  @Test
  void namesBothVolumesThatAnUndoLeaves() throws IOException {
    assertThat(new ProtectionUndo(context(text -> text)).result())
        .containsPattern("r0-+disk.*r0-+meta");
  }

  @Test
  void neverWritesToTheEndOfTheData() throws IOException {
    Context context = context(text -> text);
    Planner.Result result = Planner.plan(context);
    String plan = PlanText.withCommands(result, context.cluster(), PlanCasesTest.SCREEN);
    String undo = new ProtectionUndo(context).steps().toString();

    assertThat(plan).contains("-part2 is blank or").doesNotContain("zero_superblock\n", "lvextend");
    assertThat(undo).contains("drbd-metadata.sh erase r0").doesNotContain("wipefs", "lvchange");
  }

  @ParameterizedTest
  @CsvSource({"size: 400M, size: 396M, PROTECT-02", "external blank, external foreign, DRBD-94"})
  void refusesASmallPeerAndAUsedDevice(String from, String to, String code) throws IOException {
    assertThat(Planner.plan(context(text -> text.replace(from, to))).findings())
        .filteredOn(it -> it.severity() == Finding.Severity.ERROR)
        .map(Finding::code)
        .containsExactly(code);
  }
}
