package io.cairn.web.page;

import io.cairn.contract.Health;
import io.cairn.diagnostic.Finding;
import io.cairn.view.FindingText;
import io.cairn.view.format.Json;
import io.cairn.view.status.Status;
import java.util.List;

/** The findings with their fixes, errors first. */
record FindingsPanel(List<Row> findings) {
  /** One finding. */
  record Row(
      Badge severity,
      String code,
      String title,
      String seen,
      String wanted,
      String why,
      String fix) {}

  static FindingsPanel of(Status status) {
    return new FindingsPanel(
        FindingText.sorted(status.findings()).stream().map(FindingsPanel::row).toList());
  }

  private static Row row(Finding finding) {
    return new Row(
        Badge.of(health(finding), Json.word(finding.severity())),
        finding.code(),
        finding.title(),
        FindingText.placed(finding),
        finding.wanted(),
        finding.why(),
        finding.correction());
  }

  /** The health whose symbol and colour stand for the finding's severity. */
  static Health health(Finding finding) {
    return switch (finding.severity()) {
      case ERROR -> Health.FAILED;
      case WARNING -> Health.DEGRADED;
      case NOTE -> Health.OK;
    };
  }
}
