package io.cairn.web;

import io.cairn.app.WatchCluster;
import io.cairn.app.file.DrillReportFiles;
import io.cairn.web.page.Page;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** The survey that all viewers share. Requests read it, and never wait for a node. */
public final class LatestSurvey {
  /** The time for planning and rendering, beyond the pause and the wait for the nodes. */
  private static final Duration SLACK = Duration.ofSeconds(5);

  private final Duration lifetime;
  private final boolean isLab;
  private final Supplier<String> previews;

  // the wall clock: System.nanoTime stands still while a laptop is suspended
  private final InstantSource clock;
  private volatile Optional<Page> page = Optional.empty();

  /** The interval is the pause between two surveys. */
  public LatestSurvey(
      Duration interval, boolean isLab, InstantSource clock, Supplier<String> previews) {
    // a survey ages from its start, and is replaced at the end of the next one
    this.lifetime = interval.plus(WatchCluster.LONGEST.multipliedBy(2)).plus(SLACK);
    this.isLab = isLab;
    this.clock = clock;
    this.previews = previews;
  }

  public void set(WatchCluster.Survey survey, DrillReportFiles.Listing drills) {
    page = Optional.of(new Page(survey, drills, isLab));
  }

  /** Empty until the first survey has ended. */
  Optional<Page> page() {
    return page;
  }

  /** The text that stands in for the first page. */
  String placeholder() {
    return ("The first survey is running. " + previews.get()).strip();
  }

  /** The age beyond which a survey no longer counts as the present state. */
  Duration lifetime() {
    return lifetime;
  }

  Instant now() {
    return clock.instant();
  }

  /** The metrics, unless the survey is too old, or from the future of a clock that was set back. */
  Optional<String> metrics() {
    return page.filter(it -> Duration.between(it.time(), now()).abs().compareTo(lifetime) <= 0)
        .map(Page::metrics);
  }
}
