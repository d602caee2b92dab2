package io.cairn.view.drill;

import io.cairn.drill.DrillResult;
import io.cairn.drill.SequenceResult;
import io.cairn.graph.unit.Plural;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.List;
import java.util.stream.Collectors;

/** The terminal report of drills. */
public final class DrillText {
  private DrillText() {}

  /** All drills, each preceded by an empty line. */
  public static String of(List<DrillResult> drills, Screen screen) {
    return drills.stream().map(drilled -> of(drilled, screen)).collect(Collectors.joining());
  }

  /** The overall result, in one sentence. */
  public static String summary(List<DrillResult> drills, Screen screen) {
    return Prose.wrap(DrillWords.summary(drills), screen.width()).stream()
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String of(DrillResult drilled, Screen screen) {
    StringBuilder text = new StringBuilder();
    text.append('\n')
        .append(
            screen.paint(
                drilled.passed() ? Color.GOOD : Color.BAD,
                drilled.drill().failure().word() + ": " + DrillWords.result(drilled)))
        .append("\n  expected: ")
        .append(drilled.drill().expected())
        .append('\n');
    drilled
        .phases()
        .forEach(
            phase -> text.append("  %8s  %s%n".formatted(Prose.span(phase.after()), phase.name())));
    DrillWords.seen(drilled).forEach(line -> text.append("  ").append(line).append('\n'));
    drilled
        .wrong()
        .forEach(line -> text.append("  ").append(screen.paint(Color.BAD, line)).append('\n'));
    return text.toString();
  }

  /** The verdict on a random sequence. */
  public static String of(SequenceResult result) {
    DrillResult.Client client = result.client();
    return result.wrong().isEmpty()
        ? "  passed: %s acknowledged, none lost; downtime %s at most"
            .formatted(Plural.of(client.acknowledged(), "write"), Prose.span(client.silence()))
        : "  FAILED: " + String.join(" ", result.wrong());
  }
}
