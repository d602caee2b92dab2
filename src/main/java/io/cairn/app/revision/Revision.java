package io.cairn.app.revision;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.shell.Printable;
import io.cairn.view.EventsView;
import io.cairn.view.format.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One apply of a cluster file, as the nodes keep it.
 *
 * @param parent the digest of the revision before it; empty for the first
 * @param generation the script generation of the Cairn that applied it
 * @param selection the selected nodes and layers; empty for the whole cluster
 * @param isComplete false from before the first step until a survey finds nothing left to do
 */
public record Revision(
    int number,
    String parent,
    String cluster,
    Inputs inputs,
    boolean refusesStale,
    String author,
    Instant time,
    int generation,
    List<String> selection,
    boolean isComplete) {
  public Revision {
    selection = List.copyOf(selection);
  }

  public Revision completed() {
    return new Revision(
        number, parent, cluster, inputs, refusesStale, author, time, generation, selection, true);
  }

  /** As in {@code revision 4 (ann on desk, 2026-01-05 02:55:00 UTC)}. */
  public String title() {
    return Printable.line(
        "revision %d (%s, %s%s%s)"
            .formatted(
                number,
                author,
                EventsView.time(time),
                selection.isEmpty() ? "" : ", only " + String.join(" ", selection),
                isComplete ? "" : ", not completed"));
  }

  /** One line of JSON. Later versions may add fields, but must keep these. */
  String line() {
    ObjectNode json =
        Json.object()
            .put("number", number)
            .put("parent", parent)
            .put("cluster", cluster)
            .put("author", author)
            .put("time", time.toString())
            .put("generation", generation)
            .put("state", isComplete ? "complete" : "begun")
            .put("stale", refusesStale ? "refuse" : "ask")
            .put("text", inputs.text());
    json.set("selection", Json.texts(selection));
    ObjectNode files = json.putObject("files");
    inputs
        .files()
        .forEach(
            (path, input) -> {
              ObjectNode file = files.putObject(path).put("digest", input.digest());
              input.text().ifPresent(text -> file.put("text", text));
            });
    return Json.line(json).strip();
  }

  /** Empty if the line is damaged. */
  static Optional<Revision> parse(String line) {
    try {
      JsonNode json = JSON.readTree(line);
      SortedMap<String, Inputs.Input> files = new TreeMap<>();
      for (Map.Entry<String, JsonNode> file : json.path("files").properties()) {
        files.put(
            file.getKey(),
            new Inputs.Input(
                file.getValue().path("digest").asString(""),
                Optional.ofNullable(file.getValue().path("text").stringValue(null))));
      }
      List<String> selection = new ArrayList<>();
      json.path("selection").forEach(name -> selection.add(name.asString("")));
      return Optional.of(
          new Revision(
              json.path("number").asInt(0),
              json.path("parent").asString(""),
              json.path("cluster").asString(""),
              new Inputs(json.path("text").asString(""), files),
              json.path("stale").asString("").equals("refuse"),
              json.path("author").asString(""),
              Instant.parse(json.path("time").asString("")),
              json.path("generation").asInt(0),
              selection,
              json.path("state").asString("").equals("complete")));
    } catch (JacksonException | DateTimeException _) {
      return Optional.empty();
    }
  }
}
