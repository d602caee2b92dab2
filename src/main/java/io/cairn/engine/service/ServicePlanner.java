package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.files.SecretRecord;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.TimedStop;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Service;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The planner for one service on one node. */
record ServicePlanner(Service layer, NodeName node, Context context) {
  private Cluster cluster() {
    return context.cluster();
  }

  private boolean isWanted() {
    return context.activeOn(layer).contains(node);
  }

  List<Step> steps(NodeFacts facts) {
    List<Step> steps = new ArrayList<>();
    ServiceFacts seen = ServiceFacts.of(layer, facts);
    locales().generate(node).ifPresent(steps::add);
    if (!seen.missing().isEmpty()) {
      steps.add(install(seen.missing()));
    }
    if (context.isConverted(layer, node)) {
      return steps;
    }
    steps.addAll(new FilePlanner(layer, node, context).steps(facts));
    // the package may have installed a generator (systemd.generator(7)), which runs only on a
    // reload
    register(facts, seen).ifPresent(step -> steps.add(step.runs(UnitCommands.RELOAD).build()));
    if (isWanted() && !seen.isUp()) {
      steps.add(start("the service does not run"));
    }
    if (!isWanted() && seen.isUp()) {
      steps.add(
          stop(
              context
                  .yieldsTo(layer, node)
                  .map(first -> "it yields to " + first)
                  .orElse("the service runs here, but its data is active on another node")));
    }
    return steps;
  }

  private PostgresqlLocales locales() {
    return new PostgresqlLocales(layer, context);
  }

  private Condition installed() {
    return installed(layer, node);
  }

  static Condition installed(Service layer, NodeName node) {
    return LayerCondition.INSTALLED.of(layer.name(), node);
  }

  /**
   * On the active node the packages find the data mounted; elsewhere they find an empty directory.
   */
  private Step install(List<String> packages) {
    String before =
        context
            .facts(node)
            .flatMap(facts -> Distribution.orDebian(facts.system()).beforeInstalling())
            .map(command -> command + "\n")
            .orElse("");
    String text =
        before
            + String.join("\n", PROGRESS, AptCommands.PATIENTLY, NOT_STARTED, AptCommands.REPAIR)
            + "\n"
            + AptCommands.installing(packages, "--no-remove");
    List<FileSystem> mounts = ServiceUnit.mounts(layer, cluster());
    StringBuilder script = new StringBuilder();
    if (isWanted() || mounts.isEmpty()) {
      script.append("sh -eu -c ");
    } else {
      script.append("unshare --mount --propagation slave -- sh -eu -c ");
      StringBuilder aside = new StringBuilder();
      mounts.forEach(
          mount ->
              aside.append(
                  "mount -t tmpfs -o mode=0755 cairn " + Shell.quote(mount.mount()) + "\n"));
      text = aside + locales().asOnActiveNode(node) + text;
    }
    script.append(Shell.quote(text));
    Step.Builder step =
        Step.layer(layer.name(), "install", node)
            .says("Install " + String.join(", ", packages), "the package is not installed")
            .runs(Command.script(script.toString()))
            .needs(NodeCondition.PACKAGES.on(node), NodeCondition.ACCOUNTS.on(node))
            .needs(context.belowReady(layer, node))
            .provides(installed());
    locales().generate(node).ifPresent(_ -> step.needs(locales().generated(node)));
    if (isWanted()) {
      step.needs(below());
    } else {
      // Started earlier, apt would delay this node's replica, and so the active node's own apt.
      installingActiveNodes().forEach(active -> step.needs(active.below()));
    }
    return step.build();
  }

  private Stream<ServicePlanner> installingActiveNodes() {
    return context.activeOn(layer).stream()
        .filter(
            active ->
                context
                    .facts(active)
                    .filter(facts -> !ServiceFacts.of(layer, facts).missing().isEmpty())
                    .isPresent())
        .map(active -> new ServicePlanner(layer, active, context));
  }

  private static final String PROGRESS =
      "progress() { ( printf '%s\\n' \"$*\" >&3 ) 2> /dev/null || :; }";

  // an existing file is the administrator's, and is restored afterwards; 101 forbids
  // (invoke-rc.d(8))
  private static final String NOT_STARTED =
      """
      policy=/usr/sbin/policy-rc.d
      if [ -e $policy ] && ! grep -q 'by Cairn' $policy; then mv $policy $policy.before-cairn; fi
      trap 'rm -f $policy; [ ! -e $policy.before-cairn ] || mv $policy.before-cairn $policy' EXIT
      printf '#!/bin/sh\\n# by Cairn, while it installs\\nexit 101\\n' > $policy
      chmod 755 $policy""";

