package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Seen;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The planner that sets wrong clocks and keeps them synchronized with chrony, unless another
 * service does.
 */
final class TimePlanner {
  private TimePlanner() {}

  static List<Step> plan(Context context, NodeName node, NodeFacts facts) {
    TimeFacts time = TimeFacts.read(facts);
    Optional<Clocks.Adjustment> adjustment = Clocks.of(context).adjustment(node);
    List<Step> steps =
        new ArrayList<>(adjustment.flatMap(m -> set(node, time, m)).stream().toList());
    ManagedFile file = ChronyConfig.file(context.cluster(), node);
    // a node that follows a clock which is yet to be set would adopt its wrong time
    Set<Condition> set = set(context);
    switch (time.keeper(facts)) {
      case TimeFacts.Keeper.Other(var service) when adjustment.isPresent() ->
          steps.add(restart(node, service).needs(set).build());
      case TimeFacts.Keeper.Other _ -> {}
      case TimeFacts.Keeper.Chrony _ when !file.isIn(facts) ->
          steps.add(configure(context.cluster(), node, facts, file).needs(set).build());
      case TimeFacts.Keeper.Chrony _ when !time.isActive("chrony") ->
          steps.add(start(node).needs(set).build());
      case TimeFacts.Keeper.Chrony _ when adjustment.filter(TimePlanner::misleads).isPresent() ->
          steps.add(restart(node, "chrony").needs(set).needs(renewedBefore(context, node)).build());
      case TimeFacts.Keeper.Chrony _ -> {}
    }
    return List.copyOf(steps);
  }

  /** The conditions that all clocks which this plan sets are set. */
  static Set<Condition> set(Context context) {
    return context
        .derived()
        .of(ClocksSet.class, "", () -> new ClocksSet(set(Clocks.of(context))))
        .conditions();
  }

  private record ClocksSet(Set<Condition> conditions) {}

