package io.cairn.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.cairn.Golden;
import io.cairn.app.AdoptCluster;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.proposal.audit.Audit;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.shell.Reply;
import io.cairn.survey.Replay;
import io.cairn.view.FindingText;
import io.cairn.view.terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The health check and the cluster file for the surveys that {@code AdoptLabTest} recorded. */
@Tag("slow")
class AdoptionCasesTest {
  private static final Path CASES = Path.of("src/test/resources/cases/adopt");

  private static ForeignCluster recorded(String name) throws IOException {
    String text = Files.readString(Path.of("src/test/resources/hand-built/servers.yaml"));
    Cluster servers =
        ((ParseResult.Parsed) ClusterFile.parse("servers.yaml", text)).file().cluster();
    Observed observed =
        Replay.of(CASES.resolve(name).resolve("facts"), servers, AdoptCluster.ENGINES);
    return new ForeignCluster(
        servers.nodes().values().stream()
            .map(node -> new ForeignServer(node.ssh(), observed.facts(node.name()).orElseThrow()))
            .toList());
  }

  /** The repaired pair, with one reply changed on every node. */
  private static ForeignCluster with(String probe, UnaryOperator<Reply> change) throws IOException {
    List<ForeignServer> servers = new ArrayList<>();
    for (ForeignServer server : recorded("repaired").servers()) {
      NodeFacts facts = server.facts();
      Map<String, Reply> replies = new HashMap<>(facts.replies());
      replies.put(probe, change.apply(facts.reply(probe).orElseThrow()));
      servers.add(
          new ForeignServer(
              server.ssh(),
              new NodeFacts(facts.system(), facts.blocks(), facts.mounts(), replies)));
    }
    return new ForeignCluster(servers);
  }

  private static ForeignCluster with(String probe, String from, String to) throws IOException {
    return with(
        probe,
        reply -> {
          assertThat(reply.out()).contains(from);
          return new Reply(0, reply.out().replace(from, to), "");
        });
  }