  /** The caller adds a daemon-reload. */
  Optional<Step.Builder> register(NodeFacts facts, ServiceFacts seen) {
    ManagedFile file = ServiceUnit.file(layer, cluster());
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    MariadbGuard.script(layer, cluster())
        .filter(script -> !script.isIn(facts))
        .ifPresent(
            script -> {
              why.add("nothing keeps an older MariaDB from starting on upgraded data");
              commands.add(Command.put(script));
            });
    if (!file.isIn(facts)) {
      why.add(
          facts.file(file.path()).found().isPresent()
              ? "its drop-in differs from the cluster file"
              : cluster().lowerLayers(layer).isEmpty()
                  ? "the unit lacks Cairn's drop-in"
                  : "the unit lacks its dependencies on the lower layers");
      commands.add(
          Command.exec("mkdir", "--parents", "--", file.path().replaceFirst("/[^/]*$", "")));
      commands.add(Command.put(file));
    }
    if (!Units.startsAtBoot(layer, cluster())) {
      if (!seen.triggers().isEmpty()) {
        why.add(String.join(", ", seen.triggers()) + " would start it on a standby");
      }
      if (!seen.triggers().isEmpty() || !seen.missing().isEmpty()) {
        commands.add(Command.script(new ServiceTriggers(layer, cluster()).bind()));
      }
      if (seen.enabled() || !seen.missing().isEmpty()) {
        why.add("the unit would start at boot");
        commands.add(Command.script(disabling()));
      }
    } else if (!seen.enabled()) {
      why.add("the unit does not start at boot");
      commands.add(Command.script("systemctl enable --quiet --no-reload -- " + primaryName()));
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    if (!seen.missing().isEmpty()) {
      // systemd has to load the units that were installed since its last reload
      commands.addFirst(UnitCommands.RELOAD);
    }
    return Optional.of(
        Step.layer(layer.name(), "register", node)
            .says(
                cluster().isWithoutStorage(layer)
                    ? "Start " + layer.unit() + " at boot"
                    : "Make " + layer.unit() + " depend on its data",
                String.join("; ", why))
            .runs(commands)
            .needs(NodeCondition.PACKAGES.on(node), installed())
            // one of the files may be the unit itself
            .needs(
                layer.files().stream().noneMatch(ServiceFile::isUnitFile)
                    ? List.of()
                    : List.of(FilePlanner.written(layer, node)))
            .provides(Condition.ready(layer.name(), node)));
  }

  /**
   * A shell word for the primary name behind an alias; systemctl enables a unit only by that name.
   */
  private String primaryName() {
    return "\"$(systemctl show --property=Id --value -- %s)\"".formatted(Shell.quote(layer.unit()));
  }

  /** {@code systemctl disable} would also remove a link from Alias=, such as redis.service. */
  private String disabling() {
    return """
        if [ -L %1$s ]; then
          rm --force -- /etc/systemd/system/*.wants/%2$s
        else
          %3$s systemctl disable --quiet --no-reload -- %2$s
        fi"""
        .formatted(Shell.quote(Units.path(layer.unit())), primaryName(), UnitCommands.OFFLINE);
  }

  Step start(String why) {
    return Step.layer(layer.name(), "start", node)
        .says("Start " + layer.unit(), why)
        .runs(Command.script(starting()))
        .check(isActive())
        .needs(below())
        .needs(NodeCondition.NETWORK.on(node), installed(), Condition.ready(layer.name(), node))
        .provides(Condition.active(layer.name(), node))
        .build();
  }

  private String starting() {
    String unit = Shell.quote(layer.unit());
    String orFail = " || {\n%s  exit 1\n}".formatted(SecretRecord.journal(unit).indent(2));
    String start =
        "systemctl reset-failed -- %1$s 2> /dev/null || true\nsystemctl start -- %1$s"
                .formatted(unit)
            + orFail;
    // the start of a Type=simple unit succeeds even if its process ends at once
    // (systemd.service(5))
    String isFailed = "systemctl is-failed --quiet -- " + unit;
    return start
        + ReadinessProbe.test(layer, node, cluster())
            .map(test -> ReadinessProbe.await(layer, "{ " + isFailed + " || " + test + "; }"))
            .map(wait -> "\n" + wait + "\n! " + isFailed + orFail)
            .orElse("");
  }

  private Guard isActive() {
    return Guard.that(
        layer.unit() + " is active", "systemctl is-active --quiet -- " + Shell.quote(layer.unit()));
  }

  private List<Condition> below() {
    return cluster().lowerLayers(layer).stream()
        .map(lower -> Condition.active(lower.name(), node))
        .toList();
  }

  Step stop(String why) {
    return Step.layer(layer.name(), "stop", node)
        .says("Stop " + layer.unit(), why)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        // systemctl waits only for the units that it is given, and the members stop after this one
        .runs(
            Command.script(
                new TimedStop(layer, context)
                    .ofUnits(
                        "%s $(%s)"
                            .formatted(
                                Shell.quote(layer.unit()),
                                MemberUnits.of(Shell.quote(layer.unit()))))))
        .check(
            Guard.that(
                layer.unit() + " does not run",
                "! systemctl is-active --quiet -- " + Shell.quote(layer.unit())))
        .needs(
            cluster().lowerLayers(layer).stream()
                .map(lower -> Condition.held(lower.name(), node))
                .toList())
        .provides(Condition.stopped(layer.name(), node))
        .build();
  }

  /** Leaves the package, which may have other uses, and its data, which the file system holds. */
  Step forget() {
    return Step.layer(layer.name(), "forget", node)
        .says(
            "Stop " + layer.unit() + ", and restore its original unit settings",
            "it is to be destroyed")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DISRUPTIVE)
        .runs(Command.script(new ServiceTriggers(layer, cluster()).release()))
        .runs(
            PostgresqlGuard.guardsOmitted(node, context)
                ? List.of()
                : PostgresqlGuard.removal(layer, node, cluster()))
        .runs(
            Command.script(
                """
                systemctl stop -- %1$s 2> /dev/null || true
                systemctl disable --quiet --no-reload -- %1$s 2> /dev/null || true
                rm --force -- %2$s
                systemctl daemon-reload"""
                    .formatted(Shell.quote(layer.unit()), Shell.quote(ServiceUnit.path(layer)))))
        .runs(MariadbGuard.removal(layer, cluster()))
        .runs(Command.script(DpkgWrapper.REMOVE))
        .provides(Condition.stopped(layer.name(), node), Condition.gone(layer.name(), node))
        .build();
  }
}
