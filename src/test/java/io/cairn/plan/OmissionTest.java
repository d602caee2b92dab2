package io.cairn.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.cli.PlanCasesTest;
import io.cairn.cluster.ParseResult;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.Context;
import io.cairn.engine.ExportMarker;
import io.cairn.engine.NotifyMarker;
import io.cairn.engine.OmittedLayers;
import io.cairn.engine.ScratchRoot;
import io.cairn.engine.fact.InstalledUnit;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.engine.snapshot.SnapshotName;
import io.cairn.engine.step.Command;
import io.cairn.engine.step.Effect;
import io.cairn.engine.step.PlanSymbol;
import io.cairn.engine.step.Step;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.operate.Destroy;
import io.cairn.operate.InPlaceRestore;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import io.cairn.operate.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each layer and each key of a cluster file is left out, and each layer renamed, under both kinds
 * of failover. The golden files list what the nodes' files and the CIB then lose. The removal of
 * timers, alerts and the UPS depends on markers that are not faked; their engines test it.
 */
final class OmissionTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");

  private static final String EVERYWHERE = "{ firewall: [443], notify: { mail: ops@example.com } }";

  /** The layers and keys that no recorded case has. */
  private static final Map<String, String> MORE =
      Map.of(
          "automatic/witness",
          """
          layers:
            home: { type: nfs, over: [data, ip], clients: [10.1.0.0/24] }
            job: { type: timer, over: data, run: /bin/true, every: daily }
            docs: { type: smb, over: [data, ip], users: [accounting] }
            notes: { type: compose, over: [data, ip], file: notes/compose.yaml }
          ups: { node: db1 }
          failback: true
          node-timeout: 5s
          """,
          "vps/with-snapshots",
          """
          layers:
            ip: { type: vip, over: r0, network: lan, address: 10.1.0.99/24 }
            block: { type: thin, over: vps, size: 64M }
            lun0: { type: iscsi, over: [block, ip], initiators: ["iqn.2026-01.com.example:host1"] }
          """,
          "files/applied",
          "layers: { both: { type: service, over: [projects, archive], unit: both.service } }");

  private static final String SECOND_SERVICE =
      "layers: { app: { type: service, over: data, unit: app.service } }";

  static List<String> cases() {
    return List.of(
        "automatic/witness",
        "backup/service",
        "erp/applied",
        "machine/applied",
        "files/applied",
        "gluster/done",
        "luks/fresh",
        "partitions/applied",
        "routed/applied",
        "shared/done",
        "vps/with-snapshots",
        "xen/new");
  }

  private static ClusterTree file(String name) throws IOException {
    ClusterTree file =
        ClusterTree.of(Files.readString(CASES.resolve(name).resolve("cluster.yaml")))
            .with(EVERYWHERE)
            .with(MORE.getOrDefault(name, "{}"));
    // these nodes have no DRBD yet, so a second resource would have no fixed minor
    file = name.equals("luks/fresh") ? file.withoutLayer("crypt") : file;
    assertThat(file.parse()).isInstanceOf(ParseResult.Parsed.class);
    return file;
  }

  private static AppliedFiles applied(String name, ClusterTree file, Path scratch)
      throws IOException, InterruptedException {
    return AppliedFiles.of(
        file.cluster().orElseThrow(), PlanCasesTest.context(CASES.resolve(name)), scratch);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void keepsTheEntriesOfOmittedLayers(String name, @TempDir Path scratch) throws Exception {
    StringBuilder text = new StringBuilder();
    for (Failover failover : Failover.values()) {
      ClusterTree file = file(name).with(failover);
      if (file.cluster().isPresent()) {
        text.append("== ")
            .append(failover)
            .append('\n')
            .append(walk(file, applied(name, file, scratch)));
      }
    }
    Golden.check("omission/" + name.replace('/', '-') + ".txt", text.toString());
  }

  private static String walk(ClusterTree file, AppliedFiles nodes) {
    Context whole = nodes.seenWith(file.cluster().orElseThrow());
    assertThat(OmittedLayers.onAnyNode(whole).units()).isEmpty();
    Map<String, ClusterTree> edits = new LinkedHashMap<>();
    file.keys().forEach(key -> edits.put("without the key " + key, file.withoutKey(key)));
    file.layers().forEach(layer -> edits.put("without " + layer, file.withoutLayer(layer)));
    file.layers().forEach(layer -> edits.put("renamed " + layer, file.renamed(layer)));
    Set<String> anyway = errors(whole);
    anyway.addAll(losses(whole, nodes));
    StringBuilder text = new StringBuilder();
    edits.forEach(
        (title, edited) ->
            text.append(title)
                .append(": ")
                .append(
                    edited
                        .cluster()
                        .map(cluster -> outcome(nodes.seenWith(cluster), nodes, anyway))
                        .orElse("invalid"))
                .append('\n'));
    return text.toString();
  }

  private static String outcome(Context context, AppliedFiles nodes, Set<String> anyway) {
    Set<String> errors = errors(context);
    errors.removeAll(anyway);
    if (!errors.isEmpty()) {
      return "refused, " + String.join(", ", errors);
    }
    Set<String> losses = losses(context, nodes);
    losses.removeAll(anyway);
    return losses.isEmpty() ? "keeps all" : "changes\n  " + String.join("\n  ", losses);
  }

  private static Set<String> errors(Context context) {
    return Planner.findings(context).stream()
        .filter(finding -> finding.severity() == Finding.Severity.ERROR)
        .map(Finding::code)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> losses(Context context, AppliedFiles nodes) {
    Set<String> losses = new TreeSet<>();
    for (Step step : AppliedFiles.steps(context)) {
      if (step.effect() == Effect.DISRUPTIVE
          || step.mark() == PlanSymbol.DESTROY
          || step.intent().matches("(Remove|Stop|Switch) .*")) {
        losses.add("announced: " + step.intent());
      }
      Pattern.compile("@id='\\\\''([^']+)")
          .matcher(step.action().toString())
          .results()
          .forEach(id -> losses.add("CIB loses " + id.group(1)));
      // the candidate is merged into the CIB
      AppliedFiles.files(step)
          .filter(file -> !file.path().equals(AppliedFiles.CIB))
          .forEach(
              file ->
                  nodes
                      .lostBy(file, step.node())
                      .findFirst()
                      .ifPresent(
                          line ->
                              losses.add(
                                  "%s loses %.70s".formatted(file.path(), line.strip()).strip())));
    }
    return losses;
  }

  @Test
  void walksEveryTypeOfLayer() throws IOException {
    Set<String> types = new TreeSet<>();
    for (String name : cases()) {
      file(name)
          .root()
          .findValuesAsText("type")
          .forEach(type -> types.add(type.replaceFirst("raid\\d+", "raid") + ".md"));
    }
    assertThat(types).contains(Path.of("docs/layers").toFile().list());
  }

  @Test
  void aMoveTakesOmittedLayersAlong(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context context =
        applied("database/applied", file, scratch)
            .seenWith(file.withoutLayer("ip").cluster().orElseThrow());
    Move.Feasibility move =
        Move.plan(
            context,
            context.cluster().layer(new LayerName("r0")),
            new NodeName("db2"),
            Move.Mode.LIVE);

    assertThat(((Move.Feasibility.Possible) move).plan().steps())
        .extracting(step -> step.node() + ": " + step.intent())
        .startsWith("db1: Stop cairn-address-ip.service, postgresql.service")
        .endsWith("db2: Start cairn-address-ip.service, postgresql.service");
  }

  @Test
  void destroyRefusesTheStorageOfAnOmittedLayer(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context context =
        applied("database/applied", file, scratch)
            .seenWith(file.withoutLayer("db").cluster().orElseThrow());
    Set<LayerName> data = Set.of(new LayerName("data"));

    assertThat(Destroy.plan(context, data, data))
        .isEqualTo(new Destroy.Feasibility.Unnamed(Set.of("postgresql.service")));
  }

  /** Pacemaker must never find a unit in the target whose layer is gone. */
  @Test
  void destroyTakesALayerOutOfItsTargetFirst(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context context =
        applied("database/applied", file, scratch).seenWith(file.cluster().orElseThrow());
    Set<LayerName> service = Set.of(new LayerName("db"));

    assertThat(
            ((Destroy.Feasibility.Possible)
                    Destroy.plan(
                        new Context(
                            context.cluster(), context.observed(), context.engines(), service),
                        service,
                        service))
                .plan()
                .steps())
        .extracting(Step::id)
        .startsWith("db/unlist@db1", "db/unlist@db2")
        .contains("db/forget@db1");
  }

  @Test
  void destroyUnmountsAFileSystemWhileItIsStillInItsTarget(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context seen =
        applied("database/applied", file, scratch).seenWith(file.cluster().orElseThrow());
    Set<LayerName> data = Set.of(new LayerName("data"));
    Context context = new Context(seen.cluster(), seen.observed(), seen.engines(), data);

    assertThat(((Destroy.Feasibility.Possible) Destroy.plan(context, data, data)).plan().steps())
        .extracting(Step::id)
        .containsSubsequence("data/unmount@db1", "data/unlist@db1", "data/wipe@db1");
  }

  @Test
  void aFirstFirewallIsRefusedBesideAnOmittedResource(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    AppliedFiles nodes = applied("database/applied", file.withoutKey("firewall"), scratch);
    ClusterTree omitting = file.withoutLayer("r0");

    assertThat(errors(nodes.seenWith(omitting.cluster().orElseThrow()))).contains("NODE-41");
    assertThat(errors(nodes.seenWith(omitting.withoutKey("firewall").cluster().orElseThrow())))
        .doesNotContain("NODE-41");
  }

  @Test
  void withManualFailoverNothingMovesAnOmittedResourceAway(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context context =
        applied("database/applied", file, scratch)
            .seenWith(file.withoutLayer("r0").cluster().orElseThrow());

    assertThat(OmittedLayers.strandedOn(new NodeName("db1"), context).flatMap(InstalledUnit::layer))
        .contains("r0");
  }

  @Test
  void aChangedLayerIsNotKeptBesideItself(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    AppliedFiles nodes = applied("database/applied", file, scratch);
    ClusterTree moved =
        file.with("layers: { data: { type: ext4, over: r0, mount: /srv/other } }").renamed("ip");
    ClusterTree otherUnit =
        file.with("layers: { db: { type: service, over: [data, ip], unit: other.service } }");

    assertThat(OmittedLayers.onAnyNode(nodes.seenWith(moved.cluster().orElseThrow())).units())
        .isEmpty();
    assertThat(errors(nodes.seenWith(otherUnit.cluster().orElseThrow()))).contains("NODE-41");
  }

  @Test
  void nothingStopsOrRestoresTheStorageOfAnOmittedLayer(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context context =
        applied("database/applied", file, scratch)
            .seenWith(file.withoutLayer("db").cluster().orElseThrow());
    Layer data = context.cluster().layer(new LayerName("data"));

    assertThat(
            OmittedLayers.stoppedBy(context.stop(data, new NodeName("db1")), context)
                .map(Finding::code))
        .contains("NODE-41");
    assertThat(OmittedLayers.stoppedBy(context.stop(data, new NodeName("db2")), context)).isEmpty();
    assertThat(InPlaceRestore.of(data, "latest", context, List::of))
        .isInstanceOfSatisfying(
            InPlaceRestore.Feasibility.Refused.class,
            refused -> assertThat(refused.why()).contains("postgresql.service"));
  }

  @Test
  void aBtrfsSnapshotIsNotRestoredBelowAnOmittedService(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("erp/applied");
    Context context =
        applied(
                "erp/applied",
                file.with("layers: { app: { type: service, over: store1, unit: app.service } }"),
                scratch)
            .seenWith(file.cluster().orElseThrow());

    assertThat(
            new Snapshots(context)
                .restore(
                    context.cluster().layer(new LayerName("store1")), new SnapshotName("good")))
        .isInstanceOfSatisfying(
            Refusal.class,
            refused -> assertThat(refused.why()).contains("would interrupt app.service"));
  }

  @Test
  void aStandbyWithoutAnOmittedLayerCannotTakeOver(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context context =
        applied("database/applied", file.with(SECOND_SERVICE), scratch)
            .withNodeOf(applied("database/applied", file, scratch), new NodeName("db2"))
            .seenWith(file.cluster().orElseThrow());

    assertThat(
            Move.plan(
                context,
                context.cluster().layer(new LayerName("r0")),
                new NodeName("db2"),
                Move.Mode.LIVE))
        .isInstanceOfSatisfying(
            Refusal.class, refused -> assertThat(refused.why()).contains("NODE-24", "app.service"));
  }

  @ParameterizedTest
  @CsvSource({
    "undeclared-damaged var-lib-postgresql.mount It is full., DEGRADED NODE-44",
    "undeclared-unchecked, OK NODE-45",
    "undeclared-damaged var-lib-postgresql.mount2 It is full., ''"
  })
  void statusTellsWhatTheNodeFoundInAnOmittedLayer(
      String found, String expected, @TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    Context context =
        applied("database/applied", file, scratch)
            .withReply(new NodeName("db1"), NotifyMarker.PROBE, reply -> reply + found + "\n")
            .seenWith(file.withoutLayer("data").cluster().orElseThrow());

    assertThat(
            context.engines().all().stream()
                .flatMap(engine -> engine.nodeStates(context).stream())
                .filter(state -> state.aspect().equals("omitted layers"))
                .map(state -> state.health() + " " + state.findings().getFirst().code())
                .collect(Collectors.joining()))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"db2, false", "db1, true"})
  void theSchedulerIsAskedAboutAnOmittedResource(
      String endsOn, boolean isStranded, @TempDir Path scratch) throws Exception {
    ClusterTree file = file("automatic/witness");
    ClusterTree other =
        file.withoutLayer("r0")
            .with(
                "layers: { r1: { type: drbd, over: /dev/disk/by-id/virtio-more, nodes: [db1, db2] } }");
    String simulation =
        "<result><revised_cluster_status><resource id='cairn-r0'><node name='%s'/></resource></revised_cluster_status></result>"
            .formatted(endsOn)
            .replace('\'', '"');
    Context context =
        applied("automatic/witness", file, scratch)
            .withReply(new NodeName("db1"), "pacemaker:simulation", _ -> simulation)
            .seenWith(other.cluster().orElseThrow());

    assertThat(Planner.findings(context))
        .filteredOn(finding -> finding.code().equals("HA-30"))
        .hasSize(isStranded ? 1 : 0);
    assertThat(PacemakerOperations.strandedOn(new NodeName("db1"), context).isPresent())
        .isEqualTo(isStranded);
  }

  @Test
  void anInterruptedRemovalOfExportsLeavesNoFailureAndIsContinued(@TempDir Path scratch)
      throws Exception {
    ClusterTree file = file("automatic/witness");
    ClusterTree without = file.withoutLayer("home");
    Step removal = exportRemovals(applied("automatic/witness", file, scratch), without).getFirst();

    String afterwards =
        new ScratchRoot(Files.createTempDirectory(scratch, "root"))
            .run(
                """
                mkdir -p /etc/systemd/system /usr/local/lib/cairn
                printf '%%s\\n' Wants=nfs-server.service Wants=smbd.service > /etc/systemd/system/cairn-r0.target
                for each in nfs-server smbd; do echo 'exit 1' > /usr/local/lib/cairn/export-$each.sh; done
                { %s
                } || :
                %s"""
                    .formatted(
                        removal.commands().stream()
                            .map(Command::toShell)
                            .collect(Collectors.joining("\n")),
                        ExportMarker.SCRIPT));

    assertThat(afterwards).isEqualTo("unlisted-export nfs-server.service\n");
    assertThat(
            exportRemovals(
                applied("automatic/witness", without, scratch)
                    .withReply(removal.node(), NotifyMarker.PROBE, reply -> reply + afterwards),
                without))
        .extracting(Step::id)
        .containsExactly(removal.id());
  }

  private static List<Step> exportRemovals(AppliedFiles nodes, ClusterTree file) {
    return AppliedFiles.steps(nodes.seenWith(file.cluster().orElseThrow())).stream()
        .filter(step -> step.intent().startsWith("End Cairn's exports"))
        .toList();
  }

  @Test
  void destroyKeepsTheGuardOfAnOmittedPostgresql(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("database/applied");
    AppliedFiles nodes =
        applied(
            "database/applied",
            file.with("layers: { old: { type: service, over: data, unit: postgresql@15-old } }"),
            scratch);

    assertThat(destruction(nodes.seenWith(file.cluster().orElseThrow())))
        .doesNotContain("postgresql@.service.d");
    assertThat(
            destruction(
                applied("database/applied", file, scratch).seenWith(file.cluster().orElseThrow())))
        .contains("postgresql@.service.d");
  }

  private static String destruction(Context seen) {
    Set<LayerName> service = Set.of(new LayerName("db"));
    Context context = new Context(seen.cluster(), seen.observed(), seen.engines(), service);
    return ((Destroy.Feasibility.Possible) Destroy.plan(context, service, service))
        .plan()
        .steps()
        .toString();
  }

  @Test
  void theSnapshotOfAnOmittedNeighborIsNotDeleted(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("vps/with-snapshots");
    Context context =
        applied(
                "vps/with-snapshots",
                file.with("layers: { app: { type: service, over: shopdata, unit: app.service } }"),
                scratch)
            .seenWith(file.cluster().orElseThrow());

    assertThat(
            new Snapshots(context)
                .delete(context.cluster().layer(new LayerName("shop")), new SnapshotName("good")))
        .isInstanceOfSatisfying(
            Refusal.class,
            refused -> assertThat(refused.why()).contains("shares its snapshots with app.service"));
  }

  @Test
  void withFailbackNoNodeIsRebuiltWithoutAnOmittedLayer(@TempDir Path scratch) throws Exception {
    ClusterTree file = file("automatic/witness");
    Context context =
        applied("automatic/witness", file.with(SECOND_SERVICE), scratch)
            .withoutUnitsOn(new NodeName("db2"))
            .seenWith(file.cluster().orElseThrow());

    assertThat(context.engines().all().stream().flatMap(engine -> engine.check(context).stream()))
        .filteredOn(finding -> finding.code().equals("NODE-41"))
        .extracting(Finding::seen)
        .containsExactly("app.service (a service)");
  }
}
