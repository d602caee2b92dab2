package io.cairn.engine.ups;

import io.cairn.contract.UpsMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/** The steps that configure NUT on one node, or remove that configuration. */
record UpsPlanner(NutConfig config, NodeFacts facts) {
  /**
   * The monitor first, which would take a lost UPS on battery for an empty one (upsmon(8), "Dead
   * UPSes").
   */
  private static final Command STOP =
      Command.script(
          "for unit in %s %s %s; do systemctl stop -- $unit 2> /dev/null || true; done"
              .formatted(NutConfig.MONITOR, NutConfig.SERVER, NutConfig.DRIVER));

  /** Emptied, not deleted: NUT then removes the driver's unit (nut-driver-enumerator(8)). */
  private static final Command CLEAR =
      Command.script(
          "for file in $(grep -l -s -x -F %s /etc/nut/ups.conf /etc/nut/upsd.* /etc/nut/upsmon.conf); do : > \"$file\"; done"
              .formatted(Shell.quote(ManagedFile.HEADER.strip())));

  private static final Guard NOT_FOREIGN =
      Guard.that("nobody else has configured NUT", "! {\n" + UpsFacts.FOREIGN + "} | grep .");

  /** The monitor stops first and starts last, so an interrupted step is planned again. */
  Optional<Step> install() {
    boolean isCurrent = config.isIn(facts);
    if (isCurrent && UpsFacts.of(facts).stoppedUnits().isEmpty()) {
      return Optional.empty();
    }
    NodeName node = config.node();
    NodeName server = config.ups().node();
    Step.Builder step =
        Step.node(Subject.OfNode.UPS, "install", node)
            .mark(UpsMarker.isOn(facts) ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .says(
                "Shut down when the battery of the UPS is low",
                isCurrent ? "NUT does not run" : "NUT is not configured as declared")
            .guard(NOT_FOREIGN)
            .runs(STOP, config.hasCable() ? NutConfig.PASSWORD.make() : CLEAR)
            .runs(config.files().stream().map(Command::put).toList())
            .runs(
                Command.script(
                    "chgrp nut /etc/nut/*.conf"
                        + (config.hasCable() ? " /etc/nut/upsd.users" : "")))
            .needs(NodeCondition.PACKAGES.on(node), NodeCondition.NETWORK.on(node));
    if (config.hasCable()) {
      step.runs(Command.exec("systemctl", "restart", "--", "nut-driver-enumerator.service"))
          .provides(NodeCondition.UPS.on(node));
    } else {
      step.needs(NodeCondition.UPS.on(server), NodeCondition.NETWORK.on(server));
    }
    return Optional.of(step.runs(start()).check(answers()).build());
  }

  private List<Command> start() {
    String[] units = config.units().toArray(String[]::new);
    return List.of(
        UnitCommands.enable(units),
        UnitCommands.RELOAD,
        Command.exec("sync", "--file-system", "/etc/nut"),
        Command.script("systemctl start -- " + Shell.join(config.units())));
  }

  private Guard answers() {
    return Guard.that(
        "the UPS answers",
        """
        for _ in $(seq 20); do timeout 5 upsc %1$s ups.status 2> /dev/null | grep -q -v WAIT && exit; sleep 2; done
        journalctl --unit='nut-*' --no-pager --lines=10 --output=cat
        exit 1"""
            .formatted(Shell.quote(config.name())));
  }

  static Step remove(NodeName node) {
    return Step.node(Subject.OfNode.UPS, "remove", node)
        .mark(PlanSymbol.CHANGE)
        .says("Stop watching the UPS", "the cluster file has no 'ups' for this node")
        .guard(NOT_FOREIGN)
        .runs(
            STOP,
            CLEAR,
            Command.script("[ ! -d /etc/nut ] || echo MODE=none > /etc/nut/nut.conf"),
            Command.exec(
                "rm",
                "-f",
                "--",
                NutConfig.PASSWORD.path(),
                NutConfig.RESTART.path(),
                UpsMarker.PATH),
            UnitCommands.RELOAD)
        .build();
  }
}
