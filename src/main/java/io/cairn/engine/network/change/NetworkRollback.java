package io.cairn.engine.network.change;

import io.cairn.contract.step.ManagedFile;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The rollback of a network change: a script, a timer that starts it, and a unit that starts it at
 * boot. All are on the node, so the rollback needs no connection.
 */
public final class NetworkRollback {
  public static final String DIRECTORY = "/var/lib/cairn/network";

  /** Exists while a change is unconfirmed; holds the ID of the boot in which it was made. */
  public static final String ARMED = DIRECTORY + "/armed";

  /** The result of the change: {@code done} or {@code failed}. */
  public static final String RESULT = DIRECTORY + "/result";

  /** The hosts that answered before the change, one address per line. */
  public static final String ANSWERED = DIRECTORY + "/answered";

  /**
   * The directory of the files saved before the change; in their names a plus replaces each slash.
   */
  public static final String BEFORE = DIRECTORY + "/before";

  static final String SCRIPT = DIRECTORY + "/undo";
  public static final String SERVICE = "cairn-network-undo.service";
  public static final String TIMER = "cairn-network-undo.timer";
  public static final String CHANGE = "cairn-network-change.service";

  /**
   * The time that a change waits for its confirmation: ssh drops a broken connection after 30 s, a
   * new login has 15 s to answer, and a switch with the spanning tree protocol blocks a new port
   * for 30 s. The timer restarts after each part of the change (see {@link NodeChange}), since a
   * slow node needs longer for the whole.
   */
  public static final int SECONDS = 90;

  private NetworkRollback() {}

  /**
   * The rollback unit, started by the timer or at boot. At boot it waits until the root file system
   * is writable, which is later than when it is mounted (systemd-remount-fs.service(8)).
   */
  public static ManagedFile service() {
    return ManagedFile.whole(
        "/etc/systemd/system/" + SERVICE,
        """
        [Unit]
        Description=Put the network back as it was before a change that nobody confirmed
        ConditionPathExists=%s
        DefaultDependencies=no
        RequiresMountsFor=%s
        After=systemd-remount-fs.service
        Wants=network-pre.target
        Before=network-pre.target networking.service

        [Service]
        Type=oneshot
        # a DHCP client that ifup starts must outlive this unit
        KillMode=process
        ExecStart=/bin/sh %s

        [Install]
        WantedBy=sysinit.target
        """
            .formatted(ARMED, DIRECTORY, SCRIPT));
  }

  public static ManagedFile timer() {
    return ManagedFile.whole(
        "/etc/systemd/system/" + TIMER,
        """
        [Unit]
        Description=Wait for the confirmation of a network change
        # restarted after each part of a change: a fast node would exceed five starts in ten seconds
        StartLimitIntervalSec=0

        [Timer]
        OnActiveSec=%d
        AccuracySec=1
        RemainAfterElapse=no
        """
            .formatted(SECONDS));
  }

  /**
   * Shell that starts the timer, and verifies that it runs. It uses restart, because an elapsed
   * timer can stay active, and starting an active unit does nothing (systemd.timer(5),
   * RemainAfterElapse; seen with systemd 252).
   */
  public static String startTimer() {
    return """
        systemctl restart -- %1$s
        state=$(systemctl show --property SubState --value -- %1$s)
        if [ "$state" != waiting ]; then
          rm -f -- %2$s
          echo "the rollback timer is $state: nothing was changed" >&2
          exit 1
        fi"""
        .formatted(TIMER, ARMED);
  }

  /**
   * The rollback script. Before it touches anything it copies each saved file next to its target.
   * If that fails, the changed network stays intact and the timer retries.
   */
  public static ManagedFile script(NodeChange change) {
    return ManagedFile.whole(
            SCRIPT,
            Script.resource(NetworkRollback.class, "rollback.sh")
                .withShell("armed", ARMED)
                .withShell(
                    "paths", Shell.join(change.files().stream().map(ManagedFile::path).toList()))
                .withShell("saved", BEFORE)
                .withShell("seconds", SECONDS)
                .withShell("timer", TIMER)
                .withShell("changeUnit", CHANGE)
                .withShell("takeDown", change.takeDown())
                .withShell("bringUp", change.bringBack())
                .withShell("atBoot", change.configuration().atBoot())
                .text())
        .withMode("0700");
  }

  static String kept(String path) {
    return BEFORE + "/" + path.replace('/', '+');
  }

  /** Shell that saves the current files. */
  public static String keep(List<String> paths) {
    return paths.stream()
        .map(
            path ->
                "if [ -e %1$s ]; then cp -p %1$s %2$s; fi"
                    .formatted(Shell.quote(path), Shell.quote(kept(path))))
        .collect(Collectors.joining("\n", "rm -rf " + BEFORE + "\nmkdir -p " + BEFORE + "\n", ""));
  }
}
