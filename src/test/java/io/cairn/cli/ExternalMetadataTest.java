package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.LayerName;
import io.cairn.operate.Destroy;
import io.cairn.plan.Planner;
import io.cairn.survey.EditedCase;
import io.cairn.view.plan.PlanText;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for recorded nodes, on which the external metadata is faked. */
class ExternalMetadataTest {
  private final Path folder;

  ExternalMetadataTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private static String external(String text, String state) {
    return text.replace("over: disk1,", "over: disk1, metadata: spare1,")
        .replace("meta-disk internal", "meta-disk /dev/disk/by-partlabel/spare1")
        .replace("= drbd:r0\n", "= drbd:r0\n| external " + state + "\n");
  }

  private Context applied(BinaryOperator<String> edit) throws IOException {
    return EditedCase.of("partitions/applied", folder, edit);
  }

  /** The resource is down on node2, which has no metadata for its disk. */
  private Planner.Result afterLoss(String state, String content) throws IOException {
    return Planner.plan(
        applied(
            (file, text) ->
                file.equals("node2.txt")
                    ? external(text, state)
                        .replaceAll(
                            "(?s)\"children\"(?=: \\[[^\"]*\"name\": \"/dev/drbd0)", "\"former\"")
                        .replaceAll("(?m)^\\| +(0: cs:|ns:|signature ).*\n", "")
                        .replaceAll("\\| ids .*", "| " + content)
                    : external(text, "paired")));
  }

  private static List<String> errors(Planner.Result result) {
    return result.findings().stream()
        .filter(it -> it.severity() == Finding.Severity.ERROR)
        .map(Finding::code)
        .toList();
  }

  @Test
  void createsTheMetadataAfterItsDevice() throws IOException {
    Context context =
        EditedCase.of("partitions/fresh", folder, (_, text) -> external(text, "absent"));
    Planner.Result result = Planner.plan(context);

    assertThat(result.plan().steps())
        .filteredOn(step -> step.id().contains("create-metadata"))
        .hasSize(2)
        .allMatch(
            step -> step.needs().contains(Condition.ready(new LayerName("spare1"), step.node())));
    assertThat(PlanText.withCommands(result, context.cluster(), PlanCasesTest.SCREEN))
        .contains(
            "drbd-metadata.sh up r0",
            "drbd-metadata.sh down r0",
            "meta-disk /dev/disk/by-partlabel/spare1;")
        .doesNotContain("drbd.sh up r0");
    assertThat(StatusText.of(Status.of(context), PlanCasesTest.SCREEN)).contains("spare1");
  }

  @Test
  void resyncsABlankDiskBesideSurvivingMetadata() throws IOException {
    assertThat(afterLoss("orphaned", "zero 1 1").plan().steps())
        .map(Step::intent)
        .containsSubsequence(
            "Create DRBD metadata for /dev/disk/by-partlabel/disk1 on /dev/disk/by-partlabel/spare1",
            "Wait for the full resync from node1 to node2");
  }

  @ParameterizedTest
  @CsvSource({
    "blank, signature btrfs 1, DRBD-96",
    "absent, signature btrfs 1, DRBD-96",
    "orphaned, signature btrfs 1, DRBD-96",
    "bypassed, signature btrfs 1, DRBD-96",
    "foreign, zero 1 1, DRBD-94"
  })
  void overwritesNoData(String state, String content, String code) throws IOException {
    assertThat(errors(afterLoss(state, content))).containsExactly(code);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void refusesAChangeBetweenInternalAndExternal(boolean isInFile) throws IOException {
    Context context =
        applied(
            (file, text) ->
                file.equals("cluster.yaml") == isInFile ? external(text, "blank") : text);

    assertThat(errors(Planner.plan(context))).containsExactly("DRBD-93");
  }

  @ParameterizedTest
  @CsvSource({
    "vault, /dev/disk/by-id/b, ''",
    "/dev/disk/by-id/b, vault, ''",
    "/dev/disk/by-id/b, small, 'vg0: { type: vg, over: vault }, small: { type: lv, over: vg0, size: 4M }'"
  })
  void refusesLuksBelowEitherDevice(String over, String metadata, String more) {
    String file =
        """
        cluster: c
        nodes:
          a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
          b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
        networks: { replication: { subnet: 10.0.254.0/24, interface: eth1 } }
        layers: { vault: { type: luks, over: /dev/disk/by-id/a, unlock: tpm }, r0: { type: drbd, over: %s, metadata: %s }, %s }
        """
            .formatted(over, metadata, more);

    assertThat(ClusterFile.parse("cluster.yaml", file).toString())
        .contains(metadata.equals("vault") ? "METADATA_DEVICE" : "luks below the resource");
  }

  @Test
  void refusesToOutgrowTheMetadata() throws IOException {
    Context context =
        EditedCase.of(
            "partitions/fresh",
            folder,
            (_, text) ->
                external(text, "absent")
                    .replace("838860800", "107374182400")
                    .replace("size: 700M", "size: 32G")
                    .replace("node2] }", "node2], size: 1M }"));

    assertThat(errors(Planner.plan(context))).containsOnly("DRBD-95");
  }

  @Test
  void destroysTheMetadataAfterTheData() throws IOException {
    Context seen = applied((_, text) -> external(text, "paired"));
    Set<LayerName> named = Set.of(new LayerName("r0"));
    Context context = new Context(seen.cluster(), seen.observed(), seen.engines(), named);

    assertThat(((Destroy.Feasibility.Possible) Destroy.plan(context, named, named)).plan().steps())
        .anyMatch(step -> step.toString().contains("owns, r0"))
        .map(Step::intent)
        .containsSubsequence(
            "Destroy the replica on /dev/disk/by-partlabel/disk1",
            "Destroy the metadata on /dev/disk/by-partlabel/spare1");
  }

  @ParameterizedTest
  @CsvSource({
    "/dev/vdz, /dev/vdz, false",
    "/dev/vdz [0], /dev/vdz, true",
    "/dev/vdz, /dev/vda, true",
    "internal, /dev/vdz, true"
  })
  void adoptsOnlyTheDeclaredDeviceWithoutAnIndex(String found, String declared, boolean isRefused)
      throws IOException {
    Context context =
        EditedCase.of(
            "adopt/guides",
            folder,
            (_, text) ->
                text.replace("virtio-web,", "virtio-web, metadata: " + declared + ",")
                    .replaceAll(
                        "(?s)(resource web .*?meta-disk +)internal(.*?meta-disk +)internal",
                        "$1" + found + "$2" + found)
                    .replace("= drbd:web\n", "= drbd:web\n| external paired\n"));
    Planner.Result result = Planner.plan(context);

    assertThat(result.isRefused()).as("%s", result.findings()).isEqualTo(isRefused);
  }
}
