package io.cairn.contract.timeout;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.FakePrograms;
import io.cairn.contract.Stack;
import io.cairn.contract.step.StepWarning;
import io.cairn.graph.Timed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stop of a unit that ends only when it is killed, or when nobody limits the wait. */
class TimedStopTest {
  private final FakePrograms node;

  TimedStopTest(@TempDir Path root) throws IOException {
    node = new FakePrograms(root);
    node.with("progress", "").with("systemd-run", "").with("timeout", "[ -e killed ] || exit 124");
    node.with(
        "systemctl",
        "case $* in *TimeoutStopUSec*) cat own ;; *Result*) echo Result=timeout ;; kill*) : > killed ;; esac");
  }

  private String stop(String keys, UnaryOperator<Context> purpose) {
    Stack stack =
        Stack.of("db: { type: service, unit: db.service, nodes: [n1]%s }\n".formatted(keys));
    TimedStop stop = new TimedStop((Timed) stack.layer("db"), purpose.apply(stack.context()));
    return node.run("set -eu; cd %s\n%s".formatted(node.root(), stop.ofUnits("db.service")));
  }

  @ParameterizedTest
  @CsvSource({
    "'', 1min 30s, 90",
    "'', 2h 500ms, 7200",
    "'', infinity, 3600",
    "', stop-timeout: 40', 1h, 40"
  })
  void aMoveGivesUpAtTheLimit(String keys, String own, int limit) throws IOException {
    node.write("own", "20s\n\n" + own + "\n");

    assertThat(stop(keys, Context::sparing))
        .contains("has not shut down within " + limit + " s")
        .endsWith("exit 75");

    assertThat(node.calls())
        .containsSubsequence(
            "timeout 6 systemctl stop -- db.service",
            "systemctl daemon-reload",
            "systemctl start --no-block -- db.service")
        .noneMatch(call -> call.startsWith("systemctl kill"));
  }

  @Test
  void aUnitThatReliesOnAShortLimitKeepsIt() throws IOException {
    node.write("own", "5s\n");
    assertThat(stop("", Context::sparing)).contains("was killed").doesNotContain("exit");
    assertThat(node.calls()).doesNotContain("systemctl daemon-reload");
  }

  @Test
  void processesThatSystemdHasLeftAreKilled() throws IOException {
    assertThat(stop("", context -> context)).contains("was killed");
    assertThat(node.calls()).endsWith("systemctl kill --signal=KILL -- db.service");
  }

  @Test
  void anyOtherStopKillsWithAWarning() throws IOException {
    assertThat(StepWarning.in(stop(", stop-timeout: 2m", context -> context)))
        .singleElement()
        .asString()
        .contains("was killed");
    assertThat(node.calls())
        .containsSubsequence(
            "timeout 120 systemctl stop -- db.service",
            "systemctl kill --signal=KILL -- db.service");
  }
}
