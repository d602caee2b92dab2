package io.cairn.view.explain;

import io.cairn.graph.unit.Plural;
import io.cairn.view.status.StatusText;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.ArrayList;
import java.util.List;

/** The text view of the risks: the single points of failure in full, the others one line each. */
public final class RisksText {
  private RisksText() {}

  public static String of(Risks risks, Screen screen) {
    List<Risks.Scenario> single = risks.singlePoints();
    List<String> lines =
        new ArrayList<>(
            Prose.wrap(
                "%s: %s of failure, %s"
                    .formatted(
                        risks.cluster(),
                        single.isEmpty()
                            ? "no single point"
                            : Plural.of(single.size(), "single point"),
                        risks.isLive()
                            ? "in its present state"
                            : "if it is healthy and as declared"),
                screen.width()));
    for (Risks.Scenario scenario : single) {
      lines.add("");
      lines.add(screen.paint(Color.STRONG, "If " + scenario.fault().words() + " fails"));
      scenario.consequences().forEach(consequence -> lines.addAll(lines(consequence, screen)));
    }
    List<Risks.Scenario> survived =
        risks.scenarios().stream().filter(scenario -> !scenario.outcome().isOutage()).toList();
    if (!survived.isEmpty()) {
      lines.add("");
      lines.add(screen.paint(Color.STRONG, "Failures that the cluster survives"));
      survived.forEach(
          scenario -> lines.addAll(marked(scenario.outcome(), scenario.fault().words(), screen)));
    }
    return String.join("\n", lines) + "\n";
  }

  private static List<String> lines(Consequence consequence, Screen screen) {
    List<String> lines = marked(consequence.outcome(), consequence.subject(), screen);
    // a sentence to a line, so that a command is rarely wrapped
    for (String sentence : consequence.text().split("(?<=\\.) ")) {
      Prose.wrap(sentence, screen.width() - 4).forEach(line -> lines.add("    " + line));
    }
    return lines;
  }

  private static List<String> marked(Consequence.Outcome outcome, String subject, Screen screen) {
    List<String> lines = new ArrayList<>();
    String lead =
        "  "
            + screen.paint(StatusText.ink(outcome.health()), screen.glyphs().mark(outcome.health()))
            + " ";
    for (String line : Prose.wrap(subject + ": " + outcome.words(), screen.width() - 5)) {
      lines.add((lines.isEmpty() ? lead : "    ") + line);
    }
    return lines;
  }
}
