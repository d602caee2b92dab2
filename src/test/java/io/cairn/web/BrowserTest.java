package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.ManageAlerts;
import io.cairn.app.file.DrillReportFiles;
import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.ClusterEvent;
import io.cairn.graph.name.ClusterName;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page in Chromium, against recorded cases. It leaves pictures in target/screenshots. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class BrowserTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)><script>alert(2)</script>\"'";

  private @Nullable Chromium chromium;

  @BeforeAll
  void startChromium(@TempDir Path profile) throws IOException {
    chromium = new Chromium(profile);
  }

  @AfterAll
  void endChromium() {
    if (chromium != null) {
      chromium.close();
    }
  }

  private Chromium open(String url, int width, int height, String scheme) {
    Chromium browser = Objects.requireNonNull(chromium);
    browser.open(url, width, height, scheme);
    return browser;
  }

  private Chromium open(Served served) {
    return open(served.link(), 1440, 1000, "light");
  }

  @Test
  void aFailureAppearsOnTheOpenPage() throws IOException {
    try (Served served = new Served()) {
      served.show("automatic/witness");
      Chromium browser = open(served.link(), 1440, 1200, "dark");
      browser.awaitText("ha: healthy");
      browser.screenshot("healthy");
      assertThat(browser.eval("location.href")).isEqualTo(served.server.url());

      served.show("automatic/standby-lost-with-bmc");
      browser.awaitText("ha: failed");
      browser.screenshot("failed");
      assertThat(browser.text())
          .contains("db2 does not answer", "DRBD-45", "cairn failover r0 db1")
          .doesNotContain("ha: healthy");
      assertThat(browser.eval("document.title")).isEqualTo("ha: failed · Cairn");
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  void theLogsAreReadOnRequestAndStayText() throws IOException {
    try (Served served = new Served()) {
      served.show("automatic/witness");
      Chromium browser = open(served);
      browser.awaitText("ha: healthy");
      assertThat(browser.text()).doesNotContain(Served.LOG);
      browser.eval("element('read-logs').click(), element('logs').scrollIntoView(), ''");
      browser.awaitText(Served.LOG);
      browser.screenshot("logs");
    }
  }

  @Test
  void anOldSurveyIsNotShownAsHealthy() throws IOException {
    try (Served served = new Served()) {
      served.show("automatic/witness");
      Chromium browser = open(served);
      browser.awaitText("ha: healthy");

      served.pass(Duration.ofMinutes(5));
      browser.awaitText("State unknown");
      browser.screenshot("outdated");
      assertThat(browser.text()).contains("surveyed 5 min ago").doesNotContain("ha: healthy");
      assertThat(browser.eval("document.title")).isEqualTo("ha: state unknown · Cairn");

      served.show("automatic/witness");
      browser.awaitText("ha: healthy");
    }
  }

  @Test
  void aPageWithoutItsServerIsNotShownAsHealthy() throws IOException {
    Chromium browser;
    try (Served served = new Served()) {
      served.show("automatic/witness");
      browser = open(served);
      browser.awaitText("ha: healthy");
    }
    browser.awaitText("There is no connection to cairn serve.");
    assertThat(browser.text()).contains("State unknown").doesNotContain("ha: healthy");
  }

  @Test
  void withoutTheTokenThePageShowsNothingOfTheCluster() throws IOException {
    try (Served served = new Served()) {
      served.show("automatic/witness");
      Chromium browser = open(served.server.url(), 1440, 1000, "light");
      browser.awaitText("The token is missing or wrong.");
      assertThat(browser.eval("document.documentElement.outerHTML")).doesNotContain("db1");
    }
  }

  @Test
  void theKeyboardOpensAndClosesAnExplanation() throws IOException {
    try (Served served = new Served()) {
      served.show("erp/applied");
      Chromium browser = open(served);
      browser.awaitText("cases: healthy");
      for (int i = 0;
          i < 30 && !browser.eval("document.activeElement.id").equals("box:node1:r0");
          i++) {
        browser.press("Tab", 9);
      }
      served.show("erp/resync-running");
      browser.awaitText("resyncing");
      assertThat(browser.eval("document.activeElement.id")).isEqualTo("box:node1:r0");

      browser.press("Enter", 13);
      browser.awaitText("cairn verify r0");
      browser.screenshot("explain");
      browser.press("Escape", 27);
      browser.await(
          "!document.querySelector('dialog').open && document.activeElement.id === 'box:node1:r0'");
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  void theCommandsOfThePlanStayOpenWhenThePlanChanges() throws IOException {
    try (Served served = new Served()) {
      served.show("erp/container-stopped");
      Chromium browser = open(served.link(), 1440, 1700, "dark");
      browser.awaitText("would run");
      browser.eval("document.getElementById('show-commands').click()");
      browser.awaitText("$ systemctl");
      browser.screenshot("plan");

      served.show("erp/fresh");
      browser.awaitText("create-md");
    }
  }

  @Test
  void theSelectedFailureFollowsTheStateOfTheCluster() throws IOException {
    try (Served served = new Served()) {
      served.show("erp/applied");
      Chromium browser = open(served);
      browser.awaitText("If node node1 fails");
      browser.eval(
          "document.getElementById('fail:disk:node1:/dev/disk/by-id/virtio-store1').focus()");
      browser.press("Enter", 13);
      browser.awaitText("DRBD serves I/O from the replica on node2.");

      served.show("erp/resync-running");
      browser.awaitText("No other replica is known to be up to date.");
      assertThat(browser.text()).contains("If disk /dev/disk/by-id/virtio-store1 of node1 fails");
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  void theLatestEventComesFirstAndStaysText() throws IOException {
    try (Served served = new Served()) {
      served.show("erp/applied");
      Chromium browser = open(served.link(), 1440, 1500, "light");
      browser.awaitText("cases: healthy");
      assertThat(browser.text()).doesNotContain("cairn events");

      served.show("erp/applied", new ManageAlerts.Timeline(List.of(), List.of()));
      browser.awaitText("No events.");

      List<ClusterEvent> events =
          List.of(
              event(0, "info", "r0 was moved from node2 to node1", "r0 is primary on node1."),
              event(60, "critical", "r0 lost its replica", MARKUP));
      served.show(
          "erp/node-off", new ManageAlerts.Timeline(events, List.of(new NodeName("node2"))));
      browser.awaitText("The events of node2 could not be read.");
      browser.screenshot("events");
      assertThat(browser.text())
          .containsSubsequence(
              "r0 lost its replica",
              MARKUP,
              "2026-12-01 12:01:00 UTC, reported by node1",
              "r0 was moved");
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  void theDrillReportsOfTheClusterAreShownAsText(@TempDir Path folder) throws IOException {
    String report = Files.readString(Path.of("src/test/resources/golden/view/drill.json"));
    Files.writeString(
        folder.resolve("2026-Q1.json"), report.replace("data ended on db2.", "<img src=x>"));
    Files.writeString(
        folder.resolve("older.json"),
        report.replace("2026-", "2025-").replace("\"lab\": true,", ""));
    Files.writeString(folder.resolve("other.json"), report.replace("database", "other"));
    Files.writeString(folder.resolve("cut.json"), report.substring(0, 300));
    Files.writeString(folder.resolve("empty.json"), "");
    try (Served served = new Served()) {
      served.setDrills(new DrillReportFiles(folder).list(new ClusterName("database")));
      served.show("automatic/witness");
      Chromium browser = open(served.link(), 1440, 1700, "light");
      browser.awaitText("2026-Q1.json");
      browser.eval("document.querySelector('#drills summary').click()");
      browser.awaitText("<img src=x>");
      browser.screenshot("drills");
      assertThat(browser.text())
          .containsSubsequence(
              "2026-Q1.json lab 2026-03-01 08:35 UTC",
              "1 of 2 drills failed",
              "the active node loses power",
              "data: downtime 33 s; 2 records acknowledged, none lost",
              "older.json lab or servers")
          .doesNotContain("other.json", "cut.json", "empty.json");
      assertThat(browser.errors()).isEmpty();
    }
  }

  private static ClusterEvent event(int second, String severity, String title, String message) {
    return new ClusterEvent(
        "id",
        Served.START.plusSeconds(second),
        new NodeName("node1"),
        "kind",
        severity,
        "r0",
        "cases: " + title,
        message,
        Optional.empty());
  }

  @Test
  void markupFromANodeStaysText(@TempDir Path folder) throws IOException {
    PlanCasesTest.copy(
        Served.CASES.resolve("erp/node-off"),
        folder,
        (_, text) -> text.replace("ssh: connect", MARKUP));
    try (Served served = new Served()) {
      served.show(PlanCasesTest.context(folder));
      Chromium browser = open(served);
      browser.awaitText(MARKUP);
      assertThat(browser.eval("document.querySelectorAll('main img, main script').length"))
          .isEqualTo("0");
      assertThat(browser.errors()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "erp/resync-running, 1440, 1000, dark",
    "lvm/applied, 1440, 1400, light",
    "backup/service, 1024, 1800, light",
    "vps/with-snapshots, 1440, 1600, dark",
    "erp/node-off, 360, 1700, dark"
  })
  void thePageFitsTheScreen(String name, int width, int height, String scheme) throws IOException {
    try (Served served = new Served()) {
      served.show(name);
      Chromium browser = open(served.link(), width, height, scheme);
      browser.awaitText("Pending steps");
      browser.screenshot(name.replace('/', '-'));
      assertThat(browser.eval("document.documentElement.scrollWidth"))
          .isEqualTo(String.valueOf(width));
      assertThat(browser.eval("getComputedStyle(document.body).backgroundColor"))
          .isEqualTo(scheme.equals("dark") ? "rgb(11, 14, 20)" : "rgb(241, 243, 247)");
      assertThat(browser.errors()).isEmpty();
    }
  }
}
