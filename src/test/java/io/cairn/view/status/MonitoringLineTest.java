package io.cairn.view.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.view.ErpStatus;
import io.cairn.view.status.MonitoringLine.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class MonitoringLineTest {
  private static void says(Status status, State state, String text) {
    assertThat(MonitoringLine.of(status)).isEqualTo(new MonitoringLine(state, text));
  }

  @Test
  void tellsHowFullLayersAre() {
    says(
        ErpStatus.healthy(),
        State.OK,
        "CAIRN OK - erp: healthy | 'node1/store1'=43% 'node2/store2'=7%");
  }

  @Test
  void lostRedundancyIsAWarningWithHowFarTheCopyIs() {
    says(
        ErpStatus.resyncing(),
        State.WARNING,
        "CAIRN WARNING - erp: degraded: r0 is resyncing to node2 (43 %, 12 MiB/s, 2 min left)"
            + " | 'node2/r0_copied'=43% 'node1/store1'=43% 'node2/store2'=7%");
  }

  @Test
  void whatIsNotThereIsCritical() {
    says(ErpStatus.notBuilt(), State.CRITICAL, "CAIRN CRITICAL - erp: not built yet");
  }

  @Test
  void aChangeAtWorkDoesNotHideWhatFails() {
    assertThat(MonitoringLine.of(ErpStatus.beingChanged()).state()).isEqualTo(State.CRITICAL);
  }

  @Test
  void nothingIsKnownWhereNoNodeAnswers() {
    Status lost = ErpStatus.nodeLost();
    NodeSurvey silent = new NodeSurvey.Unreachable("timed out\nafter 15 s");
    says(
        new Status(
            lost.cluster(), ErpStatus.observed(silent, silent), List.of(), List.of(), List.of()),
        State.UNKNOWN,
        "CAIRN UNKNOWN - erp: no node answers: node1: timed out; node2: timed out");
  }

  @Test
  void isOneLineWithOneBar() {
    assertThat(MonitoringLine.unknown("a|b\n  c\n").text()).isEqualTo("CAIRN UNKNOWN - a/b c");
  }

  @Test
  void anUnknownLayerDoesNotHideAMissingOne() {
    Status absent = ErpStatus.notBuilt();
    List<LayerState> known =
        List.of(ErpStatus.healthy().layers().getFirst(), absent.layers().getLast());
    Status status = new Status(absent.cluster(), absent.observed(), known, List.of(), List.of());

    assertThat(Verdict.of(status).health()).isEqualTo(Health.UNKNOWN);
    assertThat(MonitoringLine.of(status).state()).isEqualTo(State.CRITICAL);
  }
}
