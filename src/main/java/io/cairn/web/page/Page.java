package io.cairn.web.page;

import io.cairn.app.WatchCluster;
import io.cairn.app.change.ChangeChoices;
import io.cairn.app.file.DrillReportFiles;
import io.cairn.contract.Context;
import io.cairn.plan.Selection;
import io.cairn.view.explain.Risks;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Metrics;
import io.cairn.view.status.Status;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The page for one survey, as regions that a browser replaces separately. Each is rendered on first
 * use, once for all viewers.
 */
public final class Page {
  /** Beyond this, the diagram is too wide to read, and the list of failures too long. */
  static final int MOST_NODES = 16;

  private final WatchCluster.Survey survey;
  private final DrillReportFiles.Listing drills;
  private final boolean isLab;
  private final Templates templates = new Templates();
  private final Map<String, Region> regions = new HashMap<>();
  private @Nullable LiveState live;
  private @Nullable Risks risks;
  private @Nullable String metrics;

  public Page(WatchCluster.Survey survey, DrillReportFiles.Listing drills, boolean isLab) {
    this.drills = drills;
    this.survey = survey;
    this.isLab = isLab;
  }

  /**
   * The state of one browser.
   *
   * @param layer the name of the layer to explain; any other text selects none
   * @param fault the id of the failure to assume, likewise
   * @param digests those of the regions that it shows already
   * @param mayChange whether its token allows changes
   */
  public record Viewer(String layer, String fault, Set<String> digests, boolean mayChange) {
    public Viewer {
      digests = Set.copyOf(digests);
    }
  }

  /** When the nodes were asked. */
  public Instant time() {
    return survey.time();
  }

  // synchronized here and below: the engines cache what they derive from the shared context
  public synchronized String metrics() {
    if (metrics == null) {
      metrics = Metrics.of(survey.context(), survey.time());
    }
    return metrics;
  }

  /** The regions that differ from the viewer's, for htmx to swap out of band. */
  public synchronized String changes(Viewer viewer) {
    Context context = survey.context();
    LiveState state = live();
    Status status = state.status();
    return Stream.of(
            region(
                "summary",
                "",
                () ->
                    SummaryPanel.of(state, survey.fileProblem().orElse(""), isLab)
                        .with(risks().map(WhatIfPanel::tile).stream().toList())),
            region("stack", "", () -> StackPanel.of(state)),
            region("nodes", "", () -> NodesPanel.of(status, survey.time())),
            region("storage", "", () -> StoragePanel.of(status, context)),
            region("findings", "", () -> FindingsPanel.of(status)),
            region(
                "events",
                "",
                () -> survey.timeline().map(EventsPanel::of).orElse(EventsPanel.NONE)),
            region("plan", "", () -> PlanPanel.of(state.differences(), context)),
            region("drills", "", () -> DrillsPanel.of(drills)),
            actions(viewer.mayChange()),
            whatIf(viewer.fault()),
            explanation(viewer.layer()))
        .filter(region -> !viewer.digests().contains(region.digest()))
        .map(region -> templates.render("region", region))
        .collect(Collectors.joining());
  }

  private Region actions(boolean mayChange) {
    return region(
        "actions",
        String.valueOf(mayChange),
        () ->
            Map.of(
                "choices",
                mayChange ? ChangeChoices.of(survey.context(), live().status().layers()) : false));
  }

  private Region explanation(String name) {
    Context context = survey.context();
    return context.cluster().layers().values().stream()
        .filter(layer -> layer.name().text().equals(name))
        .findFirst()
        .map(
            layer ->
                region(
                    "explain",
                    name,
                    () -> Map.of("layer", LayerPanel.of(live(), layer, context.engines()))))
        .orElseGet(() -> region("explain", "", () -> Map.of("layer", false)));
  }

  private Region whatIf(String id) {
    List<Risks.Scenario> scenarios = risks().map(Risks::scenarios).orElse(List.of());
    String chosen =
        scenarios.stream()
            .map(scenario -> scenario.fault().id())
            .filter(id::equals)
            .findFirst()
            .orElse("");
    return region("what-if", chosen, () -> WhatIfPanel.of(scenarios, chosen));
  }

  private Optional<Risks> risks() {
    if (risks == null && survey.context().cluster().nodes().size() <= MOST_NODES) {
      risks = Risks.of(live(), survey.context());
    }
    return Optional.ofNullable(risks);
  }

  private LiveState live() {
    if (live == null) {
      live = LiveState.of(survey.context(), Selection.ALL);
    }
    return live;
  }

  /** The variant is never a viewer's own text, which could fill the cache. */
  private Region region(String id, String variant, Supplier<Object> content) {
    return regions.computeIfAbsent(
        id + " " + variant, _ -> Region.of(id, content.get(), templates));
  }
}
