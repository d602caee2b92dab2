package io.cairn.web.page;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Measured;
import io.cairn.contract.UnansweredProbes;
import io.cairn.diagnostic.Code;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Resyncs, space usage and backups. */
record StoragePanel(
    List<Gauge> resyncs, List<Gauge> usage, boolean isBackedUp, List<BackupRow> backups) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** A percentage of a layer on a node. */
  record Gauge(String layer, String node, int percent, String detail) {}

  /** The times of a layer's last backup and restore test. */
  record BackupRow(String layer, String node, Badge last, String tested) {}

  static StoragePanel of(Status status, Context context) {
    return new StoragePanel(
        status.layers().stream()
            .flatMap(state -> state.sync().map(sync -> resync(state, sync)).stream())
            .toList(),
        status.layers().stream()
            .flatMap(state -> state.fill().map(fill -> usage(state, fill)).stream())
            .sorted(Comparator.comparing(Gauge::percent).reversed())
            .toList(),
        status.cluster().backup().isPresent(),
        backups(status, context));
  }

  boolean isResyncing() {
    return !resyncs.isEmpty();
  }

  private static Gauge resync(LayerState state, LayerState.Sync sync) {
    return new Gauge(
        state.layer().text(),
        state.node().text(),
        sync.percent(),
        sync.what() + ": " + Verdict.amounts(sync));
  }

  private static Gauge usage(LayerState state, LayerState.Fill fill) {
    return new Gauge(
        state.layer().text(),
        state.node().text(),
        fill.percent(),
        fill.used()
            + " of "
            + fill.total()
            + fill.pace().map(pace -> "; " + pace.words()).orElse(""));
  }

  private static List<BackupRow> backups(Status status, Context context) {
    List<Measured.Measurement> figures = new UnansweredProbes(context).measurements();
    return figures.stream()
        .filter(figure -> figure.kind() == Measured.Kind.LAST_BACKUP)
        .map(
            last ->
                new BackupRow(
                    last.layer().orElseThrow().text(),
                    last.node().text(),
                    Badge.of(health(last, status), time(last.value())),
                    time(tested(last, figures))))
        .toList();
  }

  private static long tested(Measured.Measurement backup, List<Measured.Measurement> figures) {
    return figures.stream()
        .filter(figure -> figure.kind() == Measured.Kind.LAST_RESTORE_TEST)
        .filter(
            figure -> figure.node().equals(backup.node()) && figure.layer().equals(backup.layer()))
        .mapToLong(Measured.Measurement::value)
        .max()
        .orElse(0);
  }

  private static Health health(Measured.Measurement backup, Status status) {
    boolean isMissed =
        status.findings().stream()
            .filter(finding -> finding.is(Code.BACKUP_FAILED) || finding.is(Code.BACKUP_OVERDUE))
            .anyMatch(
                finding ->
                    finding.location().layer().equals(backup.layer())
                        && finding.location().isOn(backup.node()));
    if (isMissed) {
      return Health.DEGRADED;
    }
    return backup.value() == 0 ? Health.ABSENT : Health.OK;
  }

  private static String time(long seconds) {
    return seconds == 0 ? "never" : TIME.format(Instant.ofEpochSecond(seconds));
  }
}
