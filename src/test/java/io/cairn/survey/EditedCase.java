package io.cairn.survey;

import io.cairn.app.session.AllEngines;
import io.cairn.cli.PlanCasesTest;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * A recorded case with faked changes, also to its probes: a new one is answered as a missing file
 * is.
 */
public final class EditedCase {
  private EditedCase() {}

  /**
   * The edit gets the name and text of each file. Of two replies to a probe, the last one counts.
   */
  public static Context of(String name, Path folder, BinaryOperator<String> edit)
      throws IOException {
    PlanCasesTest.copy(Path.of("src/test/resources/cases/plan", name), folder, edit);
    ParseResult result =
        ClusterFile.parse("cluster.yaml", Files.readString(folder.resolve("cluster.yaml")));
    if (!(result instanceof ParseResult.Parsed(var parsed))) {
      throw new AssertionError(result);
    }
    for (NodeName node : parsed.cluster().nodes().keySet()) {
      Path file = folder.resolve("facts/" + node + ".txt");
      Map<String, String> replies = new TreeMap<>();
      new Surveyor(AllEngines.build(), Clock.systemUTC())
          .probes(parsed.cluster(), node)
          .forEach(probe -> replies.put(probe.name(), "= " + probe.name() + " exit 3\n"));
      List<String> parts = List.of(Files.readString(file).split("(?m)^(?== )", -1));
      parts.stream().skip(1).forEach(part -> replies.replace(part.split("\\s", 3)[1], part));
      Files.writeString(file, parts.getFirst() + String.join("", replies.values()));
    }
    return PlanCasesTest.context(folder);
  }
}
