package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.change.ServeConsole;
import io.cairn.sim.SimulatedPair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A change in Chromium, on the simulated cluster. It leaves pictures in target/screenshots. */
@Tag("slow")
final class ChangeBrowserTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  private final AccessToken token = AccessToken.random();

  @Test
  void aMoveIsPlannedApprovedAndOutlastsItsTab(@TempDir Path directory, @TempDir Path profile)
      throws IOException {
    Path file = Files.writeString(directory.resolve("cluster.yaml"), SimulatedPair.FILE);
    try (SimulatedPair pair = new SimulatedPair();
        ServeConsole console = new ServeConsole(pair.context(), file);
        Served served =
            new Served(
                ListenAddress.plain("127.0.0.1:0"),
                Optional.of(new ChangeRoutes(token, console.runner())));
        Chromium browser = new Chromium(profile)) {
      served.show(pair.survey());
      String link = served.server.link(token);
      browser.open(link, 1440, 1100, "light");
      tabTo(browser, "Plan move");
      browser.pressEnter();
      browser.awaitText("This plan interrupts a service.");
      browser.screenshot("change-plan");
      // a key that repeats must not approve the plan
      assertThat(browser.eval("document.activeElement.id")).isEqualTo("changing");

      ServeConsole.Hold hold =
          console.hold(
              console.await().proposal().orElseThrow().plans().getFirst().steps().get(3).id());
      tabTo(browser, "Run this plan");
      browser.pressEnter();
      browser.awaitText("3 of ");
      assertThat(browser.errors()).isEmpty();

      browser.open(served.link(), 1440, 1100, "dark");
      browser.awaitText("3 of ");
      assertThat(
              browser.eval("[...document.querySelectorAll('main button')].map(it => it.id).join()"))
          .isEqualTo("read-logs");
      browser.open(link, 360, 1700, "dark");
      browser.awaitText("3 of ");
      browser.screenshot("change-phone");
      assertThat(browser.eval("document.documentElement.scrollWidth")).isEqualTo("360");

      browser.open("about:blank", 360, 1700, "dark");
      hold.release();
      console.await();
      assertThat(pair.primary("r0")).contains("n2");
      served.show(pair.survey());
      browser.open(link, 1440, 1100, "dark");
      browser.awaitText("r0 moved from n1 to n2");
      browser.screenshot("change-done");

      Files.writeString(file, SimulatedPair.FILE + "\"" + MARKUP + "\": 1\n");
      tabTo(browser, "Plan apply");
      browser.pressEnter();
      browser.awaitText("1 error in");
      assertThat(browser.text()).contains(MARKUP);
      assertThat(browser.eval("document.querySelectorAll('main img').length")).isEqualTo("0");
      tabTo(browser, "Close");
      browser.pressEnter();
      browser.await("!document.getElementById('current-change')");
      assertThat(browser.errors()).isEmpty();
    }
  }

  private static void tabTo(Chromium browser, String label) {
    browser.awaitText(label);
    for (int i = 0; i < 30; i++) {
      browser.press("Tab", 9);
      if (browser.eval("document.activeElement.textContent").equals(label)) {
        return;
      }
    }
    throw new AssertionError("the keyboard does not reach " + label);
  }
}
