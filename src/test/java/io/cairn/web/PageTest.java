package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.Stack;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.rehearsal.RehearsalEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.graph.name.LayerName;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import io.cairn.web.page.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The page of every recorded case. */
@Tag("slow")
class PageTest {
  static List<Path> cases() throws IOException {
    return PlanCasesTest.cases();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void showsTheVerdictAndTheFindingsOfStatus(Path name) throws IOException {
    Context context = PlanCasesTest.context(Served.CASES.resolve(name));
    Status status = Status.of(context);
    Page page = new Page(Served.survey(context, Instant.EPOCH), Served.NO_DRILLS, false);
    for (LayerName layer : context.cluster().layers().keySet()) {
      assertThat(page.changes(new Page.Viewer(layer.text(), "", Set.of(), false)))
          .contains("href=\"#layer=" + layer + "\"", "<h2>" + layer + " <small>");
    }
    String html = page.changes(new Page.Viewer("", "", Set.of(), true));
    assertThat(html.contains("<em>healthy</em>")).isEqualTo(Verdict.of(status).isHealthy());
    assertThat(status.findings())
        .allSatisfy(finding -> assertThat(html).contains(">" + finding.code() + "<"));
    assertThat(html).doesNotContain("<style", " style=\"", "<script");
  }

  @Test
  void showsTheLastRehearsalOfAStandby() {
    Stack stack =
        Stack.of(
                """
                vg: { type: vg, over: /dev/vdb }
                db: { type: service, unit: a, storage: { over: vg, size: 1G, mount: /srv/a }, rehearse: { every: daily } }
                """)
            .withDrbd(Map.of("db-drbd", "n1"))
            .with(new LvmEngine())
            .with(new FileSystemEngine())
            .with(new ServiceEngine())
            .with(new RehearsalEngine());
    stack.node("n2").reply("rehearsal:db", "passed 1800000000\npassed 14\n");
    Page page = new Page(Served.survey(stack.context(), Instant.EPOCH), Served.NO_DRILLS, false);

    assertThat(page.changes(new Page.Viewer("", "", Set.of(), true)))
        .contains("rehearsal db: a copy started in 14 s at 2027-01-15T08:00:00Z");
  }
}
