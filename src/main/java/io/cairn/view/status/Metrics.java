package io.cairn.view.status;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Measured.Measurement;
import io.cairn.contract.UnansweredProbes;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.view.format.Json;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A cluster's state in Prometheus' text format. A figure that is not known is left out, never
 * reported as zero.
 */
public final class Metrics {
  private final Labels cluster;
  private final Map<Metric, Map<Labels, Double>> samples = new EnumMap<>(Metric.class);

  private Metrics(Cluster cluster) {
    this.cluster = Labels.of("cluster", cluster.name().text());
  }

  /** The metrics of one survey, which was made at that time. */
  public static String of(Context context, Instant surveyed) {
    Status status = Status.of(context);
    Metrics metrics = new Metrics(context.cluster());
    metrics.add(Metric.SURVEY, Labels.EMPTY, (double) surveyed.getEpochSecond());
    metrics.cluster(status, Differences.of(Planner.plan(context)));
    status.nodes().forEach(node -> metrics.node(status, node));
    status.layers().forEach(state -> metrics.layer(state, context.cluster().layer(state.layer())));
    new UnansweredProbes(context).measurements().forEach(metrics::measured);
    return metrics.text();
  }

  private void cluster(Status status, Differences differences) {
    health(Metric.CLUSTER_HEALTH, Labels.EMPTY, Verdict.seen(status).health());
    add(Metric.CHANGING, Labels.EMPTY, status.isBeingChanged());
    boolean isPlanned = differences.known() == Differences.Knowledge.PLANNED;
    add(Metric.PLAN_REFUSED, Labels.EMPTY, !isPlanned);
    if (isPlanned) {
      add(Metric.PLAN_STEPS, Labels.EMPTY, differences.steps().size());
    }
    for (Finding finding : status.findings()) {
      Labels labels = Labels.of("code", finding.code(), "severity", Json.word(finding.severity()));
      samples(Metric.FINDINGS).merge(cluster.merge(labels), 1.0, Double::sum);
    }
  }

  private void node(Status status, NodeName node) {
    add(Metric.NODE_UP, Labels.of("node", node.text()), status.answered(node));
  }

  private void layer(LayerState state, Layer layer) {
    Labels labels =
        Labels.of(
            "node", state.node().text(), "layer", layer.name().text(), "type", layer.typeName());
    health(Metric.LAYER_HEALTH, labels, state.health());
    if (state.health() != Health.UNKNOWN) {
      add(Metric.LAYER_ACTIVE, labels, state.isInUse());
    }
    state
        .fill()
        .ifPresent(
            fill -> {
              add(Metric.LAYER_USED, labels, (double) fill.used().bytes());
              add(Metric.LAYER_SIZE, labels, (double) fill.total().bytes());
            });
    state.sync().ifPresent(sync -> add(Metric.SYNC_PROGRESS, labels, sync.percent() / 100.0));
    state
        .lag()
        .flatMap(LayerState.Lag::size)
        .ifPresent(size -> add(Metric.LAG_BYTES, labels, (double) size.bytes()));
    state
        .lag()
        .flatMap(LayerState.Lag::age)
        .ifPresent(age -> add(Metric.LAG_SECONDS, labels, (double) age.toSeconds()));
  }

  private void measured(Measurement figure) {
    Labels node = Labels.of("node", figure.node().text());
    add(
        switch (figure.kind()) {
          case OUT_OF_SYNC -> Metric.OUT_OF_SYNC;
          case QUORUM -> Metric.QUORUM;
          case LAST_BACKUP -> Metric.LAST_BACKUP;
          case LAST_RESTORE_TEST -> Metric.LAST_RESTORE_TEST;
          case LAST_REHEARSAL -> Metric.LAST_REHEARSAL;
          case REHEARSAL_START -> Metric.REHEARSAL_START;
        },
        figure.layer().map(layer -> node.add("layer", layer.text())).orElse(node),
        (double) figure.value());
  }

  /** Every value has a sample, so that a series does not vanish when the health changes. */
  private void health(Metric metric, Labels labels, Health current) {
    for (Health health : Health.values()) {
      add(metric, labels.add("health", Json.word(health)), health == current);
    }
  }

  private void add(Metric metric, Labels labels, boolean holds) {
    add(metric, labels, holds ? 1 : 0);
  }

  private void add(Metric metric, Labels labels, double value) {
    samples(metric).put(cluster.merge(labels), value);
  }

  private Map<Labels, Double> samples(Metric metric) {
    return samples.computeIfAbsent(metric, _ -> new HashMap<>());
  }

  private String text() {
    List<MetricSnapshot> gauges = new ArrayList<>();
    samples.forEach(
        (metric, values) -> {
          GaugeSnapshot.Builder gauge =
              GaugeSnapshot.builder().name(metric.id()).help(metric.help());
          values.forEach(
              (labels, value) ->
                  gauge.dataPoint(
                      GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
          gauges.add(gauge.build());
        });
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create()
          .write(text, new MetricSnapshots(gauges), EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString(StandardCharsets.UTF_8);
  }
}
