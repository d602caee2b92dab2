package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.plan.Planner;
import io.cairn.proposal.MountInspection;
import io.cairn.proposal.ProtectionProposal;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.protect.ProtectionUndo;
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
import org.junit.jupiter.params.provider.ValueSource;

/** From the recorded PostgreSQL server, with faked changes, to its file and the plan for that. */
class ProtectProposalTest {
  private static final String MOUNT = "/var/lib/postgresql";
  private final Path folder;

  ProtectProposalTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Context context(UnaryOperator<String> cluster, UnaryOperator<String> facts)
      throws IOException {
    return EditedCase.of(
        "protect/untouched",
        Files.createTempDirectory(folder, "case"),
        (file, text) -> (file.equals("cluster.yaml") ? cluster : facts).apply(text));
  }

  private String proposed(String mount, UnaryOperator<String> facts) throws IOException {
    Context context = context(text -> text, facts);
    List<ForeignServer> servers =
        context.cluster().nodes().values().stream()
            .map(node -> new ForeignServer(node.ssh(), context.facts(node.name()).orElseThrow()))
            .toList();
    ProtectionProposal proposal =
        new ProtectionProposal(servers.getFirst(), mount, servers.getLast(), Optional.empty());
    assertThat(proposal.obstacles()).isEmpty();
    return proposal.text("test-server");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/srv", "/opt", "/mnt"})
  void plansTheSwitchOfADirectoryOfTheAdministrator(String mount) throws IOException {
    UnaryOperator<String> facts = text -> text.replace(MOUNT, mount);
    String file = proposed(mount, facts);

    assertThat(Planner.plan(context(_ -> file, facts)).plan().steps())
        .map(Step::id)
        .contains("protect/switch@db1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/home", "/var", "/var/lib", "/usr/local/data", "/var/lib/lxc"})
  void refusesASystemDirectoryBeforeTheSurvey(String mount) {
    assertThat(MountInspection.pathObstacle(mount).orElseThrow()).contains("Migrate existing data");
  }

  @Test
  void extendsAVolumeThatIsNamedLikeItsGroup() throws IOException {
    UnaryOperator<String> facts = text -> text.replaceAll("\\bpg\\b", "vg0");
    String file = proposed(MOUNT, facts);
    Context context = context(_ -> file, facts);
    Planner.Result result = Planner.plan(context);

    assertThat(file).contains("over: { db1: /dev/mapper/vg0-vg0, db2: r0-disk }");
    assertThat(result.findings()).isEmpty();
    assertThat(result.plan().steps())
        .filteredOn(step -> step.id().equals("protect/extend@db1"))
        .singleElement()
        .asString()
        .contains("lvextend --size 213909504b")
        .doesNotContain("--addtag");
    assertThat(result.plan().after("protect/switch@db1")).contains("protect/extend@db1");
    assertThat(new ProtectionUndo(context).steps().toString()).contains("--types drbd");
    assertThat(Planner.plan(context(_ -> file.replace("204M", "200M"), facts)).findings())
        .map(Finding::seen)
        .contains("r0-disk needs 'size: 204M' for its data and DRBD's metadata");
  }
}
