package io.cairn.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.diagnostic.AccessFailure;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rounds over two nodes. The test answers for them, and moves the clock. */
@Timeout(60)
class SurveyRoundsTest {
  private static final NodeName NODE1 = new NodeName("node1");
  private static final NodeName NODE2 = new NodeName("node2");

  private final NodeSurvey answer;
  private final BlockingQueue<Request> toNode1 = new LinkedBlockingQueue<>();
  private final BlockingQueue<Request> toNode2 = new LinkedBlockingQueue<>();
  private final AtomicLong seconds = new AtomicLong();

  // node1 is asked last: its request shows that the round has begun for both
  private final SurveyRounds rounds =
      new SurveyRounds(
          List.of(NODE2, NODE1), this::survey, () -> Instant.ofEpochSecond(seconds.get()));

  SurveyRoundsTest() throws IOException {
    answer =
        PlanCasesTest.context(Path.of("src/test/resources/cases/plan/erp/applied"))
            .observed()
            .nodes()
            .firstEntry()
            .getValue();
  }

  private record Request(
      Thread thread,
      Runnable keepalive,
      Consumer<String> preview,
      BlockingQueue<NodeSurvey> reply) {
    void answer(NodeSurvey survey) throws InterruptedException {
      reply.add(survey);
      thread.join();
    }
  }

  private NodeSurvey survey(NodeName node, Runnable keepalive, Consumer<String> preview) {
    Request request =
        new Request(Thread.currentThread(), keepalive, preview, new LinkedBlockingQueue<>());
    (node.equals(NODE1) ? toNode1 : toNode2).add(request);
    try {
      return request.reply().take();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Starts a round, in which node1 answers at once. */
  private Callable<SurveyRounds.Round> start() throws InterruptedException {
    FutureTask<SurveyRounds.Round> round = new FutureTask<>(rounds::next);
    Thread.ofPlatform().daemon().start(round);
    toNode1.take().answer(answer);
    return round::get;
  }

  private Map<NodeName, String> unreachable(Callable<SurveyRounds.Round> round) throws Exception {
    return round.call().observed().unreachable();
  }

  private Request workFor(int duration) throws InterruptedException {
    Request request = toNode2.take();
    for (int i = 0; i < duration; i++) {
      seconds.incrementAndGet();
      request.keepalive().run();
    }
    return request;
  }

  private SurveyRounds.Round roundOf(int duration) throws Exception {
    var round = start();
    workFor(duration).answer(answer);
    return round.call();
  }

  @Test
  void aSlowNodeIsInEveryRoundWithTheTimeOfTheRequest() throws Exception {
    for (int duration : List.of(30, 1, 25, 9, 12, 60, 10)) {
      Instant asked = Instant.ofEpochSecond(seconds.addAndGet(5));
      SurveyRounds.Round round = roundOf(duration);
      assertThat(round.observed().unreachable()).isEmpty();
      assertThat(round.time()).isEqualTo(asked);
    }
  }

  @Test
  void aNodeThatFallsSilentDelaysOneRoundAndIsAskedOnlyOnce() throws Exception {
    roundOf(1);
    var round = start();
    workFor(3);
    seconds.addAndGet(11);
    assertThat(unreachable(round)).isEqualTo(Map.of(NODE2, "no answer within 10 s"));
    assertThat(unreachable(start())).isEqualTo(Map.of(NODE2, "no answer within 10 s"));
    assertThat(toNode2).isEmpty();
  }

  @Test
  void aSlowNodeMayBeSilentForAsLongAsItsLastSurveyTook() throws Exception {
    roundOf(25);
    var round = start();
    seconds.addAndGet(26);
    assertThat(unreachable(round)).isEqualTo(Map.of(NODE2, "no answer within 25 s"));
  }

  @Test
  void aDeadNodeKeepsItsReasonUntilItIsBack() throws Exception {
    var round = start();
    toNode2.take().answer(new NodeSurvey.Unreachable("No route to host"));
    assertThat(unreachable(round)).isEqualTo(Map.of(NODE2, "No route to host"));
    assertThat(unreachable(start())).isEqualTo(Map.of(NODE2, "No route to host"));
    workFor(20).answer(answer);
    assertThat(roundOf(20).observed().unreachable()).isEmpty();
  }

  @Test
  void anAnswerToAnEarlierRoundIsNotShown() throws Exception {
    var first = start();
    Request late = toNode2.take();
    seconds.addAndGet(21);
    assertThat(unreachable(first)).containsOnlyKeys(NODE2);

    FutureTask<SurveyRounds.Round> second = new FutureTask<>(rounds::next);
    Thread.ofPlatform().daemon().start(second);
    Request prompt = toNode1.take();
    late.answer(answer);
    prompt.answer(answer);
    assertThat(unreachable(second::get)).containsOnlyKeys(NODE2);
  }

  @Test
  void aNodeThatIsTooSlowHasNoFactsAndDelaysOneRound() throws Exception {
    Map<NodeName, String> tooSlow = Map.of(NODE2, "its survey takes more than 60 s");
    var round = start();
    Request request = workFor(61);
    assertThat(unreachable(round)).isEqualTo(tooSlow);
    request.answer(answer);
    assertThat(unreachable(start())).isEqualTo(tooSlow);
  }

  @Test
  void aSlowNodeShowsItsPreviewUntilItFallsSilent() throws Exception {
    var round = start();
    Request request = workFor(61);
    assertThat(round.call().observed().slow()).containsExactly(NODE2);
    request.preview().accept("quorum");
    assertThat(rounds.previews()).isEqualTo("node2, 61 s ago: quorum.");
    assertThat(unreachable(start()))
        .containsValue("its survey takes more than 60 s; 61 s ago: quorum");
    seconds.addAndGet(21);
    Observed later = start().call().observed();
    assertThat(later.slow()).isEmpty();
    assertThat(later.unreachable()).containsValue("no answer within 20 s");
  }

  @Test
  void aNodeThatIsBackIsSlowUntilItsSurveyHasEnded() throws Exception {
    var round = start();
    toNode2.take().answer(new NodeSurvey.Unreachable("No route to host"));
    assertThat(round.call().observed().slow()).isEmpty();
    assertThat(start().call().observed().slow()).isEmpty();
    Request request = workFor(20);
    assertThat(start().call().observed().slow()).containsExactly(NODE2);
    request.answer(answer);
    assertThat(roundOf(1).observed().slow()).isEmpty();
  }

  @Test
  void aBlockedNodeKeepsItsReasonDespiteItsKeepalives() throws Exception {
    var round = start();
    workFor(10).answer(new NodeSurvey.Unreachable("blocked", new AccessFailure.ProbeBlocked()));
    assertThat(unreachable(round)).containsValue("blocked");
    assertThat(unreachable(start())).containsValue("blocked");
    workFor(5);
    assertThat(unreachable(start())).containsValue("blocked");
    assertThat(start().call().observed().failedWith(new AccessFailure.ProbeBlocked())).hasSize(1);
  }
}
