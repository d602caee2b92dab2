package io.cairn.engine.drbd.command;

import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.DrbdShell;
import io.cairn.contract.step.SecretFile;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;

/** The DRBD commands. */
public final class DrbdCommands {
  public static final Command LOAD_MODULE = Command.exec("modprobe", "drbd");

  private DrbdCommands() {}

  /** The shared secret that authenticates the peers; drbd.conf-8.4(5) allows 64 characters. */
  public static SecretFile secret(LayerName resource) {
    return new SecretFile(DrbdPaths.secret(resource));
  }

  /**
   * No {@code --force}: drbdmeta asks before it overwrites metadata or data, and refuses without a
   * terminal (drbd-utils 9.22).
   */
  public static Command createMetadata(LayerName resource) {
    return Command.script("drbdadm create-md " + resource + "/0 < /dev/null");
  }

  /**
   * Starts the unit, even if systemd considers it running while DRBD is down. First starts failed
   * network services: that takes no interface down, and may bring up DRBD's addresses even if the
   * service fails again.
   */
  public static List<Command> bringUp(LayerName resource, List<String> failedNetwork) {
    List<Command> commands = new ArrayList<>();
    failedNetwork.forEach(
        unit -> commands.add(Command.script("systemctl start %s || true".formatted(unit))));
    commands.add(
        Command.script(
            """
            systemctl restart %1$s || {
              journalctl --quiet --no-pager --output=cat --lines=8 --unit=%1$s >&2
              exit 1
            }"""
                .formatted(DrbdPaths.upUnit(resource))));
    return commands;
  }

  public static Command adoptUp(LayerName resource) {
    return Command.exec("systemctl", "start", DrbdPaths.upUnit(resource));
  }

  /** {@code drbdadm adjust}, with the secret masked in its output. */
  public static Command adjust(Drbd resource) {
    return Command.script("sh " + DrbdPaths.upScript(resource) + " up " + resource.name());
  }

  public static Command connect(LayerName resource, String... options) {
    return Command.script(
        """
        status=0
        said=$(drbdadm connect %s%s 2>&1) || status=$?
        printf '%%s' "$said" | sed 's/--shared-secret=[^ ]*/--shared-secret=***/g' >&2
        [ "$status" = 0 ]"""
            .formatted(options.length == 0 ? "" : String.join(" ", options) + " ", resource));
  }

  /** Stops a stale unit first: after a manual demotion the unit is still active. */
  public static Command promote(LayerName resource) {
    String unit = DrbdPaths.primaryUnit(resource);
    return Command.script(
        """
        case $(drbdadm role %1$s) in
          Primary/*) systemctl start %2$s ;;
          *) systemctl stop %2$s; systemctl start %2$s ;;
        esac"""
            .formatted(resource, unit));
  }

  /** Only after the operator has agreed to discard the peer's later writes. */
  public static Command promoteOutdated(LayerName resource) {
    return Command.exec("drbdadm", "primary", "--force", resource.text());
  }

  /**
   * The forced promotion of a new resource. It demotes at once, so that only the unit controls the
   * role from then on.
   */
  public static List<Command> declareUpToDate(LayerName resource) {
    return List.of(
        Command.exec("drbdadm", "primary", "--force", resource.text()),
        Command.exec("drbdadm", "secondary", resource.text()));
  }

  /**
   * Precedes {@link #markAlone} on a StandAlone replica. After the first promotion the bitmap has
   * the just-created identifier, which the marker cannot tell from the 0 of replicas in sync. This
   * moves it to the history (drbd_nl.c, {@code drbd_adm_new_c_uuid}).
   */
  public static Command leaveFirstGeneration(LayerName resource) {
    return Command.script(
        """
        ids=$(drbdadm get-gi %1$s/0 < /dev/null)
        case ${ids#*:} in 000000000000000[45]:*) drbdadm new-current-uuid %1$s/0 ;; esac"""
            .formatted(resource));
  }

  /** Stops the boot unit first, which would otherwise start everything again. */
  public static Command demote(LayerName resource) {
    return Command.exec(
        "systemctl",
        "stop",
        DrbdPaths.bootUnit(resource),
        DrbdPaths.target(resource),
        DrbdPaths.primaryUnit(resource));
  }