  /** Without those about the fence devices, which had no BMC to reach. */
  private static List<String> warnings(ForeignCluster cluster) {
    return Audit.of(cluster).stream()
        .filter(finding -> !finding.place().startsWith("Pacemaker, fence-"))
        .filter(finding -> finding.severity() != Finding.Severity.NOTE)
        .map(Finding::code)
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mistakes", "repaired"})
  void findingsAndFileAreAsShown(String name) throws IOException {
    ForeignCluster cluster = recorded(name);
    ProposedFile file = AdoptionProposal.of(cluster, Optional.empty());

    // a mirror with one member needs a decision
    assertThat(ClusterFile.parse("cluster.yaml", file.text()) instanceof ParseResult.Parsed)
        .isEqualTo(name.equals("repaired"));
    assertThat(cluster.toString()).doesNotContain("not-for-output");
    Golden.check(
        CASES.resolve(name).resolve("adopt.txt"),
        "%s---\n%s\n---\n%s"
            .formatted(
                FindingText.of(Audit.of(cluster), Screen.plain(120)),
                String.join("\n", file.left()),
                file.text()));
  }

  @Test
  void aFailedProbeIsNeverTakenForAHealthyCluster() throws IOException {
    for (String probe :
        List.of(
            "adopt:drbd", "adopt:cib", "adopt:arrays", "adopt:units", "adopt:guests", "lvm:lvs")) {
      assertThat(warnings(with(probe, _ -> new Reply(1, "", "I/O error"))))
          .as(probe)
          .contains("ADOPT-01");
    }
  }

  @Test
  void aNodeThatWasNotNamedIsReported() throws IOException {
    ForeignCluster half = new ForeignCluster(recorded("repaired").servers().subList(0, 1));

    assertThat(warnings(half)).containsExactly("ADOPT-01");
    assertThat(AdoptionProposal.of(half, Optional.empty()).left())
        .contains("DRBD resource web (not all its nodes were surveyed)");
  }

  @Test
  void findsWhatTheRecordedPairDoesNotHave() throws IOException {
    assertThat(warnings(with("drbd:proc", "cs:Connected", "cs:StandAlone")))
        .containsExactly("ADOPT-04");
    assertThat(warnings(with("drbd:proc", "version: 8.4", "version: 9.2")))
        .containsExactly("ADOPT-01");
    assertThat(warnings(with("adopt:cib", "name=\"stonith-enabled\"", "name=\"maintenance-mode\"")))
        .containsExactly("ADOPT-13");
    assertThat(warnings(with("adopt:cib", "live\n", "stored\n"))).containsExactly("ADOPT-21");
    assertThat(warnings(with("adopt:cib", "value=\"bob\"", "value=\"carol\"")))
        .containsExactly("ADOPT-05");
    assertThat(warnings(with("adopt:cib", "with-rsc-role=\"Promoted\"", "")))
        .containsExactly("ADOPT-11");
    assertThat(warnings(with("adopt:cib", "first-action=\"promote\"", "")))
        .containsExactly("ADOPT-11");
  }

  @Test
  void findsFailuresInPacemakersStatus() throws IOException {
    Map<String, String> changes =
        Map.of(
            "failed=\"false\"", "failed=\"true\"",
            "active=\"true\"", "active=\"false\"",
            "online=\"true\"", "online=\"false\"",
            "standby=\"false\"", "standby=\"true\"",
            "<resource_history id=\"DB\"", "<resource_history id=\"DB\" fail-count=\"INFINITY\"");
    assertThat(warnings(recorded("repaired"))).isEmpty();
    for (Map.Entry<String, String> change : changes.entrySet()) {
      assertThat(warnings(with("adopt:status", change.getKey(), change.getValue())))
          .as(change.getValue())
          .containsExactly("ADOPT-22");
    }
  }

  @Test
  void reportsEachResourceAndNodeOnce() throws IOException {
    String status =
        """
        <pacemaker-result>
          <nodes><node name="bob" online="false" standby="true"/></nodes>
          <resources>
            <resource id="drbd" active="false" failed="false"/>
            <resource id="drbd" active="false" failed="true"/>
          </resources>
          <node_history>
            <node name="alice"><resource_history id="DB" %1$s/></node>
            <node name="bob"><resource_history id="DB" %1$s/><resource_history id="drbd" %1$s/></node>
          </node_history>
        </pacemaker-result>"""
            .formatted("migration-threshold=\"1\" fail-count=\"1\"");
    assertThat(Audit.of(with("adopt:status", _ -> new Reply(0, status, ""))))
        .filteredOn(finding -> finding.code().equals("ADOPT-22"))
        .extracting(finding -> finding.place() + ": " + finding.seen())
        .containsExactly(
            "Pacemaker, node bob: offline",
            "Pacemaker, drbd: failed",
            "Pacemaker, DB: a fail count at the migration threshold on alice and bob");
  }

  /** Lines of a reply dropped, repeated and cut off. */
  @Test
  void damagedRepliesNeverThrow() throws IOException {
    List<String> probes =
        List.of(
            "adopt:drbd",
            "adopt:cib",
            "adopt:status",
            "adopt:fstab",
            "adopt:guests",
            "adopt:arrays",
            "adopt:corosync");
    for (int seed = 0; seed < 120; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      ForeignCluster cluster =
          with(probes.get(seed % probes.size()), reply -> damaged(reply, random));

      assertThatCode(() -> Audit.of(cluster)).as("seed %d", seed).doesNotThrowAnyException();
      assertThat(AdoptionProposal.of(cluster, Optional.empty()).text())
          .as("seed %d", seed)
          .contains("cluster: ");
    }
  }

  private static Reply damaged(Reply reply, SplittableRandom random) {
    List<String> lines = reply.out().lines().toList();
    return new Reply(
        0,
        lines.stream()
            .map(
                line ->
                    switch (random.nextInt(24)) {
                      case 0 -> "";
                      case 1 -> lines.get(random.nextInt(lines.size()));
                      case 2 -> line.substring(0, random.nextInt(line.length() + 1));
                      default -> line;
                    })
            .collect(Collectors.joining("\n")),
        "");
  }

  @Test
  void theResourcesOfOneExportedDirectoryBecomeOneLayer() throws IOException {
    String export =
        """
        <primitive id="%s" class="ocf" type="exportfs"><instance_attributes>
        <nvpair name="directory" value="/srv/www"/><nvpair name="fsid" value="0"/><nvpair name="clientspec" value="%s"/>
        </instance_attributes></primitive>""";
    String agents =
        "<primitive id='nfs' class='ocf' type='nfsserver'/>"
            + export.formatted("a", "*")
            + export.formatted("b", "10.1.0.7");

    String text =
        AdoptionProposal.of(with("adopt:cib", "</group>", agents + "</group>"), Optional.empty())
            .text();

    assertThat(ClusterFile.parse("cluster.yaml", text)).isInstanceOf(ParseResult.Parsed.class);
    assertThat(text)
        .containsOnlyOnce("type: nfs")
        .contains("0.0.0.0/0", "10.1.0.7/32", "options: [ro]", "versions: [3, 4]");
  }
}
