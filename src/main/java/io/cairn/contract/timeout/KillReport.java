package io.cairn.contract.timeout;

import io.cairn.contract.step.StepWarning;

/**
 * Warns of the kills during a restart, or during a stop of many workloads. Only the journal has
 * them: a stop job that times out succeeds, and the next start resets the unit's result (systemd,
 * src/core/unit.c, unit_process_job; src/core/service.c, service_start).
 */
public final class KillReport {

  /** The words of systemd, of the resource agent, of a container's unit, and of machine.sh. */
  private static final String KILLS =
      String.join(
          "|",
          "[^ ]+ Failed with result .timeout.",
          "[^ ]+ (is still [a-z]+ after [0-9]+ s|neither answers nor stops): killing it",
          "[^ ]+ no shutdown within [0-9]+ s: killing the container",
          "[^ ]+ the VM is still .* forcing it off");

  private KillReport() {}

  /** An AND list that fails if the command does, which {@code set -e} alone ignores. */
  public static String around(String command) {
    return """
        stop_began=$(date +%%s.%%6N)
        %s && {
          journalctl --quiet --output=with-unit --since="@$stop_began" | grep -o -E '%s' |
            while read -r line; do %s; done
        }"""
        .formatted(
            command,
            KILLS,
            StepWarning.shell(
                "a unit exceeded its time limit during this step, and was killed: $line"));
  }
}
