package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The latest result of each scenario, by its ID. */
record Results(SortedMap<String, Row> rows) {
  static final Path FILE = ScenarioFile.DIRECTORY.resolve("results.tsv");

  private static final String HEADING =
      "scenario\tverdict\tcommit\tdate\tseconds\tfixture seconds\taccelerator\tversions\n";

  /**
   * One run.
   *
   * @param fixtureSeconds the time that building the fixture took
   */
  record Row(
      String scenario,
      boolean hasPassed,
      String commit,
      LocalDate date,
      long seconds,
      long fixtureSeconds,
      String accelerator,
      String versions) {
    static Row parse(String line) {
      String[] cells = line.split("\t", -1);
      return new Row(
          cells[0],
          cells[1].equals("passed"),
          cells[2],
          LocalDate.parse(cells[3]),
          Long.parseLong(cells[4]),
          Long.parseLong(cells[5]),
          cells[6],
          cells[7]);
    }

    String verdict() {
      return hasPassed ? "passed" : "FAILED";
    }

    String line() {
      return "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n"
          .formatted(
              scenario, verdict(), commit, date, seconds, fixtureSeconds, accelerator, versions);
    }
  }

  static Results read() throws IOException {
    return parse(Files.readString(FILE));
  }

  static Results parse(String text) {
    SortedMap<String, Row> rows = new TreeMap<>();
    text.lines().skip(1).map(Row::parse).forEach(row -> rows.put(row.scenario(), row));
    return new Results(rows);
  }

  Optional<Row> of(String id) {
    return Optional.ofNullable(rows.get(id));
  }

  Results with(Row row) {
    SortedMap<String, Row> more = new TreeMap<>(rows);
    more.put(row.scenario(), row);
    return new Results(more);
  }

  String text() {
    return rows.values().stream().map(Row::line).collect(Collectors.joining("", HEADING, ""));
  }
}
