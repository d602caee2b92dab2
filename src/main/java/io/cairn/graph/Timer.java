package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.policy.BackupSchedule;
import java.util.List;
import java.util.Optional;

/**
 * A scheduled job that runs where the layers below it are active. It has a file system below it,
 * and none that is shared (FILE-231).
 *
 * @param every empty only for a {@link Packaged} job that keeps its own schedule
 */
public record Timer(LayerName name, Below over, Job job, Optional<BackupSchedule> every)
    implements TopLayer {
  /** What runs at a due time. */
  public sealed interface Job {}

  /** A shell command on one line. */
  public record Run(String command, String user) implements Job {}

  /** The service of a timer unit that is already on the nodes, as in {@code certbot.timer}. */
  public record Packaged(String unit) implements Job {}

  /** The timer unit. */
  public String unit() {
    return switch (job) {
      case Run _ -> "cairn-timer-" + name + ".timer";
      case Packaged(var unit) -> unit;
    };
  }

  /** The service unit that the timer unit starts. */
  public String jobUnit() {
    return unit().replaceFirst("timer$", "service");
  }

  @Override
  public Optional<String> label() {
    return job instanceof Packaged(var unit) ? Optional.of(unit) : Optional.empty();
  }

  @Override
  public List<String> properties() {
    return every.map(BackupSchedule::words).stream().toList();
  }

  @Override
  public String type() {
    return "timer";
  }
}
