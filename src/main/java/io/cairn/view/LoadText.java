package io.cairn.view;

import io.cairn.load.Load;
import io.cairn.view.format.Json;
import java.util.List;
import java.util.Locale;

/** The text and JSON views of a load test's results. */
public final class LoadText {
  private LoadText() {}

  /** The results as a table. */
  public static String of(List<Load.Figures> all) {
    StringBuilder text =
        new StringBuilder(
            "%-10s %10s %10s %10s %10s %10s %8s%n"
                .formatted("", "per second", "50 % in", "95 % in", "99 % in", "slowest", "errors"));
    for (Load.Figures each : all) {
      text.append(
          String.format(
              Locale.ROOT,
              "%-10s %10.0f %10s %10s %10s %10s %8d%n",
              each.what(),
              each.perSecond(),
              time(each.half()),
              time(each.most()),
              time(each.nearlyAll()),
              time(each.slowest()),
              each.errors()));
    }
    return text.toString();
  }

  private static String time(double milliseconds) {
    return String.format(Locale.ROOT, milliseconds < 10 ? "%.2f ms" : "%.0f ms", milliseconds);
  }

  /** The results as JSON; times in milliseconds. */
  public static String json(String layer, String node, List<Load.Figures> all) {
    return Json.text(
        Json.object()
            .put("layer", layer)
            .put("node", node)
            .set(
                "figures",
                Json.array(
                    all,
                    each ->
                        Json.object()
                            .put("what", each.what())
                            .put("perSecond", each.perSecond())
                            .put("p50", each.half())
                            .put("p95", each.most())
                            .put("p99", each.nearlyAll())
                            .put("max", each.slowest())
                            .put("errors", each.errors()))));
  }
}
