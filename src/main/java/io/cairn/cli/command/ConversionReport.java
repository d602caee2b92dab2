package io.cairn.cli.command;

import io.cairn.app.Conversion;
import io.cairn.cli.option.FileOption;
import io.cairn.cli.terminal.Terminal;
import io.cairn.graph.unit.Plural;
import io.cairn.view.FindingJson;
import io.cairn.view.FindingText;
import io.cairn.view.format.Json;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The output of {@code adopt} and {@code import}. */
record ConversionReport(Conversion conversion, FileOption option) {
  String text() {
    return FindingText.of(conversion.findings(), Terminal.screen())
        + (conversion.findings().isEmpty()
            ? "Health check: no findings.\n"
            : "\nHealth check: " + FindingText.count(conversion.findings()) + ".\n")
        + conversion.file().map(this::text).orElse("");
  }

  private String text(Conversion.Written file) {
    String left =
        file.left().stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
    String next =
        file.decisions() == 0
            ? ". Read it, then: cairn check"
            : ", with "
                + Plural.of(file.decisions(), "line")
                + " marked TO DECIDE. For the details: cairn check";
    return (left.isEmpty() ? "" : "\nNot carried over:\n" + left)
        + "\nWrote "
        + option.file
        + next
        + option.again()
        + "\n";
  }

  String json() {
    ObjectNode json = Json.object();
    json.set("findings", FindingJson.array(conversion.findings()));
    conversion
        .file()
        .ifPresent(
            file ->
                json.put("file", option.file.toString())
                    .put("decisions", file.decisions())
                    .set("left", Json.texts(file.left())));
    return Json.text(json);
  }
}
