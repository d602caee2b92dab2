package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.ScratchRoot;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.survey.EditedCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessBlockTest {
  private static final NodeName DB1 = new NodeName("db1");
  private static final String DROP_IN =
      "/etc/systemd/system/corosync-qnetd.service.d/cairn-block-db1@ha.conf";
  private static final String MARKER = "/run/cairn/unapplied/db1@ha.block";

  /** Edits the recorded healthy cluster; these nodes do not answer. */
  private static WitnessBlock seen(Path folder, UnaryOperator<String> edit, String... off)
      throws IOException {
    Context context = EditedCase.of("automatic/witness", folder, (_, text) -> edit.apply(text));
    SequencedMap<NodeName, Observed.NodeSurvey> nodes =
        new LinkedHashMap<>(context.observed().nodes());
    for (String node : off) {
      nodes.put(new NodeName(node), new Observed.NodeSurvey.Unreachable("No route to host"));
    }
    return new WitnessBlock(Context.of(context.cluster(), new Observed(nodes), context.engines()));
  }

  private static String overruled(String text) {
    return text.replace(
        "<node id=\"1\" uname=\"db1\"/>",
        "<node uname='db1'><nvpair name='cairn-behind-r0'/><nvpair name='cairn-overruled-r0'/></node>");
  }

  private static String blocked(String text) {
    return text.replaceFirst("= pacemaker:witness\n.*\n.*\n", "$0| DropInPaths=" + DROP_IN + "\n");
  }

  private static String interrupted(String text) {
    return text.replaceFirst("= pacemaker:witness\n.*\n.*\n", "$0| Unapplied= " + MARKER + "\n");
  }

  @Test
  void anInterruptedBlockCountsAsMissing(@TempDir Path one, @TempDir Path other)
      throws IOException {
    WitnessBlock whole = seen(one, text -> blocked(overruled(text)), "db1");
    assertThat(whole.findings()).isEmpty();
    assertThat(whole.unblocked(List.of(DB1))).isEmpty();

    WitnessBlock block = seen(other, text -> interrupted(blocked(overruled(text))), "db1");
    assertThat(block.findings()).extracting(Finding::code).containsExactly("HA-28");
    assertThat(block.unblocked(List.of(DB1))).containsExactly(DB1);
    assertThat(block.steps()).extracting(Step::id).containsExactly("witness/block-db1@arbiter");
  }

  @Test
  void anInterruptedLiftIsRepeated(@TempDir Path folder) throws IOException {
    assertThat(Planner.plan(seen(folder, WitnessBlockTest::interrupted).context()).plan().steps())
        .extracting(Step::id)
        .containsExactly("witness/unblock-db1@arbiter");
  }

  @Test
  void aMissingBlockIsReportedAndRestored(@TempDir Path folder) throws IOException {
    WitnessBlock block = seen(folder, WitnessBlockTest::overruled, "db1");
    assertThat(block.findings()).extracting(Finding::code).containsExactly("HA-28");
    assertThat(block.steps()).extracting(Step::id).containsExactly("witness/block-db1@arbiter");
  }

  @Test
  void anAbsentWitnessGetsNoStep(@TempDir Path folder) throws IOException {
    WitnessBlock block = seen(folder, WitnessBlockTest::overruled, "db1", "arbiter");
    assertThat(block.findings()).extracting(Finding::code).containsExactly("HA-28");
    assertThat(block.block(List.of(DB1))).isEmpty();
  }

  @Test
  void aBlockIsLiftedOnlyBesideReplicasInSync(@TempDir Path one, @TempDir Path other)
      throws IOException {
    assertThat(
            seen(
                    one,
                    text ->
                        blocked(text).replace("ds:UpToDate/UpToDate", "ds:Inconsistent/UpToDate"))
                .steps())
        .isEmpty();
    assertThat(Planner.plan(seen(other, WitnessBlockTest::blocked).context()).plan().steps())
        .extracting(Step::id)
        .containsExactly("witness/unblock-db1@arbiter");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "::ffff:10.1.0.6; 0; 0; IPAddressDeny=10.0.254.1 IPAddressDeny=10.1.0.5",
        "192.0.2.1; 0; 0; a node connects from 192.0.2.1, which is not its own address in the cluster file exit 1",
        "10.1.0.6; 1; 0; systemd cannot filter addresses on this host exit 1",
        "10.1.0.6; 0; 1; systemd does not apply the filter to the running corosync-qnetd exit 1"
      })
  void aBlockThatWouldNotWorkIsNotWritten(
      String client,
      int filterTest,
      int daemonTest,
      String result,
      @TempDir Path folder,
      @TempDir Path root)
      throws IOException {
    Step step = seen(folder, text -> text).block(List.of(DB1)).getFirst();
    assertThat(
            new ScratchRoot(root)
                .run(
                    """
        PATH=/usr/local:$PATH
        cd /usr/local
        echo 'echo "$2 STREAM"' > getent
        printf '%%s\\n' "printf '    Client address:\\t\\t%s:4711\\n'" > corosync-qnetd-tool
        echo 'exit %d' > systemd-run
        echo 'exit %d' > bash
        : > systemctl
        : > findmnt
        chmod +x ./*
        trap 'grep -s ^IP %s || :; [ ! -e %s ] || echo marker' EXIT
        %s
        """
                        .formatted(
                            client,
                            filterTest,
                            daemonTest,
                            DROP_IN,
                            MARKER,
                            step.commands().getFirst().toShell())))
        .isEqualToNormalizingWhitespace(result);
  }
}
