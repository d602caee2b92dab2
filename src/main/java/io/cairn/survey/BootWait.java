package io.cairn.survey;

import io.cairn.contract.Engines;
import io.cairn.contract.NodeLifecycle;
import io.cairn.shell.Script;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * The script that runs before the probes on a node that has just booted, and waits for the units
 * that are still starting. A state seen in the middle of a boot would lead to steps that their
 * guards refuse a moment later.
 *
 * <p>On a node with a long uptime the script reads one file, and starts no process.
 *
 * @param uptime the file with the node's uptime in seconds (proc(5))
 */
record BootWait(Engines engines, Path uptime) {
  /** The prefix of a progress line; the awaited units follow. */
  static final String STARTS = "starts ";

  // longer than the slowest boot that was seen, of an emulated node on a busy computer
  private static final Duration BOOT = Duration.ofMinutes(15);

  // the units that stacks consist of; others, such as updates at boot, may take as long as they
  // like
  private static final String UNITS =
      "'cairn-*' '*.mount' 'lvm*' 'mdadm*' networking.service 'ifup@*' 'systemd-networkd*'";

  /** The nodes that check for starting units. */
  enum Suspects {
    /** Only recently booted nodes. */
    JUST_BOOTED,
    /** All nodes, since any may have been waiting for a peer that has just come up. */
    ALL
  }

  BootWait(Engines engines) {
    this(engines, Path.of("/proc/uptime"));
  }

  /**
   * The script, which returns when all units have started or on timeout. It reports the awaited
   * units once.
   */
  String script(Suspects suspects, Duration longest) {
    // systemctl(1) list-jobs prints number, unit, type, state. It is queried last, because the
    // pending starts that the engines report turn into jobs
    return Script.resource(BootWait.class, "boot-wait.sh")
        .withShell("uptime", uptime)
        .withShell(
            "aboutToStart",
            engines
                .implementing(NodeLifecycle.class)
                .map(NodeLifecycle::aboutToStart)
                .filter(script -> !script.isEmpty())
                .collect(Collectors.joining("\n")))
        .withShell("units", UNITS)
        .withShell("bootSeconds", BOOT.toSeconds())
        .withShell("uptimeLimit", suspects == Suspects.ALL ? Integer.MAX_VALUE : BOOT.toSeconds())
        .withShell("seconds", Math.max(0, longest.toSeconds()))
        .withShell("message", STARTS)
        .withShell("procDrbd", uptime.resolveSibling("drbd"))
        .text();
  }
}
