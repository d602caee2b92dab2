package io.cairn.engine.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cairn.contract.Health;
import io.cairn.contract.Measured;
import io.cairn.contract.NodeState;
import io.cairn.contract.NotifyMarker;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.name.NodeName;
import io.cairn.view.status.Status;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RehearsalEngineTest {
  private static final String LAYERS =
      """
      vg:   { type: vg, over: /dev/vdb }
      disk: { type: lv, over: vg, size: 1G }
      r0:   { type: drbd, over: disk, nodes: [n1, n2], prefer: n1 }
      data: { type: ext4, over: r0, mount: /var/lib/postgresql }
      db:   { type: service, over: data, unit: postgresql, rehearse: { every: daily } }
      """;
  private static final String PASSED = "passed 1800000000\npassed 14\n";
  private static final String FAILED = "failed 1800086400\nfailed no such library\n";
  private static final String INTERRUPTED =
      "inconclusive 1800172800\ninconclusive it was interrupted\n";

  private final RehearsalEngine engine = new RehearsalEngine();

  private static Stack stack(String layers) {
    return Stack.of(layers)
        .withDrbd(Map.of("r0", "n1"))
        .with(new FileSystemEngine())
        .with(new ServiceEngine());
  }

  private static Stack reporting(String active, String standby) {
    Stack stack = stack(LAYERS);
    stack.node("n1").reply("rehearsal:db", active);
    stack.node("n2").reply("rehearsal:db", standby);
    return stack;
  }

  private static RehearsalReport standby(String reply) {
    var context = reporting("", reply).context();
    return RehearsalReport.of(
            RehearsedWorkload.all(context.cluster()).getFirst(), new NodeName("n2"), context)
        .orElseThrow();
  }

  @Test
  void onlyTheStandbyShowsItsLastResult() {
    var context = reporting(FAILED, PASSED + "packages changed\n").context();

    assertThat(engine.nodeStates(context))
        .extracting(state -> state.node().text(), NodeState::health, NodeState::detail)
        .containsExactly(
            tuple(
                "n2",
                Health.OK,
                "a copy started in 14 s at 2027-01-15T08:00:00Z, before the packages changed"));
    assertThat(engine.measurements(context))
        .extracting(Measured.Measurement::value)
        .containsExactly(1_800_000_000L, 14L);
  }

  @Test
  void aFailureStandsUntilARehearsalPasses() {
    RehearsalReport report = standby(PASSED + FAILED + INTERRUPTED);

    assertThat(report.state().map(NodeState::health)).contains(Health.DEGRADED);
    assertThat(report.findings())
        .extracting(Finding::code, Finding::seen)
        .containsExactly(
            tuple("REHEARSAL-02", "no such library"), tuple("REHEARSAL-03", "it was interrupted"));
  }

  @Test
  void anEarlierPassIsNotTheVerdictOfAnUnfinishedRehearsal() {
    assertThat(standby(PASSED).isConclusive()).isTrue();
    assertThat(standby("").isConclusive()).isFalse();
    assertThat(standby(PASSED + INTERRUPTED).isConclusive()).isFalse();
    assertThat(standby(PASSED + INTERRUPTED + "running yes\n").isConclusive()).isFalse();
    assertThat(standby(PASSED + INTERRUPTED + "running yes\n").findings()).isEmpty();
  }

  @Test
  void theThirdScheduledRehearsalWithoutAVerdictDegrades() {
    assertThat(standby(PASSED + INTERRUPTED + "missed 2\n").state().map(NodeState::health))
        .contains(Health.OK);

    RehearsalReport overdue = standby(PASSED + INTERRUPTED + "missed 3\n");

    assertThat(overdue.state().map(NodeState::health)).contains(Health.DEGRADED);
    assertThat(overdue.findings())
        .extracting(Finding::code, Finding::seen)
        .containsExactly(
            tuple(
                "REHEARSAL-05",
                "3 scheduled rehearsals in a row were inconclusive: it was interrupted"));
    assertThat(engine.check(reporting("missed 3\n", PASSED).context())).isEmpty();
  }

  @Test
  void aFailureDoesNotKeepAnUpgradeFromRepairingIt() {
    Status status = Status.of(reporting("", FAILED).with(engine).context());

    assertThat(status.aspects()).anyMatch(NodeState::isRehearsal);
    assertThat(status.duringUpgrade().aspects()).noneMatch(NodeState::isRehearsal);
  }

  @Test
  void aPassCountsForAnUpgradeOnlyWithTheSamePackages() {
    assertThat(standby(PASSED).isCurrent()).isTrue();
    assertThat(standby("").isCurrent()).isFalse();
    assertThat(standby(PASSED + FAILED).isCurrent()).isFalse();
    assertThat(standby(PASSED + "packages changed\n").isCurrent()).isFalse();
  }

  @Test
  void aVmNeedsAResourceOfItsOwn() {
    String vm =
        LAYERS.replaceAll("(?s)data:.*", "")
            + "web: { type: kvm, over: r0, image: debian/13, rehearse: { every: daily } }\n";
    String onVolume =
        vm.replace("kvm, over: r0", "kvm, over: lv")
            + "in: { type: vg, over: r0 }\nlv: { type: lv, over: in, size: 512M }\n";

    assertThat(RehearsedWorkload.all(stack(vm).context().cluster()))
        .extracting(RehearsedWorkload::files)
        .containsExactly(Optional.empty());
    assertThat(engine.check(stack(onVolume).context().cluster()))
        .extracting(Finding::wanted)
        .containsExactly("a VM directly over a DRBD resource of its own, with two nodes");
  }

  @Test
  void aLeftoverSnapshotDegradesTheActiveNodeToo() {
    assertThat(engine.check(reporting("snapshot vg/cairn-rehearsal-db\n", PASSED).context()))
        .extracting(Finding::code)
        .containsExactly("REHEARSAL-04");
  }

  @Test
  void removesARehearsalThatIsNoLongerDeclared() {
    Stack stack = stack(LAYERS.replace(", rehearse: { every: daily }", ""));
    stack.node("n1").reply(NotifyMarker.PROBE, "rehearsal db.sh\ntimer tidy.sh\n");

    assertThat(Stack.text(engine.plan(stack.context())))
        .containsOnlyOnce("sh /usr/local/lib/cairn/rehearsals/db.sh remove")
        .doesNotContain("tidy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "type: ext4 | type: btrfs | one file system",
        "over: disk | over: /dev/vdc | a 'thin' volume",
        "size: 1G | size: 1G, on: /dev/vdb | a 'thin' volume",
        "db:   { type: service, over: data | 'web: { type: service, over: data, unit: a }\ndb: { type: service, over: [data, web]' | a layer that is over no",
        "data: { type: ext4, over: r0 | 'in: { type: vg, over: r0 }\nlv: { type: lv, over: in, size: 512M }\ndata: { type: ext4, over: lv' | a file system directly"
      })
  void refusesStorageWhoseSnapshotCouldHarmTheRealOne(String from, String to, String wanted) {
    assertThat(engine.check(stack(LAYERS).context().cluster())).isEmpty();
    assertThat(engine.check(stack(LAYERS.replace(from, to)).context().cluster()))
        .singleElement()
        .satisfies(found -> assertThat(found.wanted()).startsWith(wanted));
  }
}
