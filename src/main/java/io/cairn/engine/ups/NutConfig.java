package io.cairn.engine.ups;

import io.cairn.contract.UpsMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.SecretFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Ups;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The files and units of NUT on one node. */
record NutConfig(Ups ups, NodeName node, Cluster cluster) {
  static final int PORT = 3493;
  static final String MONITOR = "nut-monitor.service";
  static final String SERVER = "nut-server.service";
  static final String DRIVER = "nut-driver@cairn.service";

  /** Of the user that may force a shutdown. The password never leaves its node. */
  static final SecretFile PASSWORD = new SecretFile("/var/lib/cairn/ups/password");

  static final ManagedFile RESTART =
      ManagedFile.whole(
          Units.path(MONITOR) + ".d/cairn-ups.conf",
          "[Service]\nRestart=on-failure\nRestartSec=2\n");

  private static final String SECRET = ManagedFile.secretIn(PASSWORD.path());

  boolean hasCable() {
    return node.equals(ups.node());
  }

  /** The UPS, as NUT's clients on this node name it. */
  String name() {
    return ups.nameOn(node, cluster);
  }

  List<String> units() {
    return hasCable()
        ? List.of(DRIVER, SERVER, MONITOR, "nut.target")
        : List.of(MONITOR, "nut.target");
  }

  List<ManagedFile> files() {
    List<ManagedFile> files = new ArrayList<>(List.of(script(), RESTART, monitor()));
    if (hasCable()) {
      files.addAll(List.of(driver(), server(), users()));
    }
    files.add(file("nut.conf", hasCable() ? "MODE=netserver\n" : "MODE=netclient\n"));
    return files;
  }

  /** Prints the file without its password; a foreign file, which has other passwords, as empty. */
  static Probe probe(ManagedFile file) {
    return new Probe(
        "ups:" + file.path(),
        "[ -e %1$s ] || exit 3; ! grep -q -x -F %2$s %1$s || sed -E 's|[0-9a-f]{40}|%3$s|' %1$s"
            .formatted(file.path(), Shell.quote(ManagedFile.HEADER.strip()), SECRET));
  }

  boolean isIn(NodeFacts facts) {
    return files().stream()
        .allMatch(
            file ->
                facts.reply(probe(file).name()).map(Reply::out).equals(Optional.of(file.text())));
  }

  private ManagedFile script() {
    String others =
        cluster.nodes().keySet().stream()
            .filter(other -> hasCable() && !other.equals(node) && ups.shutsDown(other, cluster))
            .map(other -> cluster.node(other).hostForPeers())
            .collect(Collectors.joining(" "));
    return ManagedFile.whole(
            UpsMarker.PATH,
            Script.resource(NutConfig.class, "shutdown.sh")
                .with("ups", name())
                .with("others", others)
                .withShell("units", Shell.join(Units.stoppedAtShutdown(node, cluster)))
                .text())
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  /**
   * The script has a unit of its own, because upsmon's unit ends at once (upsmon.c, doshutdown).
   */
  private ManagedFile monitor() {
    return file(
        "upsmon.conf",
        """
        MONITOR %s 1 %s
        SHUTDOWNCMD "/usr/bin/systemd-run --collect --unit=cairn-ups --property=SyslogIdentifier=cairn-ups /bin/sh %s"
        # Before NUT 2.8.2, upsmon ignores a low battery for good after a self-test (NUT issue 2168). So it is restarted then.
        NOTIFYFLAG CAL SYSLOG+EXEC
        NOTIFYCMD "while upsc $UPSNAME ups.status | grep -q CAL; do sleep 2; done; pkill -KILL -u nut -x upsmon; :"
        POLLFREQ 2
        POLLFREQALERT 2
        FINALDELAY 0
        POWERDOWNFLAG /etc/killpower
        """
            .formatted(
                name(),
                hasCable() ? "primary " + SECRET + " primary" : "secondary public secondary",
                UpsMarker.PATH));
  }

  private ManagedFile driver() {
    return file(
        "ups.conf",
        "maxretry = 3\n[cairn]\ndriver = %s\nport = %s\n".formatted(ups.driver(), ups.port())
            + ups.options().stream().map(line -> line + "\n").collect(Collectors.joining()));
  }

  /** On all addresses: upsd starts before a particular one may exist. */
  private ManagedFile server() {
    return file("upsd.conf", "LISTEN " + (ups.isOnIpv6(cluster) ? "::" : "0.0.0.0") + "\n");
  }

  /** A secondary may only log in (server/user.c, set_upsmon_type), so its password is no secret. */
  private ManagedFile users() {
    return file(
        "upsd.users",
        """
        [primary]
        password = %s
        upsmon primary
        [secondary]
        password = public
        upsmon secondary
        """
                .formatted(SECRET)
            + (ups.isSimulated() ? "[lab]\npassword = lab\nactions = SET\n" : ""));
  }

  private static ManagedFile file(String name, String text) {
    return ManagedFile.whole("/etc/nut/" + name, text).withMode("0640");
  }
}
