package io.cairn.plan;

import static io.cairn.plan.OmissionTest.applied;
import static io.cairn.plan.OmissionTest.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedUser;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.operate.Refusal;
import io.cairn.operate.Snapshots;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster file that leaves a layer out, and also changes something that this layer needs. */
final class OmittedAndEditedTest {
  private static Context seen(String name, UnaryOperator<ClusterTree> edit, Path scratch)
      throws Exception {
    ClusterTree file = file(name);
    return applied(name, file, scratch).seenWith(edit.apply(file).cluster().orElseThrow());
  }

  private static List<String> refusals(Context context) {
    return context.engines().all().stream()
        .flatMap(engine -> engine.check(context).stream())
        .filter(finding -> finding.code().equals("NODE-41"))
        .map(Finding::toString)
        .toList();
  }

  /** The layers to leave out, the layers to declare, and a part of the refusal. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          automatic/witness | data | r0: { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], primaries: 2 } | two primaries
          growth/applied | homelv | new: { type: lv, over: data, size: 128M, was: homelv } | renamed volume
          growth/applied | r0 | other: { type: ext4, over: /dev/disk/by-id/virtio-x, nodes: [right], mount: /srv/home } | with its mount point
          machine/applied | r0 | disk: { type: thin, over: pool, size: 10G, snapshots: { every: 1h, keep: 2 } } | snapshots are not taken
          database/applied | db | data: { type: ext4, over: r0, mount: /srv/other } | not declared any more
          vps/with-snapshots | shopdata | lun0: { type: iscsi, over: [shopdisk, ip], initiators: ["iqn.2026-01.com.example:host1"] } | iSCSI initiator
          vps/with-snapshots | shopdata | boot: { type: thin, over: vps, size: 4G }, vm: { type: kvm, over: [boot, shopdisk], image: debian/13 } | vm would write
          """)
  void isRefused(String name, String omitted, String layers, String why, @TempDir Path scratch)
      throws Exception {
    Context edited =
        seen(name, file -> file.withoutLayer(omitted).with("layers: { " + layers + " }"), scratch);

    assertThat(refusals(edited)).anyMatch(refusal -> refusal.contains(why));
    assertThat(refusals(seen(name, file -> file.withoutLayer(omitted), scratch)))
        .noneMatch(refusal -> refusal.contains(why));
  }

  @ParameterizedTest
  @CsvSource({"r0, true", "r1, false"})
  void theBackingVolumeOfAnOmittedResourceNeitherGrowsNorGetsASnapshot(
      String omitted, boolean isRefused, @TempDir Path scratch) throws Exception {
    Context context =
        seen(
            "growth/applied",
            file ->
                file.withoutLayer(omitted)
                    .with("layers: { homelv: { type: lv, over: data, size: 192M } }"),
            scratch);
    Snapshots.Answer snapshot =
        new Snapshots(context)
            .create(
                context.cluster().layer(new LayerName("homelv")),
                new SnapshotName("new"),
                new SnapshotCowSize.Whole());

    assertThat(OmittedUser.outgrownBy(AppliedFiles.steps(context), context).isPresent())
        .isEqualTo(isRefused);
    assertThat(snapshot instanceof Refusal(var why, _) && why.contains("not in the cluster file"))
        .isEqualTo(isRefused);
  }

  /** The nodes have an hourly and a daily schedule. */
  @ParameterizedTest
  @CsvSource({"true, active, 0", "true, inactive, 1", "true, '', 1", "false, active, 2"})
  void eachNodeRunsTheDeclaredSchedulesBelowAnOmittedResource(
      boolean hourly, String peersTimer, int refused, @TempDir Path scratch) throws Exception {
    String disk =
        "layers: { disk: { type: thin, over: pool, size: 10G, snapshots: [%s{ every: 1d, keep: 7 }] } }";
    ClusterTree both = file("machine/applied").with(disk.formatted("{ every: 1h, keep: 2 }, "));
    ClusterTree edited = hourly ? both : file("machine/applied").with(disk.formatted(""));
    String timer = "Id=cairn-snapshots-disk.timer\nActiveState=";
    Context context =
        applied("machine/applied", both, scratch)
            .withReply(new NodeName("host1"), "snapshots:timers", _ -> timer + "active")
            .withReply(
                new NodeName("host2"),
                "snapshots:timers",
                _ -> peersTimer.isEmpty() ? "" : timer + peersTimer)
            .seenWith(edited.withoutLayer("r0").cluster().orElseThrow());

    assertThat(refusals(context))
        .filteredOn(it -> it.contains("snapshots are not taken"))
        .hasSize(refused);
  }

  @ParameterizedTest
  @CsvSource({"r0, 0", "other, 1"})
  void anOmittedResourceWithoutAPrimitiveHasNoFailoverUnlessItIsStacked(
      String stacked, int warnings, @TempDir Path scratch) throws Exception {
    NodeName db1 = new NodeName("db1");
    ClusterTree file = file("automatic/witness");
    AppliedFiles nodes =
        applied("automatic/witness", file, scratch)
            .withReply(
                db1,
                "pacemaker:simulation",
                _ -> "<result><fencing_action target=\"db1\"/></result>")
            .withReply(
                db1,
                "file:/usr/lib/ocf/resource.d/cairn/stack",
                agent -> agent + " exec env upper=" + stacked + " stack=");
    for (NodeName node : List.of(db1, new NodeName("db2"))) {
      for (String probe : List.of("pacemaker:status", "pacemaker:configuration")) {
        nodes = nodes.withReply(node, probe, xml -> xml.replace("cairn-r0", "cairn-r1"));
      }
    }
    ClusterTree other =
        file.withoutLayer("r0")
            .with(
                "layers: { r1: { type: drbd, over: /dev/disk/by-id/virtio-more, nodes: [db1, db2] } }");

    assertThat(Planner.findings(nodes.seenWith(other.cluster().orElseThrow())))
        .filteredOn(finding -> finding.code().equals("HA-30"))
        .hasSize(warnings);
  }

  @Test
  void standbyDoesNotMoveAResourceThatPacemakerNeverGot(@TempDir Path scratch) throws Exception {
    Context context =
        seen("growth/applied", file -> file.withoutLayer("r0").with(Failover.AUTOMATIC), scratch);

    assertThat(PacemakerOperations.whyOmittedResourceStays(new NodeName("left"), context))
        .contains("r0 (a DRBD resource) would stay active on left");
  }
}
