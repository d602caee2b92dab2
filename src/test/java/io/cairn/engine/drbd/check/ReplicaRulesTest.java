package io.cairn.engine.drbd.check;

import static io.cairn.engine.drbd.DrbdEngineTest.splitBrain;
import static io.cairn.engine.drbd.DrbdEngineTest.states;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.drbd.Nodes;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaRulesTest {
  private static final DrbdEngine ENGINE = new DrbdEngine();
  private static final NodeName N1 = new NodeName("n1");

  private static Stack built() {
    return Nodes.built(ENGINE.plan(Nodes.blank().context()));
  }

  private static List<String> codes(Stack stack) {
    return ENGINE.check(stack.context()).stream().map(Finding::code).toList();
  }

  /** Both have r0's file, and one the disk of another resource. */
  private static Stack foreignDisk() {
    Stack stack = splitBrain();
    stack
        .node("n2")
        .reply(
            "drbd:r0",
            Nodes.resource("5E6F7A8B9C0D1E2E:0000000000000000:0000000000000000:0000000000000000"));
    return stack;
  }

  @Test
  void takesCopiesThatWereNeverOneForNoSplitBrain() {
    assertThat(ENGINE.check(foreignDisk().context()))
        .extracting(Finding::code, Finding::seen)
        .containsExactly(
            tuple(
                "DRBD-44",
                "n1: Primary, /dev/disk/by-id/virtio-store1, last written 2026-11-20T14:11:12Z, last change of role"
                    + " 2026-11-20T14:05:03Z primary, disconnected since 2026-11-20T14:08:00+0000."
                    + " n2: Primary, /dev/disk/by-id/virtio-store1."));
  }

  @Test
  void copiesAllOfTheSideThatIsKeptOverAForeignDisk() {
    Context context = foreignDisk().context();
    Drbd r0 = (Drbd) foreignDisk().layer("r0");
    SplitBrain split = ENGINE.splitBrain(r0, context).orElseThrow();
    Step discard =
        ENGINE.resolve(r0, split, N1, context).stream()
            .filter(step -> step.id().equals("r0/discard@n2"))
            .findFirst()
            .orElseThrow();
    assertThat(discard.commands().stream().map(Command::shown))
        .containsExactly(
            "drbdadm down r0",
            "drbdadm -- --force --ignore-sanity-checks create-md r0/0",
            "sh /usr/local/lib/cairn/drbd.sh up r0");
    assertThat(discard.guards().stream().map(Guard::what))
        .contains(
            "the replica has not changed since it was shown",
            "/dev/disk/by-id/virtio-store1 is the backing disk of r0");
  }

  private static Stack inState(String state, String flags) {
    Stack stack = built();
    stack.node("n1").reply(DrbdFacts.PROC_PROBE, Nodes.proc(state, 12).replace("r-----", flags));
    return stack;
  }

  @ParameterizedTest
  @CsvSource({
    "Connected ro:Primary/Secondary ds:Diskless/UpToDate, Replace the disk",
    "Connected ro:Primary/Secondary ds:Diskless/Inconsistent, Keep this disk",
    "WFConnection ro:Primary/Unknown ds:Diskless/DUnknown, Keep this disk"
  })
  void advisesABlankDiskOnlyBesideACurrentPeer(String state, String advice) {
    assertThat(ENGINE.check(inState("cs:" + state, "r-----").context()))
        .filteredOn(finding -> finding.code().equals("DRBD-25"))
        .singleElement()
        .satisfies(finding -> assertThat(finding.correction()).contains(advice));
  }

  @Test
  void showsSuspendedIoAsFailed() {
    Stack stack = inState("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate", "s-----");
    assertThat(states(stack))
        .startsWith(
            "r0 n1 FAILED primary: UpToDate/UpToDate, connected, I/O suspended [DRBD-45, DRBD-26]");
  }

  /** The target of an interrupted live migration; only Pacemaker's fencing leaves it so. */
  @ParameterizedTest
  @CsvSource({
    "automatic, WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown, false",
    "automatic, Connected ro:Secondary/Primary ds:UpToDate/UpToDate, true",
    "automatic, WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown, true",
    "manual, WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown, true"
  })
  void aDisconnectedSecondaryMayStaySuspended(String failover, String state, boolean isError) {
    Stack stack =
        Stack.file(
                """
                cluster: test
                nodes:
                  n1: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { ipmi: 10.1.9.1, user: u } }
                  n2: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.2, user: u } }
                layers:
                  r0: { type: drbd, over: /dev/disk/by-id/virtio-store1 }
                failover: %s
                """
                    .formatted(failover))
            .with(ENGINE);
    Nodes.built(ENGINE.plan(Nodes.blank().context()), stack);
    stack
        .node("n1")
        .reply(DrbdFacts.PROC_PROBE, Nodes.proc("cs:" + state, 12).replace("r-----", "s-----"));

    assertThat(codes(stack).contains("DRBD-45")).isEqualTo(isError);
  }

  @Test
  void saysWhereAResyncIsPaused() {
    Stack stack = inState("cs:PausedSyncS ro:Primary/Secondary ds:UpToDate/Inconsistent", "r--u--");
    assertThat(states(stack))
        .startsWith(
            "r0 n1 DEGRADED primary: UpToDate/Inconsistent, resync of the peer paused [DRBD-46]");
  }

  @Test
  void partsNodesWhoseNamesBeginAlike() {
    Stack stack =
        Stack.file(
                """
                cluster: test
                nodes:
                  db: { ssh: root@10.1.0.5, address: 10.0.254.1 }
                  db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
                layers:
                  r0: { type: drbd, over: /dev/disk/by-id/virtio-store1 }
                failover: manual
                """)
            .with(ENGINE);
    for (String node : List.of("db", "db2")) {
      String state = "cs:PausedSyncS ro:Primary/Secondary ds:UpToDate/Inconsistent";
      stack
          .node(node)
          .disk("/dev/vdb", "1G")
          .link("/dev/disk/by-id/virtio-store1", "/dev/vdb")
          .reply(DrbdFacts.PROC_PROBE, Nodes.proc(state, 12).replace("r-----", "r--u--"))
          .reply(DrbdFacts.NODE_PROBE, "module 8.4.11\nutils 9.22.0\n")
          .reply("drbd:r0", Nodes.resource("944251C7D134723E:0000000000000000:0:0"));
    }
    assertThat(ENGINE.states(stack.context()))
        .extracting(state -> state.findings().stream().map(Finding::place).toList())
        .containsExactly(
            List.of("r0 on db, /dev/disk/by-id/virtio-store1"),
            List.of("r0 on db2, /dev/disk/by-id/virtio-store1"));
  }

  @Test
  void hasDifferencesCopiedFromAPrimaryOnly() {
    Stack stack = inState("cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate", "r-----");
    stack
        .node("n2")
        .reply(
            DrbdFacts.PROC_PROBE,
            Nodes.proc("cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate"));
    assertThat(ENGINE.check(stack.context()).getFirst().correction())
        .contains(
            "\n  drbdadm primary r0 && drbdadm disconnect r0 && drbdadm connect r0 && drbdadm secondary r0\n");
  }

  @Test
  void knowsTheMetadataOfDrbdNine() {
    Stack stack = Nodes.blank();
    stack
        .node("n2")
        .reply("drbd:r0", "device /dev/vdb 1073741824\nsignature drbd\nids \nformat 9\n");
    assertThat(codes(stack)).containsExactly("DRBD-47");
  }

  @Test
  void warnsOfAKernelWithAnotherModule() {
    Stack stack = built();
    String answer =
        stack.context().facts(N1).orElseThrow().reply(DrbdFacts.NODE_PROBE).orElseThrow().out();
    stack
        .node("n1")
        .reply(
            DrbdFacts.NODE_PROBE,
            answer
                + "kernel 6.1.0-13-amd64 8.4.11\nkernel 6.1.0-18-amd64 9.2.12\nkernel 6.1.0-18-cloud-amd64 \n");
    assertThat(ENGINE.check(stack.context()))
        .extracting(Finding::code, Finding::seen)
        .containsExactly(tuple("DRBD-48", "DRBD 9.2.12 for kernel 6.1.0-18-amd64"));
    assertThat(ENGINE.plan(stack.context())).isEmpty();
  }

  @Test
  void namesAndStartsTheServiceOfTheNetworkThatFailed() {
    Stack stack = built();
    String answer =
        stack.context().facts(N1).orElseThrow().reply(DrbdFacts.NODE_PROBE).orElseThrow().out();
    stack
        .node("n1")
        .reply(
            DrbdFacts.PROC_PROBE,
            Nodes.proc("cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown"));
    stack
        .node("n2")
        .reply(DrbdFacts.NODE_PROBE, answer + "failed networking.service\n")
        .reply(DrbdFacts.PROC_PROBE, new Reply(0, "version: 8.4.11 (api:1/proto:86-101)\n", ""));
    assertThat(ENGINE.check(stack.context()).getFirst().correction())
        .startsWith("The resource is down on n2: networking.service has failed.");
    Step up =
        ENGINE.plan(stack.context()).stream()
            .filter(step -> step.id().equals("r0/up@n2"))
            .findFirst()
            .orElseThrow();
    assertThat(up.why()).isEqualTo("the resource is down: networking.service has failed");
    assertThat(up.commands().getFirst().shown())
        .isEqualTo("systemctl start networking.service || true");
  }

  @Test
  void growsOnlyWhereOneNodeIsPrimary() {
    Stack stack = built();
    for (String node : List.of("n1", "n2")) {
      stack.node(node).disk("/dev/drbd0", "512M");
    }
    assertThat(
            ENGINE.plan(stack.context()).stream()
                .filter(step -> step.id().startsWith("r0/resize@"))
                .map(step -> step.needs().contains(Condition.active(stack.layer("r0").name(), N1))))
        .containsExactly(true, true);
  }
}
