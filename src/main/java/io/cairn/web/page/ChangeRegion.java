package io.cairn.web.page;

import io.cairn.app.change.ChangeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The region of the change in progress. Unlike the others, it does not wait for a survey. */
public final class ChangeRegion {
  private final Templates templates = new Templates();
  private final Map<Boolean, Region> byPermission = new HashMap<>();
  private Optional<ChangeState> rendered = Optional.empty();

  /** The region for that state, for htmx to swap out of band; empty if the viewer has it. */
  public synchronized String changes(Optional<ChangeState> state, Page.Viewer viewer) {
    if (!state.equals(rendered)) {
      byPermission.clear();
      rendered = state;
    }
    Region region =
        byPermission.computeIfAbsent(
            viewer.mayChange(),
            mayChange -> {
              List<ChangePanel> panel =
                  state.map(it -> ChangePanel.of(it, mayChange)).stream().toList();
              return Region.of("change", Map.of("change", panel), templates);
            });
    return viewer.digests().contains(region.digest()) ? "" : templates.render("region", region);
  }
}
