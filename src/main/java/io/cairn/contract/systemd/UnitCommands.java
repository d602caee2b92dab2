package io.cairn.contract.systemd;

import io.cairn.contract.step.Command;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** The commands that make systemd pick up unit files, shared by all engines. */
public final class UnitCommands {
  /**
   * Reloads all unit files: needed after some were removed, or one gained a dependency. It takes
   * seconds on a slow node, so a step does it once, at its end.
   */
  public static final Command RELOAD = Command.exec("systemctl", "daemon-reload");

  /**
   * The environment in which systemctl only changes links. For a unit with an init script,
   * update-rc.d would otherwise reload all units twice (systemd, docs/ENVIRONMENT.md).
   */
  public static final String OFFLINE = "SYSTEMD_OFFLINE=1";

  private UnitCommands() {}

  /**
   * Makes systemd use the current files of these units. Systemd reads a file when the unit is first
   * referenced, so most new units need no {@link #RELOAD}. Only a unit that it knows with other
   * content, or without a file, does, such as that of a manual mount (org.freedesktop.systemd1(5);
   * seen with systemd 252, also where another unit had referenced the missing one before). For an
   * active unit it also caches whether the unit is enabled.
   */
  public static Command renew(String... units) {
    return Command.script(
        """
        if systemctl show --property=NeedDaemonReload,FragmentPath,UnitFileState -- %s |
          grep -q -x -e NeedDaemonReload=yes -e FragmentPath= -e UnitFileState=disabled; then
          systemctl daemon-reload
        fi"""
            .formatted(Shell.join(List.of(units))));
  }

  /** Shell that removes a unit from the file of a target; {@link #renew} must follow. */
  public static String unlist(String unit, String target) {
    return Script.of(
            """
            grep -v -x -F @line@ @target@ > @target@.cairn-new
            sync @target@.cairn-new
            mv @target@.cairn-new @target@""")
        .with("line", "Wants=" + unit)
        .with("target", Units.path(target))
        .text();
  }

  /**
   * Enables the units; {@link #renew} must follow. With {@code --root}, systemctl(1) only creates
   * the links. Otherwise it would reload all units, and with {@code --no-reload} systemd 257 would
   * report that every unit needs a reload (src/core/dbus-manager.c, unit_file_state_outdated).
   */
  public static Command enable(String... units) {
    List<String> argv = new ArrayList<>(List.of("systemctl", "enable", "--quiet", "--root=/"));
    argv.add("--");
    argv.addAll(List.of(units));
    return new Command.Exec(argv);
  }
}
