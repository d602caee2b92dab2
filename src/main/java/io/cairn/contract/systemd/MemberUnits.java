package io.cairn.contract.systemd;

/**
 * The units that do the work for an umbrella unit: Debian's {@code postgresql.service} has no
 * process, and stays active when {@code postgresql@17-main.service} has died.
 *
 * <p>A member is a unit that the umbrella unit starts and that stops with it (systemd.unit(5),
 * {@code Wants=} and {@code ConsistsOf=}).
 */
public final class MemberUnits {
  private MemberUnits() {}

  /**
   * Shell that prints the member units. systemctl quotes an escaped name, and doubles its
   * backslashes (systemd, bus-print-properties.c, shell_maybe_quote).
   *
   * @param unit a shell word for the umbrella unit
   */
  public static String of(String unit) {
    return "systemctl show --property=Wants,ConsistsOf --value -- %s | tr -s ' \"\\\\' '\\n\\n\\\\' | sort | uniq -d"
        .formatted(unit);
  }

  /**
   * Shell that prints the members that ran and then failed. Stopped members do not count, nor do
   * those that never started: packages ship units that fail unless they are configured.
   *
   * @param unit a shell word for the umbrella unit
   */
  public static String dead(String unit) {
    return """
        for part in $(%s); do
          ! systemctl --quiet is-failed -- "$part" ||
            [ "$(systemctl show --property=ActiveEnterTimestampMonotonic --value -- "$part")" = 0 ] || echo "$part"
        done"""
        .formatted(of(unit));
  }

  /**
   * Shell that succeeds if the umbrella unit never came up: a member has failed, none runs, and the
   * unit has no process of its own.
   *
   * @param unit a shell word for the umbrella unit
   */
  public static String onlyFailed(String unit) {
    return """
        members=$(%s) && [ -n "$members" ] && systemctl is-active -- $members |
          awk '/^(activ|reloading)/ { up = 1 } /^failed/ { failed = 1 } END { exit up || !failed }' &&
          [ "$(systemctl show --property=MainPID --value -- %s)" = 0 ]"""
        .formatted(of(unit), unit);
  }

  /** Shell that succeeds unless {@link #dead} or {@link #onlyFailed} finds a failure. */
  public static String work(String unit) {
    return "[ -z \"$(%s)\" ] && ! { %s; }".formatted(dead(unit), onlyFailed(unit));
  }
}
