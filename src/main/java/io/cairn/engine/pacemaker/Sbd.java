package io.cairn.engine.pacemaker;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import java.util.List;

/** Diskless SBD: a node that hangs or loses quorum is reset by its own watchdog (sbd(8)). */
record Sbd(Timing timing) {
  static final String UNIT = "sbd.service";

  private static final String DELAY = Units.path("corosync.service") + ".d/cairn-watchdog.conf";
  private static final String PATIENCE = Units.path(UNIT) + ".d/cairn.conf";

  /** Older versions loaded softdog by this file. */
  private static final String SOFTDOG = "/etc/modules-load.d/cairn-softdog.conf";

  /** Only one program can have the device open, and Corosync does not start without SBD. */
  static final Guard WATCHDOG_IS_FREE =
      Guard.that(
          "no other program uses the watchdog",
          """
          systemctl --quiet is-active sbd.service ||
            ! grep -qsx active /sys/class/watchdog/watchdog0/state || {
              echo 'the watchdog is in use: unset RuntimeWatchdogSec in /etc/systemd/system.conf, or stop the watchdog daemon'
              exit 1
            }""");

  /**
   * SBD does not start without a device, nor Corosync without SBD (sbd: src/sbd.service.in). Apart
   * from {@link #files}, whose change restarts the cluster stack.
   */
  static final ManagedFile FALLBACK =
      ManagedFile.whole(
          Units.path(UNIT) + ".d/cairn-softdog.conf",
          """
          # Without a hardware watchdog, once udev has loaded all drivers.
          [Service]
          ExecStartPre=/bin/sh -c '[ -e /dev/watchdog ] || udevadm settle --timeout=30; [ -e /dev/watchdog ] || modprobe softdog'
          """);

  static final List<Command> ENABLE = List.of(systemctl("enable"));

  static final List<Command> DISABLE =
      List.of(
          Command.exec("rm", "--force", "--", DELAY, PATIENCE, FALLBACK.path(), SOFTDOG),
          systemctl("disable"));

  /**
   * noflush: sync(2) would block on suspended DRBD. The delay counts from the boot, so that unlike
   * SBD_DELAY_START it does not slow down every restart of Corosync.
   */
  List<ManagedFile> files() {
    return List.of(
        ManagedFile.whole(
            "/etc/default/sbd",
            """
            SBD_PACEMAKER=yes
            SBD_STARTMODE=always
            SBD_DELAY_START=no
            SBD_WATCHDOG_DEV=/dev/watchdog
            SBD_WATCHDOG_TIMEOUT=%d
            SBD_TIMEOUT_ACTION=noflush,reboot
            SBD_MOVE_TO_ROOT_CGROUP=auto
            SBD_SYNC_RESOURCE_STARTUP=yes
            SBD_OPTS=
            """
                .formatted(timing.watchdog())),
        ManagedFile.whole(
            DELAY,
            """
            # A node that boots faster than the others wait for its watchdog must not join meanwhile.
            [Service]
            ExecStartPre=/bin/sh -c 'IFS=. read -r up rest < /proc/uptime; [ $$up -ge %1$d ] || sleep $$((%1$d - up))'
            TimeoutStartSec=%2$d
            """
                .formatted(timing.rejoinDelay(), timing.rejoinDelay() + 90)),
        // Corosync's start completes only when it answers
        ManagedFile.whole(
            PATIENCE, "[Service]\nTimeoutStartSec=%d\n".formatted(timing.rejoinDelay() + 90)));
  }

  /** A daemon-reload must follow in the same step. */
  private static Command systemctl(String verb) {
    return Command.exec("env", UnitCommands.OFFLINE, "systemctl", verb, "--quiet", "--", UNIT);
  }
}
