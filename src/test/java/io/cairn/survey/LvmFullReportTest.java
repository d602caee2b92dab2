package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.Seen;
import io.cairn.contract.fact.SystemFacts;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmWarning;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One full report against pvs, vgs and lvs, with the real LVM of lvm-node.sh. Needs root. */
@Tag("slow")
final class LvmFullReportTest {
  private static final String LOCAL = "vg: { type: vg, over: /dev/disk/by-id/data }";
  private static final String REPLICATED =
      "r0: { type: drbd, over: /dev/disk/by-id/data, prefer: n1 }, vg: { type: vg, over: r0 }";

  private final Path directory;

  LvmFullReportTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vgremove --force vg; pvremove $a $b",
        "vgcreate empty $c; pvcreate $d",
        "echo 'report { compact_output=1 } log { report_command_log=1 }' >> /etc/lvm/lvm.conf"
      })
  void oneCallGivesTheSameFacts(String change) {
    survey(LOCAL, change, "lvm");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vgcreate other $c; volume one other; vgexport other",
        "vgcreate --systemid elsewhere other $c",
        "vgcreate other $c; pvcreate --metadatacopies 0 $d; vgextend other $d; wipefs --all $c"
      })
  void anUnusualGroupIsLeftToTheThreeTools(String change) {
    survey(LOCAL, change, "lvm pvs vgs lvs");
  }

  @Test
  void hiddenVolumesAreListed() {
    assertThat(survey(LOCAL, "thin_pool", "lvm").volumes().found().orElseThrow()).hasSize(4);
  }

  @Test
  void aDuplicateIsFoundAlthoughTheHintsAreOlder() {
    LvmFacts facts =
        survey(LOCAL, "vgs; vgs; dd if=$a of=$c bs=1M count=1 conv=fsync", "lvm pvs vgs lvs");

    assertThat(facts.physicalVolumes().found().orElseThrow()).hasSize(3);
    assertThat(facts.complaints()).hasAtLeastOneElementOfType(LvmWarning.Duplicate.class);
  }

  @Test
  void aMissingDeviceKeepsItsWarning() {
    assertThat(survey(LOCAL, "wipefs --all $b", "lvm pvs vgs lvs").complaints())
        .hasAtLeastOneElementOfType(LvmWarning.MissingDevice.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 5", "exit 0", "echo other text; exit 0"})
  void withoutAFullReportTheThreeToolsAnswer(String failure) {
    survey(LOCAL, "sed -i '2a " + failure + "' /usr/local/bin/lvm", "lvm pvs vgs lvs");
  }

  @Test
  void blankDevicesAreListedWhileAReplicatedGroupIsNot() {
    assertThat(survey(REPLICATED, ":", "lvm").volumes().found().orElseThrow()).hasSize(2);
    survey(REPLICATED, "vgrename vg vg2", "lvm pvs");
  }

  /** The facts of a survey that makes these calls, and agrees with separate ones. */
  private LvmFacts survey(String layers, String change, String calls) {
    SurveyScript shared = new SurveyScript(probes(layers), SharedQueriesTest.ONE_WORKER);
    SurveyScript separate = new SurveyScript(LvmEngine.reports(), SharedQueriesTest.ONE_WORKER);
    String node =
        """
        %s
        %s
        : > /run/calls; sh -c %s; echo NEXT; xargs < /run/calls; echo NEXT; sh -c %s; echo NEXT"""
            .formatted(
                Shell.resource(LvmFullReportTest.class, "lvm-node.sh"),
                change,
                Shell.quote(shared.text("")),
                Shell.quote(separate.text("")));
    String[] parts =
        new ScratchRoot(directory)
            .run("unshare --pid --fork sh -ec " + Shell.quote(node))
            .split("NEXT\n", -1);
    assertThat(parts).hasSize(4);

    LvmFacts facts = facts(shared, parts[0]);
    LvmFacts expected = facts(separate, parts[2]);
    assertThat(parts[1].strip()).as("%s", parts[0]).isEqualTo(calls);
    assertSame(facts.physicalVolumes(), expected.physicalVolumes());
    assertSame(facts.groups(), expected.groups());
    assertSame(facts.volumes(), expected.volumes());
    assertThat(facts.complaints())
        .containsExactlyElementsOf(
            expected.complaints().stream()
                .filter(each -> !each.text().contains("Activation disabled"))
                .toList());
    return facts;
  }

  private static <T> void assertSame(Seen<List<T>> actual, Seen<List<T>> expected) {
    assertThat(actual.found().orElseThrow())
        .containsExactlyInAnyOrderElementsOf(expected.found().orElseThrow());
  }

  private static LvmFacts facts(SurveyScript script, String output) {
    return LvmFacts.of(
        new NodeFacts(
            new SystemFacts("n1", "6.1", Map.of(), 0, "boot", Duration.ZERO, 0, Map.of(), Map.of()),
            new BlockDevices(List.of(), Map.of()),
            new Mounts(List.of()),
            script.read(new Reply(0, output, "")).replies()));
  }

  private static List<Probe> probes(String layers) {
    String text =
        """
        cluster: test
        nodes:
          n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
          n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
        networks: { replication: { subnet: 10.0.254.0/30, interface: eth1 } }
        layers: { %s }
        """
            .formatted(layers);
    return switch (ClusterFile.parse("cluster.yaml", text)) {
      case ParseResult.Parsed(var parsed) ->
          new LvmEngine()
              .probes(parsed.cluster(), new NodeName("n1")).stream()
                  .filter(Probe::scansDevices)
                  .toList();
      case ParseResult.Rejected(var problems) -> throw new AssertionError(problems);
    };
  }
}