  private static Set<Condition> set(Clocks clocks) {
    return clocks.all().keySet().stream()
        .filter(node -> clocks.adjustment(node).filter(m -> !m.jump().isZero()).isPresent())
        .map(node -> NodeCondition.CLOCK.on(node))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** A clock that was wrong serves time again only once no node relies on its former time. */
  private static Set<Condition> renewedBefore(Context context, NodeName node) {
    Clocks clocks = Clocks.of(context);
    return clocks.adjustment(node).filter(Clocks.Adjustment.Shift.class::isInstance).isEmpty()
        ? Set.of()
        : clocks.all().keySet().stream()
            .filter(
                other -> clocks.adjustment(other).orElse(null) instanceof Clocks.Adjustment.Renew)
            .map(other -> NodeCondition.TIME.on(other))
            .collect(Collectors.toUnmodifiableSet());
  }

  // whether chrony still relies on its earlier measurements
  private static boolean misleads(Clocks.Adjustment adjustment) {
    return switch (adjustment) {
      case Clocks.Adjustment.Step _ -> false;
      case Clocks.Adjustment.Shift _, Clocks.Adjustment.Renew _ -> true;
    };
  }

  private static Optional<Step> set(NodeName node, TimeFacts time, Clocks.Adjustment adjustment) {
    return switch (adjustment) {
      case Clocks.Adjustment.Step(var jump) ->
          Optional.of(
              jump(node, jump, "chrony would slew it only gradually")
                  .runs(Command.exec("chronyc", "makestep"))
                  .check(
                      Guard.that(
                          "chrony has no offset left to correct",
                          "chronyc -c tracking | awk -F , '{ exit ($5 < -1 || $5 > 1) }'"))
                  .build());
      case Clocks.Adjustment.Shift(var jump) ->
          time.booted()
              .map(
                  booted ->
                      jump(node, jump, "it disagrees with the other clocks")
                          .guard(notSetSince(booted))
                          .runs(shift(time, jump))
                          .build());
      case Clocks.Adjustment.Renew _ -> Optional.empty();
    };
  }

  private static List<Command> shift(TimeFacts time, Duration jump) {
    List<Command> commands = new ArrayList<>();
    if (time.isActive("chrony")) {
      // stopped until the others have discarded its samples: within the first updates after its
      // start, chronyd steps to the time that it has measured
      commands.add(Command.exec("systemctl", "stop", "--", "chrony.service"));
    }
    // a relative change, since the offset stays the same however late the step runs
    String seconds = (jump.isNegative() ? "" : "+") + ClockRules.seconds(jump);
    commands.add(Command.exec("date", "--utc", "--set=" + seconds + " seconds"));
    return commands;
  }

  private static Step.Builder jump(NodeName node, Duration jump, String why) {
    return Step.node("time", "set", node)
        .mark(PlanSymbol.CHANGE)
        // a database or a cache would find its recent writes dated in the future
        .effect(jump.isNegative() ? Effect.DISRUPTIVE : Effect.SAFE)
        .says(
            "Set the clock %s s %s"
                .formatted(
                    ClockRules.seconds(jump.abs()),
                    jump.isNegative() ? "back, which affects all running services" : "forwards"),
            why)
        .provides(NodeCondition.CLOCK.on(node));
  }

  private static Guard notSetSince(long booted) {
    return Guard.that(
        "the clock has not been set since the survey",
        """
        while read -r key value rest; do [ "$key" != btime ] || break; done < /proc/stat
        [ "$((value - %1$d))" -ge -1 ] && [ "$((value - %1$d))" -le 1 ] || { echo 'the clock has been set'; exit 1; }"""
            .formatted(booted));
  }

  private static Step.Builder restart(NodeName node, String service) {
    String unit = service + ".service";
    return Step.node("time", "restart", node)
        .mark(PlanSymbol.CHANGE)
        .says("Restart " + service, "its measurements of the wrong clock must be discarded")
        .runs(Command.exec("systemctl", "restart", "--", unit))
        .check(Guard.that(service + " is running", "systemctl --quiet is-active " + unit))
        .provides(NodeCondition.TIME.on(node));
  }

  private static Step.Builder configure(
      Cluster cluster, NodeName node, NodeFacts facts, ManagedFile file) {
    boolean isNew = facts.file(file.path()) instanceof Seen.Missing<String>;
    boolean hasClients = isNew && TimeFacts.servesOthers(facts);
    return Step.node("time", "configure", node)
        .effect(hasClients ? Effect.DISRUPTIVE : Effect.SAFE)
        .mark(isNew ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
        .says(
            "Configure chrony to synchronize the clock with the other nodes",
            hasClients
                ? "chrony serves other computers: it is restarted, and will serve its local clock when it has no source"
                : whyConfigure(isNew))
        .runs(
            Command.put(file),
            // the package enables the service, and enabling it again would reload all unit files
            Command.script(
                "systemctl --quiet is-enabled chrony.service || systemctl enable --quiet -- chrony.service"),
            // chronyd reads conf.d only when it starts (chrony.conf(5), confdir)
            Command.exec("systemctl", "restart", "--", "chrony.service"))
        .check(hasSources(ChronyConfig.peers(cluster, node)))
        .needs(NodeCondition.PACKAGES.on(node), NodeCondition.NETWORK.on(node))
        .needs(Condition.tunnels(node, cluster))
        .provides(NodeCondition.TIME.on(node));
  }

  private static String whyConfigure(boolean isNew) {
    return isNew
        ? "no time service synchronizes the nodes' clocks"
        : "its configuration differs from the cluster file";
  }

  private static Step.Builder start(NodeName node) {
    return Step.node("time", "start", node)
        .mark(PlanSymbol.CHANGE)
        .says("Start chrony", "it is configured, but not running")
        .runs(Command.exec("systemctl", "enable", "--quiet", "--now", "--", "chrony.service"))
        .check(Guard.that("chronyd is running", "systemctl --quiet is-active chrony.service"))
        .needs(NodeCondition.PACKAGES.on(node))
        .provides(NodeCondition.TIME.on(node));
  }

  private static Guard hasSources(List<IpAddress> peers) {
    // chronyd's control socket answers only a moment after the service has started
    return Guard.that(
        "chronyd responds and has the other nodes as sources",
        """
        tries=0
        until chronyc -n -c sources > /dev/null 2>&1; do
          tries=$((tries + 1)); [ "$tries" -lt 20 ] || { chronyc -n -c sources; exit 1; }; sleep 0.5
        done
        for peer in %s; do
          chronyc -n -c sources | cut -d, -f3 | grep -q -x -F -- "$peer" || { echo "$peer is not a source"; exit 1; }
        done"""
            .formatted(peers.stream().map(IpAddress::shortText).collect(Collectors.joining(" "))));
  }
}
