package io.cairn.engine.drbd.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.graph.Drbd;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResyncRateTest {
  private static final String BUILT =
      """
      file aa11 /etc/drbd.d/r0.res
      | # Managed by Cairn. Changes here are overwritten; change the cluster file.
      | resource r0 {
      |   disk {
      |     c-max-rate 35M;
      |   }
      | }
      """;

  private static Stack nodes(String more, String files) {
    Stack stack =
        Stack.of("r0: { type: drbd, over: /dev/disk/by-id/x, nodes: [n1, n2]" + more + " }")
            .with(new DrbdEngine());
    for (String node : new String[] {"n1", "n2"}) {
      stack.node(node).reply(DrbdFacts.FILES_PROBE, files);
    }
    return stack;
  }

  private static ResyncRate rate(String more, String files) {
    Stack stack = nodes(more, files);
    Context context = stack.context();
    return ResyncRate.of((Drbd) stack.layer("r0"), context);
  }

  /** A line of 10 Mbit/s carries 1,220 KiB per second. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                               | 35M   | 3584",
        "', rate: 4M'                     | 4M    | 1024",
        "', link: wan'                    | 1M    | 102",
        "', link: { n2: wan }'            | 1M    | 102",
        "', link: wan, rate: 4M'          | 4M    | 409",
        "', link: wan, rate: { n2: 400K }'| 400K  | 40",
      })
  void lineToAnotherSiteGetsNoMoreThanTheFileSays(String more, String most, long inUse) {
    ResyncRate rate = rate(more, "");
    assertThat(rate.text()).isEqualTo(most);
    assertThat(rate.reserved()).isEqualTo(inUse);
  }

  @Test
  void resourceThatIsBuiltKeepsItsRateAndGivesWayWhileInUse() {
    ResyncRate rate = rate(", link: wan", BUILT);
    assertThat(rate.text()).isEqualTo("35M");
    assertThat(rate.reserved()).isEqualTo(250);
  }

  @Test
  void askForTheRateOfALineToAnotherSite() {
    assertThat(new DrbdEngine().check(nodes(", link: wan", "").context().cluster()))
        .extracting(Finding::code)
        .containsExactly("DRBD-06");
    assertThat(new DrbdEngine().check(nodes(", link: wan, rate: 4M", "").context().cluster()))
        .isEmpty();
    assertThat(new DrbdEngine().check(nodes("", "").context().cluster())).isEmpty();
  }

  private static ResyncRate large(int megabits, String first, String second) {
    Stack stack = nodes("", first);
    stack.node("n2").reply(DrbdFacts.FILES_PROBE, second);
    for (String node : new String[] {"n1", "n2"}) {
      stack
          .node(node)
          .disk("/dev/disk/by-id/x", "4T")
          .reply(DrbdFacts.NODE_PROBE, "link eth1 " + megabits + "\n");
    }
    return ResyncRate.of((Drbd) stack.layer("r0"), stack.context());
  }

  @ParameterizedTest
  @CsvSource({"-1, 107M, 8000", "1000, 107M, 8000", "10000, 1072M, 54887", "100000, 2560M, 131072"})
  void aLargeDiskGetsMostOfTheLinkWhetherNewOrBuilt(int megabits, String most, long buffers) {
    ResyncRate rate = large(megabits, "", "");
    assertThat(rate.text()).isEqualTo(most);
    assertThat(rate.buffers()).isEqualTo(buffers);
    assertThat(rate.reserved()).isEqualTo(rate.initial()).isLessThan(rate.kibibytes() / 3);
    assertThat(large(megabits, BUILT, BUILT)).isEqualTo(rate);
  }

  @Test
  void aLargeDiskKeepsTheRatesOfEitherNodeWhileTheLinkIsDown() {
    String raised = BUILT.replace("35M;", "1072M; resync-rate 120M; c-min-rate 61440K;");
    assertThat(large(-1, BUILT, raised))
        .isEqualTo(new ResyncRate(1072 * 1024, 120 * 1024, 61440, "as chosen before"));
  }
}
