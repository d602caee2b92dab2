package io.cairn.contract.timeout;

import io.cairn.contract.Context;
import io.cairn.contract.step.StepWarning;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Timed;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The shell that stops a workload. At the limit the workload is killed with a warning, or the step
 * fails if the {@linkplain Context#sparing() context spares it}.
 */
public record TimedStop(Timed layer, Context context) {
  /** The exit status of a stop that has left its workload alive: EX_TEMPFAIL of sysexits.h. */
  public static final int SPARED = 75;

  /**
   * Stops an application through systemd.
   *
   * @param units shell words for its units
   */
  public String ofUnits(String units) {
    Optional<Long> declared = layer.timeouts().stop().map(Duration::toSeconds);
    Script slow =
        context.isSparing()
            ? Script.resource(TimedStop.class, "spare-units.sh").withShell("spared", spared())
            : Script.resource(TimedStop.class, "kill-units.sh");
    return Script.resource(TimedStop.class, "stop-units.sh")
        .withShell("units", units)
        .with("limit", declared.map(Object::toString).orElse(""))
        .withShell("slow", slow.text().indent(2).strip())
        .withShell("killed", killed())
        .withoutFinalNewline()
        .text();
  }

  /**
   * Stops a guest behind its unit's back, since the unit's own stop ends in a kill.
   *
   * @param shutDown a shell command that fails unless the guest is off within {@code $limit}
   *     seconds
   * @param kill a shell command that powers the guest off
   */
  public String ofGuest(String shutDown, String kill) {
    return """
        limit=%d
        progress "shutting down, for up to $limit s"
        %s || { %s; }"""
        .formatted(
            TimeLimits.of(layer).stop(),
            shutDown,
            context.isSparing() ? spared() : kill + "; " + killed());
  }

  private String killed() {
    return StepWarning.shell(
        layer.name()
            + " did not shut down in time, and was killed. If it needs longer, raise its stop-timeout.");
  }

  /**
   * The start of a unit that is still stopping waits (systemd, src/core/service.c, service_start).
   */
  private String spared() {
    List<String> units =
        context.cluster().upFrom(layer).stream()
            .flatMap(each -> Units.active(each, context.cluster()).stream())
            .distinct()
            .toList();
    return "systemctl start --no-block -- %s || :; echo \"%s has not shut down within $limit s\" >&2; exit %d"
        .formatted(Shell.join(units), layer.name(), SPARED);
  }
}
