package io.cairn.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.engine.fact.Observed.NodeSurvey;
import io.cairn.graph.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rounds over two nodes, of which node2 answers only when the test lets it. */
@Timeout(60)
class SurveyRoundsTest {
  private static final NodeName NODE1 = new NodeName("node1");
  private static final NodeName NODE2 = new NodeName("node2");
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final NodeSurvey answer;
  private final BlockingQueue<NodeSurvey> answers = new LinkedBlockingQueue<>();
  private final AtomicInteger asked = new AtomicInteger();
  private final AtomicLong seconds = new AtomicLong();
  private final SurveyRounds rounds =
      new SurveyRounds(
          List.of(NODE1, NODE2),
          this::survey,
          () -> Instant.ofEpochSecond(seconds.get()),
          PATIENCE);

  SurveyRoundsTest() throws IOException {
    answer =
        PlanCasesTest.context(Path.of("src/test/resources/cases/plan/erp/applied"))
            .observed()
            .nodes()
            .firstEntry()
            .getValue();
  }

  private NodeSurvey survey(NodeName node) {
    if (node.equals(NODE1)) {
      return answer;
    }
    asked.incrementAndGet();
    try {
      return answers.take();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private SurveyRounds.Round until(Predicate<SurveyRounds.Round> condition)
      throws InterruptedException {
    SurveyRounds.Round round = rounds.next();
    while (!condition.test(round)) {
      round = rounds.next();
    }
    return round;
  }

  @Test
  void aNodeThatFallsSilentLosesItsAnswerAndIsAskedOnlyOnce() throws InterruptedException {
    answers.add(answer);
    assertThat(rounds.next().answered()).containsOnlyKeys(NODE1, NODE2);
    assertThat(rounds.next().observed().unreachable())
        .isEqualTo(Map.of(NODE2, "no answer within 1 s"));

    long start = System.nanoTime();
    for (int i = 0; i < 20; i++) {
      assertThat(rounds.next().answered()).containsOnlyKeys(NODE1);
    }
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(PATIENCE.multipliedBy(10));
    assertThat(asked).hasValue(2);
  }

  @Test
  void aDeadNodeKeepsItsReasonUntilItIsBack() throws InterruptedException {
    answers.add(new NodeSurvey.Unreachable("No route to host"));
    rounds.next();
    assertThat(rounds.next().observed().unreachable()).isEqualTo(Map.of(NODE2, "No route to host"));
    answers.addAll(List.of(answer, answer));
    assertThat(until(round -> round.answered().containsKey(NODE2)).observed().unreachable())
        .isEmpty();
  }

  @Test
  void aSlowNodeKeepsItsAnswerWithItsAgeForALimitedTime() throws InterruptedException {
    rounds.next();
    seconds.set(5);
    answers.add(answer);
    until(round -> round.answered().containsKey(NODE2));

    seconds.set(11);
    SurveyRounds.Round kept = rounds.next();
    assertThat(kept.answered()).containsOnlyKeys(NODE1, NODE2);
    assertThat(kept.time()).isEqualTo(Instant.ofEpochSecond(5));

    seconds.set(12);
    assertThat(rounds.next().answered()).containsOnlyKeys(NODE1);
  }
}
