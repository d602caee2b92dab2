package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationTimeoutsTest {
  @ParameterizedTest
  @CsvSource({
    "600s, 4100ms, 600s",
    "600s, 299999ms, 600s",
    // once that slow: it may take twice as long the next time
    "600s, 301000ms, 660s",
    // one that was given up
    "600s, 600012ms, 1200s",
    // the last one was quick, one before was not
    "1200s, 4100ms, 1200s",
    // shorter than is safe, by whomever
    "20s, 4100ms, 600s",
    "'', '', 600s",
    "-5s, soon, 600s",
  })
  void followFromWhatWasSeen(String there, String took, String limit) {
    CibElement configuration =
        CibElement.parse(
                "<configuration><op id=\"cairn-r0-start\" timeout=\"%s\"/></configuration>"
                    .formatted(there))
            .orElseThrow();
    // as crm_mon 2.1.5 prints it, without what is not read
    CibElement status =
        CibElement.parse(
                """
                <pacemaker-result>
                  <node_history>
                    <node name="db1">
                      <resource_history id="cairn-r0">
                        <operation_history task="probe" exec-time="900000ms"/>
                        <operation_history task="start" exec-time="%s"/>
                      </resource_history>
                    </node>
                  </node_history>
                </pacemaker-result>
                """
                    .formatted(took))
            .orElseThrow();
    OperationTimeouts limits =
        OperationTimeouts.of(
            List.of(
                new PacemakerFacts(Set.of(), Optional.empty(), Optional.empty()),
                new PacemakerFacts(Set.of(), Optional.of(configuration), Optional.of(status))));

    assertThat(limits.limit("cairn-r0", "start", 600) + "s").isEqualTo(limit);
    assertThat(limits.limit("cairn-r0", "stop", 300)).isEqualTo(300);
  }
}
