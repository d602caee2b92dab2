package io.cairn.operate;

import io.cairn.contract.Engines;
import io.cairn.contract.ReleaseMarker;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.node.NodeNeeds;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The upgrade of one node from Debian 12 to 13. The node records its stage, so the upgrade can
 * resume.
 */
public record ReleaseUpgrade(ClusterConnection site, NodeName node) {
  public static final Distribution.Debian TARGET = new Distribution.Debian("13");

  private static final String STATE = ReleaseMarker.DIRECTORY;

  /**
   * For sed -E: replaces only a suite, and no part of a URI or of a key's name (sources.list(5)).
   */
  private static final String NEW_SUITE =
      "/^[[:space:]]*#/! s/([[:space:]:])bookworm\\b/\\1trixie/g";

  private static final Guard IS_IDLE =
      Guard.that(
          "no DRBD resource is primary on this node",
          "! grep -s ' ro:Primary/' /proc/drbd || exit 1");

  /**
   * A rejected Pacemaker stops Corosync, and exits with 100 (Pacemaker 2.1.5,
   * daemons/pacemakerd/pcmkd_subdaemons.c, pcmk_shutdown_worker). SBD then resets the node, and
   * would do so again after every boot. Or the restart of corosync-qdevice.service starts Corosync
   * first, and the other nodes keep a pending member that they cannot probe. The stop of Corosync's
   * unit prevents both, but also stops SBD (PartOf= in sbd.service), so a primary is left alone.
   */
  private static final ManagedFile ON_REJECTION =
      ManagedFile.whole(
          Units.path("pacemaker.service") + ".d/cairn-release-upgrade.conf",
          """
          [Service]
          ExecStopPost=/bin/sh -c '[ "$$EXIT_STATUS" = 100 ] || exit 0; systemctl --no-reload mask pacemaker.service corosync.service; sync --file-system /etc'
          ExecStopPost=/bin/sh -c '[ "$$EXIT_STATUS" = 100 ] && grep -q "^version: 8" /proc/drbd && ! grep -q " ro:Primary/" /proc/drbd || exit 0; systemctl --no-block stop corosync.service'
          """);

  /** As release-stage.sh prints them. */
  public enum Stage {
    UNSUPPORTED,
    OLD,
    INSTALLING,
    INSTALLED,
    REBOOTED,
    NEW;

    public boolean isUnfinished() {
      return this == INSTALLING || this == INSTALLED || this == REBOOTED;
    }
  }

  /** Empty if the node did not answer. */
  public Optional<Stage> stage() {
    return site.ask(node, stageScript())
        .filter(Reply::ok)
        .map(reply -> Stage.valueOf(reply.out().strip()));
  }

  /** The packages for apt-get full-upgrade; a final hyphen removes one (apt-get(8)). */
  public static List<String> packages(Cluster cluster, NodeName node, Engines engines) {
    List<String> packages =
        new ArrayList<>(new NodeNeeds(engines.all()).packages(cluster, node, TARGET));
    packages.addAll(NodeNeeds.servicePackages(cluster, node));
    // split off in Debian 13; PostgreSQL does not start without its zone, such as US/Eastern
    packages.add("tzdata-legacy");
    // in Debian 13 it depends on every agent, and so on the SDKs of several clouds
    packages.add("fence-agents-");
    return packages;
  }

  /** Checks and downloads; installs nothing, and leaves the node's apt sources unchanged. */
  public Step prepare(Engines engines) {
    return Step.node("release", "prepare", node)
        .says("Check and download the upgrade to " + TARGET.name(), "requested")
        .runs(
            Command.script(AptCommands.PATIENTLY),
            Command.script(prepareScript(packages(site.cluster(), node, engines))))
        .build();
  }

  /**
   * The packages that the prepared upgrade removes, except renamed libraries; empty if the node did
   * not answer.
   */
  public Optional<List<String>> removals() {
    return site.ask(node, "cat " + STATE + "/simulation")
        .filter(Reply::ok)
        .map(reply -> removals(reply.out()));
  }

  /**
   * Debian 13 has added t64 to the names of many libraries
   * (wiki.debian.org/ReleaseGoals/64bit-time).
   */
  private static List<String> removals(String simulation) {
    Set<String> renamed =
        named("Inst ", simulation).map(name -> name.replace("t64", "")).collect(Collectors.toSet());
    return named("Remv ", simulation).filter(name -> !renamed.contains(name)).sorted().toList();
  }

  private static Stream<String> named(String action, String simulation) {
    return simulation
        .lines()
        .filter(line -> line.startsWith(action))
        .map(line -> line.split(" ", 3)[1]);
  }

  /** For each member with Debian 12, before any other gets Pacemaker 3. */
  public Step preventResetLoop() {
    return Step.node("release", "protect", node)
        .says(
            "Keep the cluster stack down if Pacemaker 3 rejects this node",
            "its watchdog would reset the node again and again")
        .runs(Command.put(ON_REJECTION), UnitCommands.RELOAD)
        .build();
  }

  /** Installs the prepared upgrade, or waits for the installation that is running. */
  public Plan install() {
    boolean isMember = PacemakerOperations.members(site.cluster()).contains(node);
    return Plan.of(
        List.of(
            Step.node("release", "install", node)
                .says("Install " + TARGET.name(), "requested")
                .mark(PlanSymbol.CHANGE)
                .effect(Effect.DISRUPTIVE)
                .guard(IS_IDLE)
                .runs(
                    Command.put(ManagedFile.whole(STATE + "/install.sh", installScript(isMember))),
                    Command.script(script("release-follow.sh").text()))
                .build()));
  }

  public Plan reboot() {
    return Plan.of(
        new Upgrade(site, node)
            .reboot().steps().stream().map(step -> step.guardedBy(IS_IDLE)).toList());
  }

  public Plan finish() {
    return Plan.of(
        List.of(
            Step.node("release", "finish", node)
                .says("Remove the records of the upgrade", "the node is back in service")
                // in this order, an interruption never leaves an earlier stage
                .runs(
                    Command.exec("rm", "--force", "--recursive", "--", STATE + "/begun", STATE),
                    Command.exec("sync"))
                .build()));
  }

  static String stageScript() {
    return script("release-stage.sh").text();
  }

  static String prepareScript(List<String> packages) {
    return script("release-prepare.sh")
        .with("newSuite", NEW_SUITE)
        .withShell("packages", Shell.join(packages))
        .text();
  }

  static String installScript(boolean isMember) {
    return script("release-install.sh")
        .with("newSuite", NEW_SUITE)
        .with("units", isMember ? "pacemaker.service corosync.service" : "")
        .with("onRejection", ON_REJECTION.path())
        .with("wrappers", AptCommands.WRAPPERS)
        .withShell("patiently", AptCommands.PATIENTLY)
        .withShell("unpackAgain", AptCommands.unpackingAgain("apt"))
        .text();
  }

  private static Script script(String name) {
    return Script.resource(ReleaseUpgrade.class, name).with("state", STATE);
  }
}
