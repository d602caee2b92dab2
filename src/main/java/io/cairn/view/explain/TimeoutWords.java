package io.cairn.view.explain;

import io.cairn.contract.timeout.StackLimits;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.Drbd;
import io.cairn.graph.Service;
import io.cairn.graph.Timed;
import io.cairn.graph.policy.Failover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The sentences that give a workload's time limits. */
record TimeoutWords(Timed layer, Cluster cluster) {
  List<String> sentences() {
    TimeLimits limits = TimeLimits.of(layer);
    List<String> all = new ArrayList<>();
    all.add(
        "A start may take %s%s (`start-timeout`)."
            .formatted(
                limit(layer.timeouts().start(), limits.start(), "TimeoutStartSec="),
                layer.ready().isPresent()
                    ? ", and the first answer another " + span(limits.firstAnswer())
                    : ""));
    all.add(
        "A shutdown may take %s%s (`stop-timeout`). Then a move fails, unless it has `--force`; any other stop kills."
            .formatted(
                limit(layer.timeouts().stop(), limits.stop(), "TimeoutStopSec="),
                layer instanceof ComposeApp && layer.timeouts().stop().isEmpty()
                    ? ", but Docker kills each container after its `stop_grace_period`"
                    : ""));
    managed()
        .ifPresent(
            resource -> {
              StackLimits stack = StackLimits.of(resource, cluster);
              all.add(
                  "Pacemaker gives %s with all its layers at least %s to start and %s to stop, as long as they advance."
                      .formatted(resource.name(), span(stack.start()), span(stack.stop())));
            });
    return all;
  }

  private Optional<Drbd> managed() {
    return cluster.mobility(layer).resource().filter(_ -> cluster.failover() == Failover.AUTOMATIC);
  }

  private String limit(Optional<Duration> declared, long seconds, String setting) {
    if (declared.isPresent() || !(layer instanceof Service)) {
      return span(seconds);
    }
    return "the unit's own "
        + setting
        + managed().map(_ -> ", of which Pacemaker grants at least " + span(seconds)).orElse("");
  }

  private static String span(long seconds) {
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }
}