  /**
   * Writes the holder marker: from now on this node promotes the resource at boot, once the peer is
   * connected.
   */
  public static Command mark(LayerName resource) {
    return mark(resource, "", "");
  }

  /**
   * Like {@link #mark}, but also allows promotion without the peer, for as long as the peer lacks
   * the writes from now on (see {@code HolderMark}).
   */
  public static Command markAlone(LayerName resource) {
    return mark(
        resource,
        """
        ids=$(drbdadm get-gi %s/0 < /dev/null)
        case ${ids#*:} in 0000000000000000:*) ;; *) ids=${ids#*:} ;; esac
        ids=${ids#????}
        """
            .formatted(resource),
        "alone ${ids%%?:*}\n");
  }

  private static Command mark(LayerName resource, String before, String more) {
    return Command.script(before + DrbdShell.writeMarker(Units.holderMark(resource), more));
  }

  public static Command unmark(LayerName resource) {
    return Command.exec("rm", "-f", Units.holderMark(resource));
  }

  /** Takes the resource and its upper layers down, even if the unit is inactive. */
  public static List<Command> takeDown(LayerName resource) {
    return List.of(
        Command.exec(
            "systemctl",
            "stop",
            DrbdPaths.bootUnit(resource),
            DrbdPaths.target(resource),
            DrbdPaths.primaryUnit(resource),
            DrbdPaths.upUnit(resource)),
        down(resource));
  }

  /** Takes the resource down in the kernel only; its unit is unchanged. */
  public static Command down(LayerName resource) {
    return Command.exec("drbdadm", "down", resource.text());
  }

  /**
   * Makes the unit refuse to start, even after a reboot ({@code AssertPathExists} of
   * systemd.unit(5)).
   */
  public static Command forbidUp(LayerName resource, SnapshotName until, SnapshotName keep) {
    String file = DrbdPaths.restoring(resource);
    return Command.script(
        """
        mkdir -p %1$s
        printf '# snapshot %3$s\\n# keep %4$s\\n[Unit]\\nAssertPathExists=!%2$s\\n' > %2$s.new
        sync %2$s.new
        mv %2$s.new %2$s
        sync %1$s
        systemctl daemon-reload"""
            .formatted(directoryOf(file), file, until, keep));
  }

  /** The opposite of {@link #forbidUp}. */
  public static Command allowUp(LayerName resource) {
    String file = DrbdPaths.restoring(resource);
    return Command.script(
        """
        rm -f %2$s %2$s.new
        [ ! -d %1$s ] || rmdir --ignore-fail-on-non-empty %1$s
        systemctl daemon-reload"""
            .formatted(directoryOf(file), file));
  }

  private static String directoryOf(String file) {
    return file.substring(0, file.lastIndexOf('/'));
  }

  /**
   * Starts an online verification at sector 0: without {@code --start} DRBD resumes the last
   * interrupted one (drbdsetup-8.4(8), {@code verify}). The option after the dashes goes to
   * drbdsetup; drbdadm of drbd-utils 9.22 does not know it.
   */
  public static Command verify(LayerName resource) {
    return Command.exec("drbdadm", "--", "--start=0", "verify", resource.text());
  }

  /**
   * Recreates a replica's metadata. The replica loses its history and becomes the sync target of
   * any peer. Guards must have proved that this is safe. drbdmeta cannot size a physical volume
   * that LVM's filter hides, and would refuse although the metadata already has its place
   * (drbdmeta.c, {@code check_for_existing_data}).
   */
  public static Command renewMetadata(LayerName resource) {
    return Command.exec(
        "drbdadm", "--", "--force", "--ignore-sanity-checks", "create-md", resource + "/0");
  }

  /** Creates metadata behind a file system; drbdmeta refuses if the two would overlap. */
  public static Command appendMetadata(LayerName resource) {
    return Command.exec("drbdadm", "--", "--force", "create-md", resource + "/0");
  }

  /** Fails at an unreadable sector, without harm to the running resource. */
  public static Command readWhole(DevicePath disk) {
    return Command.script(
        Script.resource(DrbdCommands.class, "read-disk.sh")
            .with("disk", disk.text())
            .withoutFinalNewline()
            .text());
  }

  public static Command disconnect(LayerName resource) {
    return Command.script(
        "[ \"$(drbdadm cstate %1$s)\" = StandAlone ] || drbdadm disconnect %1$s"
            .formatted(resource));
  }
}
