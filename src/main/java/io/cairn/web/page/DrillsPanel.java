package io.cairn.web.page;

import io.cairn.app.file.DrillReportFiles;
import io.cairn.contract.Health;
import io.cairn.graph.Sha256;
import io.cairn.graph.unit.Plural;
import io.cairn.view.drill.DrillReport;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** The latest drill reports. */
record DrillsPanel(String directory, boolean isReadable, List<Report> reports) {
  private static final int MOST_REPORTS = 5;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * One file.
   *
   * @param id the same for each version of the file, so that it stays expanded
   */
  record Report(
      String id, String name, String time, String place, Badge result, List<Row> drills) {}

  /** One of its drills. */
  record Row(DrillReport.Entry drill, Badge result) {}

  static DrillsPanel of(DrillReportFiles.Listing listing) {
    return new DrillsPanel(
        listing.directory().toString(),
        listing.isReadable(),
        listing.reports().stream().limit(MOST_REPORTS).map(DrillsPanel::report).toList());
  }

  private static Report report(DrillReport report) {
    long failed = report.drills().stream().filter(drill -> !drill.isPassed()).count();
    String all = Plural.of(report.drills().size(), "drill");
    return new Report(
        Sha256.hex(report.name()),
        report.name(),
        TIME.format(report.time()),
        report.isLab().map(isLab -> isLab ? "lab" : "servers").orElse("lab or servers"),
        failed == 0
            ? Badge.of(Health.OK, all + " passed")
            : Badge.of(Health.FAILED, failed + " of " + all + " failed"),
        report.drills().stream().map(DrillsPanel::row).toList());
  }

  private static Row row(DrillReport.Entry drill) {
    return new Row(
        drill,
        drill.isPassed() ? Badge.of(Health.OK, "passed") : Badge.of(Health.FAILED, "failed"));
  }
}
