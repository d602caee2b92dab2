package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.app.InspectCluster;
import io.cairn.app.session.AllEngines;
import io.cairn.contract.Context;
import io.cairn.contract.FakePrograms;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.VolumeSnapshots;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.graph.Below;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.operate.Destroy;
import io.cairn.operate.Refusal;
import io.cairn.operate.Snapshots;
import io.cairn.operate.Snapshots.Answer;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.shell.Reply;
import io.cairn.view.explain.Explanation;
import io.cairn.view.explain.ExplanationText;
import io.cairn.view.plan.PlanText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots of volumes and of all copies of a resource, from what real nodes answered. */
class SnapshotsTest {
  static final SnapshotName ALL = new SnapshotName("all2");
  private static final SnapshotName NEW = new SnapshotName("new");
  private static final SnapshotCowSize WHOLE = new SnapshotCowSize.Whole();
  private static final Pattern OFFER = Pattern.compile("cairn snapshot create (\\S+) NAME");

  private final Context deep = recorded("vps/with-snapshots");

  static Context recorded(String scene) {
    try {
      return PlanCasesTest.context(Path.of("src/test/resources/cases/plan").resolve(scene));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  static Answer.Possible possible(Answer answer) {
    assertThat(answer).isInstanceOf(Answer.Possible.class);
    return (Answer.Possible) answer;
  }

  static List<String> ids(Plan plan) {
    return plan.steps().stream().map(Step::id).toList();
  }

  private Snapshots snapshots() {
    return new Snapshots(deep);
  }

  private Layer layer(String name) {
    return deep.cluster().layer(new LayerName(name));
  }

  private String text(Plan plan) {
    return PlanText.withCommands(plan, deep.cluster(), PlanCasesTest.SCREEN);
  }

  @Test
  void explanationOffersASnapshotWhereOneCanBeTaken() {
    for (String scene :
        List.of("vps/with-snapshots", "trio/applied", "growth/applied", "sites/applied")) {
      Context context = recorded(scene);
      for (Layer layer : context.cluster().bottomUp()) {
        Explanation told =
            Explanation.of(
                context.cluster(), layer, InspectCluster.purpose(layer), AllEngines.build());
        Matcher offer = OFFER.matcher(ExplanationText.of(told, PlanCasesTest.SCREEN));
        String named = offer.find() ? offer.group(1) : layer.name().text();
        Answer answer =
            new Snapshots(context)
                .create(context.cluster().layer(new LayerName(named)), NEW, WHOLE);
        assertThat(answer)
            .as("%s in %s", layer.name(), scene)
            .isInstanceOf(offer.hasMatch() ? Answer.Possible.class : Refusal.class);
      }
    }
  }

  @Test
  void allDisksOfAVmAreTakenWhileItIsPaused() throws IOException {
    Context context =
        AlteredCase.withLayer(
            AlteredCase.withReply(
                recorded("lvm/applied"), "n1", "machine:run:web", _ -> "state running"),
            Path.of("src/test/resources/cases/plan/lvm/applied"),
            "web: { type: kvm, over: [DRBDLV1, plain], image: debian/13 }");
    Layer web = context.cluster().layer(new LayerName("web"));

    assertThat(ids(possible(new Snapshots(context).create(web, NEW, WHOLE)).plan()))
        .containsExactly(
            "DRBDLV1/hold@n1",
            "DRBDLV1/snapshot-new@n1",
            "plain/snapshot-new@n1",
            "DRBDLV1/let-go@n1");
  }

  @Test
  void listsEachOnceWhateverLayerIsNamed() {
    List<Snapshot> ofResource = snapshots().of(layer("r0"));
    assertThat(ofResource).hasSize(9).isEqualTo(snapshots().of(layer("DRBDLV1")));
    assertThat(ofResource)
        .filteredOn(snapshot -> snapshot.name().equals(ALL))
        .extracting(Snapshot::node)
        .containsExactly(
            new NodeName("livenode1"), new NodeName("livenode2"), new NodeName("livenode3"));
    assertThat(snapshots().of(layer("shop"))).isEqualTo(snapshots().of(layer("shopdisk")));
    assertThat(snapshots().all()).hasSize(11).doesNotHaveDuplicates();
  }

  @Test
  void allCopiesAreTakenWhileWhatLiesOverThemIsHeldStill() {
    Answer.Possible possible = possible(snapshots().create(layer("r0"), NEW, WHOLE));
    assertThat(ids(possible.plan()))
        .containsExactly(
            "r0/hold@livenode1",
            "r0/drain@livenode1",
            "r0-lower/drain@livenode1",
            "DRBDLV1/snapshot-new@livenode1",
            "DRBDLV1/snapshot-new@livenode2",
            "DRBDLV1/snapshot-new@livenode3",
            "r0/let-go@livenode1");
    assertThat(ids(possible.cleanup())).containsExactly("r0/let-go@livenode1");
    Golden.check("snapshots/create-copies.txt", text(possible.plan()));
  }

  @Test
  void whatLiesDirectlyOnAVolumeIsHeldStillByLvm() {
    Answer.Possible possible = possible(snapshots().create(layer("shop"), NEW, WHOLE));
    assertThat(ids(possible.plan())).containsExactly("shopdisk/snapshot-new@livenode1");
    Golden.check("snapshots/create-volume.txt", text(possible.plan()));
  }

  static Context with(Context before, NodeName node, String probe, UnaryOperator<String> change) {
    NodeFacts facts = before.observed().facts(node).orElseThrow();
    Map<String, Reply> replies = new LinkedHashMap<>(facts.replies());
    replies.computeIfPresent(
        probe, (_, reply) -> new Reply(reply.exit(), change.apply(reply.out()), reply.err()));
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>(before.observed().nodes());
    nodes.put(
        node,
        new NodeSurvey.Answered(
            new NodeFacts(facts.system(), facts.blocks(), facts.mounts(), replies)));
    return Context.of(before.cluster(), new Observed(nodes), before.engines());
  }

  @Test
  void aVolumeGoesBackBetweenStopAndStart() {
    Answer.Possible possible =
        possible(snapshots().restore(layer("shopdata"), new SnapshotName("s2")));
    assertThat(ids(possible.plan()))
        .containsExactly(
            "shop/stop@livenode1",
            "shopdata/unmount@livenode1",
            "shopdisk/restore-s2@livenode1",
            "shopdata/mount@livenode1",
            "shop/start@livenode1");
    assertThat(possible.rest()).isEmpty();
    Golden.check("snapshots/restore-volume.txt", text(possible.plan()));
  }

  @Test
  void whatIsNotThinCanBeginWithLessRoomAndGrow() {
    Context growth = recorded("growth/applied");
    Layer volume = growth.cluster().layer(new LayerName("homelv"));
    SnapshotCowSize some = new SnapshotCowSize.Growing(Size.mebibytes(30));
    Plan plan = possible(new Snapshots(growth).create(volume, NEW, some)).plan();
    assertThat(ids(plan))
        .containsExactly(
            "lvm/let-snapshots-grow@left",
            "lvm/let-snapshots-grow@right",
            "r0/hold@left",
            "r0/drain@left",
            "homelv/snapshot-new@left",
            "homelv/snapshot-new@right",
            "r0/let-go@left");
    Golden.check(
        "snapshots/create-growing.txt",
        PlanText.withCommands(plan, growth.cluster(), PlanCasesTest.SCREEN));
    Plan all =
        possible(
                new Snapshots(growth)
                    .create(volume, NEW, new SnapshotCowSize.Growing(Size.mebibytes(1024))))
            .plan();
    assertThat(ids(all)).doesNotContain("lvm/let-snapshots-grow@left");
    assertThat(text(all)).contains("--extents 100%ORIGIN").doesNotContain("monitored by dmeventd");
    assertThat(refused(snapshots().create(layer("shop"), NEW, some)).why())
        .isEqualTo(
            "shopdisk is a thin volume: its snapshots allocate space from the pool as needed.");
  }

  /** It has to grow there too after a move. */
  @Test
  void snapshotsAreLetGrowWhereverTheVolumeCanMove() {
    Context sites = recorded("sites/applied");
    Layer volume =
        sites.cluster().bottomUp().stream()
            .filter(layer -> layer instanceof LogicalVolume)
            .filter(layer -> sites.cluster().mobility(layer).resource().isPresent())
            .findFirst()
            .orElseThrow();
    SnapshotCowSize some = new SnapshotCowSize.Growing(Size.mebibytes(8));
    assertThat(ids(possible(new Snapshots(sites).create(volume, NEW, some)).plan()))
        .filteredOn(id -> id.startsWith("lvm/let-snapshots-grow@"))
        .hasSize(sites.cluster().nodesOf(volume).size())
        .hasSizeGreaterThan(1);
  }

  @Test
  void whatMayBeLostHoldsNoSnapshotsOfWhatLiesElsewhere() {
    Context single = recorded("lvm/applied");
    SnapshotCowSize some = new SnapshotCowSize.Growing(Size.mebibytes(1024));
    assertThat(text(possible(create(single, some)).plan()))
        .contains("-- VG1/cachedlv /dev/disk/by-id/virtio-hdd\n");
    assertThat(refused(create(single, WHOLE)).why())
        .startsWith("VG1 on n1 has ")
        .contains(" free on /dev/disk/by-id/virtio-hdd, and a snapshot of cachedlv needs up to ");
    assertThat(text(possible(create(deep, some)).plan()))
        .contains(":hdd'\n")
        .doesNotContain(":ssd");
    assertThat(text(possible(create(deep, WHOLE)).plan()))
        .contains(
            "-- VG1/cachedlv '/dev/disk/by-id/md-name-livenode1\\:hdd' '/dev/disk/by-id/md-name-livenode1\\:ssd'\n");
  }

  private static Answer create(Context context, SnapshotCowSize room) {
    return new Snapshots(context)
        .create(context.cluster().layer(new LayerName("cachedlv")), NEW, room);
  }

  /** One with 20 MiB after 60 MiB were written (LVM 2.03.16), as lvs(8) shows it. */
  private static Context withSnapshot(String attributes, String used) {
    return with(
        withStuckSnapshot(attributes, used),
        new NodeName("left"),
        "lvm:settings",
        out ->
            out.replace("snapshot_autoextend_threshold=100", "snapshot_autoextend_threshold=50"));
  }

  /** As it is where nobody lets snapshots grow. */
  private static Context withStuckSnapshot(String attributes, String used) {
    String row =
        """
        {"vg_name":"data", "lv_name":"homelv.small", "lv_uuid":"nz5yAc", "lv_attr":"%s", "lv_size":"20971520", \
        "segtype":"linear", "lv_tags":"cairn-snapshot,cairn-taken:2026-12-18T17:14:11Z,cairn:cases-growth", \
        "origin":"homelv", "data_percent":"%s", "chunk_size":"4096", "devices":"/dev/disk/by-id/virtio-store(96)"},
        """
            .formatted(attributes, used);
    return with(
        with(
            recorded("growth/applied"),
            new NodeName("left"),
            "lvm:lvs",
            out ->
                out.replace(
                    "{\"vg_name\":\"data\", \"lv_name\":\"maillv\"",
                    row + "{\"vg_name\":\"data\", \"lv_name\":\"maillv\"")),
        new NodeName("left"),
        "lvm:vgs",
        out -> out.replace("\"vg_free_count\":\"159\"", "\"vg_free_count\":\"2\""));
  }

  @Test
  void aSnapshotThatOverflowsAfterTheSurveyStopsTheRestore(@TempDir Path directory)
      throws IOException {
    Context surveyed = withSnapshot("swi-a-s---", "99.00");
    String check =
        new VolumeSnapshots(
                surveyed.cluster().layer(new LayerName("homelv")), new NodeName("left"), surveyed)
            .verify(new SnapshotName("small"))
            .orElseThrow()
            .checks()
            .getFirst()
            .test()
            .toShell();
    FakePrograms node = new FakePrograms(directory);
    assertThat(node.with("lvs", "echo '  swi-a-s---'").run(check)).isEmpty();
    assertThat(node.with("lvs", "echo '  swi-I-s---'").run(check)).endsWith("exit 1");
  }

  @Test
  void aFullSnapshotIsLostAndSaysSo() {
    Context full = withSnapshot("swi-I-s---", "100.00");
    Layer volume = full.cluster().layer(new LayerName("homelv"));
    assertThat(new Snapshots(full).of(volume))
        .extracting(Snapshot::room)
        .containsExactly(
            Optional.of(
                new Snapshot.Space(
                    Size.mebibytes(20), Optional.of(100.0), Snapshot.Validity.LOST)));
    assertThat(Planner.plan(full).findings())
        .contains(
            Finding.warning(Code.LVM_SNAPSHOT_INVALID)
                .at(Location.on(new NodeName("left"), "data/homelv.small"))
                .saw("more changes than fit into its 20 MiB", "enough space for the changes")
                .because(
                    "LVM invalidates a snapshot that is full. The origin volume is intact.",
                    "Delete the snapshot: cairn snapshot delete homelv small"));
  }

  @Test
  void tellsWhenASnapshotCannotGrowAnyMore() {
    assertThat(Planner.plan(withSnapshot("swi-a-s---", "61.20")).findings())
        .contains(
            Finding.warning(Code.LVM_SNAPSHOT_CANNOT_GROW)
                .at(Location.on(new NodeName("left"), "data/homelv.small"))
                .saw(
                    "61 % of 20 MiB used, and 2 extents (8 MiB) free in data",
                    "free space to extend the snapshot by half")
                .because(
                    "When the snapshot is full it becomes invalid; the origin volume is not affected.",
                    "Add devices to data, or delete unneeded volumes, for example: cairn snapshot"
                        + " delete homelv small"));
    assertThat(Planner.plan(withSnapshot("swi-a-s---", "49.00")).findings())
        .extracting(Finding::code)
        .doesNotContain("LVM-48", "LVM-49");
    assertThat(Planner.plan(withStuckSnapshot("swi-a-s---", "49.00")).findings())
        .extracting(Finding::code)
        .contains("LVM-49")
        .doesNotContain("LVM-48");
  }

  @Test
  void deletesOnlyWhatIsTaggedAsASnapshot() {
    Answer.Possible possible = possible(snapshots().delete(layer("r0"), ALL));
    assertThat(ids(possible.plan()))
        .containsExactly(
            "DRBDLV1/delete-snapshot-all2@livenode1",
            "DRBDLV1/delete-snapshot-all2@livenode2",
            "DRBDLV1/delete-snapshot-all2@livenode3");
    Golden.check("snapshots/delete.txt", text(possible.plan()));
  }

  @Test
  void destroyingAVolumeTakesItsSnapshotsAlong() {
    Set<LayerName> group = Set.of(new LayerName("shopdisk"));
    Context may = new Context(deep.cluster(), deep.observed(), deep.engines(), group);
    Plan plan = ((Destroy.Feasibility.Possible) Destroy.plan(may, group, group)).plan();
    assertThat(plan.steps())
        .extracting(Step::intent)
        .contains(
            "Remove logical volume DRBDVG2/shopdisk with its data and its snapshots"
                + " shopdisk.s1, shopdisk.s2");
  }

  @Test
  void copiesWhatASnapshotHoldsToAFileSystemOfItsOwn() {
    LayerName volume = new LayerName("old-disk");
    FileSystem shopdata = (FileSystem) layer("shopdata");
    FileSystem old =
        new FileSystem(
            new LayerName("old"),
            new Below.OnLayer(volume),
            List.of(),
            shopdata.format(),
            "/srv/old",
            List.of(),
            List.of());
    Optional<SnapshotName> from = Optional.of(new SnapshotName("s2"));
    Golden.check(
        "snapshots/clone-volume.txt",
        text(possible(snapshots().clone(shopdata, old, volume, from)).plan()));
    assertThat(refused(snapshots().clone(shopdata, old, new LayerName("vps"), from)).why())
        .isEqualTo("The cluster file has a layer vps already.");
    assertThat(refused(snapshots().clone(shopdata, old, volume, Optional.of(NEW))).why())
        .isEqualTo("shopdata has no snapshot new.");
  }

  @Test
  void aPoolWithAVolumeThatTheFileDoesNotKnowIsNotDestroyed() {
    Set<LayerName> pool = Set.of(new LayerName("vps"));
    Context other =
        with(
            deep,
            new NodeName("livenode1"),
            "lvm:lvs",
            said ->
                said.replace("\"shopdisk.s1\"", "\"shopdisk.old.s1\"")
                    .replace("\"shopdisk.s2\"", "\"mine\""));
    Context may = new Context(other.cluster(), other.observed(), other.engines(), pool);
    assertThat(Destroy.plan(may, pool, pool))
        .isEqualTo(new Destroy.Feasibility.Unnamed(Set.of("DRBDVG2/mine on livenode1")));
  }

  static Refusal refused(Answer answer) {
    assertThat(answer).isInstanceOf(Refusal.class);
    return (Refusal) answer;
  }

  @Test
  void refusesTheNameOfASchedule() {
    assertThat(
            snapshots()
                .create(layer("shopdisk"), new SnapshotName("every-1h-20261127T090000Z"), WHOLE))
        .isEqualTo(
            new Refusal(
                "Names that begin with 'every-1h-20261127T090000Z' are reserved for scheduled snapshots.",
                "Choose another name."));
  }

  @Test
  void refusesANameThatIsThere() {
    assertThat(refused(snapshots().create(layer("r0"), ALL, WHOLE)).why())
        .isEqualTo("DRBDLV1 has a snapshot all2 already, on livenode1.");
  }

  @Test
  void refusesANameThatLvmKeepsForItself() {
    assertThat(refused(snapshots().create(layer("shop"), new SnapshotName("x_tdata"), WHOLE)).why())
        .isEqualTo("LVM reserves names with '_tdata' for its internal volumes.");
  }

  @Test
  void saysWhichSnapshotsThereAre() {
    Refusal refused = refused(snapshots().restore(layer("shop"), NEW));
    assertThat(refused.why()).isEqualTo("shop has no snapshot new.");
    assertThat(refused.correction()).isEqualTo("It has s1, s2");
  }

  @Test
  void refusesTheNameOfWhatANodeTakesBeforeAResync() {
    assertThat(refused(snapshots().create(layer("r0"), SnapshotTags.BEFORE_RESYNC, WHOLE)).why())
        .isEqualTo(
            "The name before-resync is reserved for the snapshot that a node takes"
                + " automatically before a resync.");
  }

  @Test
  void showsAndDeletesWhatANodeTookBeforeAResyncButDoesNotGoBackToIt() {
    Context running = recorded("resync/running");
    Snapshots snapshots = new Snapshots(running);
    Layer resource = running.cluster().layer(new LayerName("r0"));
    assertThat(snapshots.of(resource))
        .containsExactly(
            new Snapshot(
                new LayerName("docs"),
                SnapshotTags.BEFORE_RESYNC,
                new NodeName("right"),
                "2026-11-27T10:01:52Z",
                Optional.empty(),
                Optional.empty()));
    assertThat(ids(possible(snapshots.delete(resource, SnapshotTags.BEFORE_RESYNC)).plan()))
        .containsExactly("docs/delete-snapshot-before-resync@right");
    assertThat(refused(snapshots.restore(resource, SnapshotTags.BEFORE_RESYNC)).why())
        .isEqualTo(
            "before-resync of docs exists on one replica only; the other replicas have no"
                + " snapshot of the same point in time.");
  }

  @Test
  void refusesCopiesOfWhichOneIsMissing() {
    assertThat(
            refused(
                    snapshots()
                        .restore(layer("r0"), new SnapshotName("before-restore-20260101T000000Z")))
                .why())
        .contains("has no snapshot");
  }

  @Test
  void refusesWhatHasNone() {
    assertThat(refused(snapshots().create(layer("pool"), NEW, WHOLE)).why())
        .isEqualTo("pool is of type thinpool, which has no snapshots.");
    Refusal overResource =
        refused(
            new Snapshots(recorded("trio/applied"))
                .create(
                    recorded("trio/applied").cluster().layer(new LayerName("data")), NEW, WHOLE));
    assertThat(overResource.why())
        .isEqualTo("data is ext4, which has no snapshots, and is not over an LVM volume.");
    assertThat(overResource.correction())
        .isEqualTo("Put it on btrfs, or over a volume (lv, thin).");
  }

  @Test
  void refusesWhereTheCopiesAreNoVolumes() {
    Context trio = recorded("trio/applied");
    assertThat(
            refused(
                    new Snapshots(trio)
                        .create(trio.cluster().layer(new LayerName("r0")), NEW, WHOLE))
                .why())
        .isEqualTo(
            "r0-lower is backed by /dev/disk/by-id/virtio-store on near1, which has no snapshots.");
  }

  @Test
  void refusesWhileANodeIsSilent() {
    SequencedMap<NodeName, NodeSurvey> nodes = new LinkedHashMap<>(deep.observed().nodes());
    nodes.put(new NodeName("livenode3"), new NodeSurvey.Unreachable("no route to host"));
    Context silent = Context.of(deep.cluster(), new Observed(nodes), deep.engines());
    assertThat(refused(new Snapshots(silent).create(layer("r0"), NEW, WHOLE)).why())
        .isEqualTo("livenode3 does not answer: no route to host");
  }

  @Test
  void aWorkloadDoesNotRollBackItsNeighbor() throws IOException {
    Context context =
        AlteredCase.withLayer(
            recorded("lvm/applied"),
            Path.of("src/test/resources/cases/plan/lvm/applied"),
            "a: { type: service, over: d, unit: a }\n  b: { type: service, over: d, unit: b }");

    assertThat(new Snapshots(context).restore(context.cluster().layer(new LayerName("a")), NEW))
        .isEqualTo(
            new Refusal(
                "the snapshot would also roll back the data of b.",
                "To restore them together, name their volume: data-1"));
  }

  @Test
  void aWorkloadDoesNotDeleteTheSnapshotOfItsNeighbor() throws IOException {
    Context context =
        AlteredCase.withLayer(
            recorded("lvm/applied"),
            Path.of("src/test/resources/cases/plan/lvm/applied"),
            "a: { type: service, over: d, unit: a }\n  b: { type: service, over: d, unit: b }");

    assertThat(new Snapshots(context).delete(context.cluster().layer(new LayerName("a")), NEW))
        .isEqualTo(
            new Refusal(
                "a shares its snapshots with b.",
                "To delete the snapshot for all of them, name their volume: data-1"));
  }
}
