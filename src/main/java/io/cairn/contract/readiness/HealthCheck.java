package io.cairn.contract.readiness;

import java.time.Duration;
import java.util.Optional;

/**
 * The check by which the cluster manager tells that an active layer works.
 *
 * @param unit the layer's systemd unit, as {@code Units#active} names it
 * @param script POSIX shell, run as root on the node where the layer is active; it ends within 15
 *     seconds. Exit status 0: the layer works. {@link ReadinessProbe#STARTING}: it is alive and
 *     still starting. Any other: it does not work, with the reason on stderr.
 * @param tolerance how long the script may fail before the layer counts as failed
 * @param repair shell that repairs it without a restart of the unit, and of all that requires it
 */
public record HealthCheck(String unit, String script, Duration tolerance, Optional<String> repair) {
  /** For a layer whose unit is restarted. */
  public HealthCheck(String unit, String script, Duration tolerance) {
    this(unit, script, tolerance, Optional.empty());
  }
}
