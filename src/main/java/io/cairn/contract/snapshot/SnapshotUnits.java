package io.cairn.contract.snapshot;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The timer and the service with which a node takes a layer's scheduled snapshots
 * (systemd.timer(5)).
 *
 * <p>The timer starts and stops with the unit that activates the layer, so it runs on one node
 * only, also after a move or a failover. It fires more often than the longer periods: the script
 * decides from the existing snapshots whether one is due, because they move with the data, while
 * systemd's timer state stays on the node.
 *
 * @param carrier the unit that activates the layer; empty if the layer is always active
 * @param script takes the snapshots that are due and prunes old ones
 * @param arguments of the script; the schedules follow, each as {@code 1h:3600:24}
 */
public record SnapshotUnits(
    Layer layer, Optional<String> carrier, ManagedFile script, List<String> arguments) {
  /**
   * The longest delay of a snapshot that was skipped because Cairn was working or the node was off.
   */
  private static final Duration LONGEST = Duration.ofMinutes(15);

  private static final Pattern SCHEDULE = Pattern.compile("\\w+:\\d+:\\d+");

  public SnapshotUnits {
    arguments = List.copyOf(arguments);
  }

  private static String name(LayerName layer) {
    return "cairn-snapshots-" + layer;
  }

  /** The timer unit. */
  public static String timer(LayerName layer) {
    return name(layer) + ".timer";
  }

  /** The unit that takes and prunes the snapshots. */
  public static String service(LayerName layer) {
    return name(layer) + ".service";
  }

  /**
   * The probes for the schedules that are declared on a node; they have the same names in every
   * engine.
   */
  public List<Probe> probes() {
    return files().stream().map(ManagedFile::probe).toList();
  }

  /** The script and the units. */
  public List<ManagedFile> files() {
    return List.of(
        script,
        ManagedFile.whole(Units.path(service(layer.name())), serviceText()),
        ManagedFile.whole(Units.path(timer(layer.name())), timerText()));
  }

  /**
   * Requisite and not Requires: starting a snapshot manually on a node where the layer is inactive
   * fails, instead of activating the layer there.
   */
  private String bond() {
    return carrier.map("Requisite=%1$s\nAfter=%1$s\nPartOf=%1$s\n"::formatted).orElse("");
  }

  private String timerText() {
    return """
        [Unit]
        Description=When snapshots of %s are taken (Cairn)
        %s
        [Timer]
        OnCalendar=*-*-* *:00/%d:00 UTC
        AccuracySec=1s

        [Install]
        WantedBy=%s
        """
        .formatted(layer.name(), bond(), minutes(), carrier.orElse("timers.target"));
  }

  /** The timer's interval: the shortest period, at most {@link #LONGEST}. */
  private long minutes() {
    Duration shortest =
        layer.snapshots().stream()
            .map(schedule -> schedule.period().length())
            .min(Duration::compareTo)
            .orElse(LONGEST);
    return (shortest.compareTo(LONGEST) < 0 ? shortest : LONGEST).toMinutes();
  }

  // mixed: only the shell gets the stop signal, and waits for its current command; a killed command
  // could leave a device suspended or a container frozen
  private String serviceText() {
    return """
        [Unit]
        Description=Snapshots of %s by schedule (Cairn)
        %s
        [Service]
        Type=oneshot
        ExecStart=/bin/sh %s
        KillMode=mixed
        TimeoutStartSec=15min
        TimeoutStopSec=5min
        """
        .formatted(layer.name(), bond(), Shell.join(command()));
  }

  private List<String> command() {
    List<String> command = new ArrayList<>();
    command.add(script.path());
    command.addAll(arguments);
    command.addAll(schedules());
    return command;
  }

  private List<String> schedules() {
    return layer.snapshots().stream()
        .map(each -> each.period() + ":" + each.period().length().toSeconds() + ":" + each.keep())
        .toList();
  }

  /** Whether the node runs the declared schedules, whatever the script's other arguments are. */
  public boolean runsSchedules(NodeFacts facts) {
    return SnapshotTimers.of(facts).isRunning(layer.name())
        && facts
            .file(Units.path(service(layer.name())))
            .found()
            .map(text -> SCHEDULE.matcher(text).results().map(MatchResult::group).toList())
            .filter(schedules()::equals)
            .isPresent();
  }

  /** The layer's schedules, in words. */
  public static String inWords(Layer layer) {
    return String.join(
        " and ", layer.snapshots().stream().map(SnapshotSchedule::toString).toList());
  }

  /**
   * Writes the missing files, and starts the timer where the layer is active.
   *
   * @param needs the prerequisites on a node where the layer is active
   */
  public Optional<Step> plan(NodeName node, Context context, Collection<Condition> needs) {
    NodeFacts facts = context.facts(node).orElseThrow();
    SnapshotTimers timers = SnapshotTimers.of(facts);
    boolean runs = context.activeOn(layer).contains(node);
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    for (ManagedFile file : files()) {
      if (!file.isIn(facts)) {
        commands.add(Command.put(file));
        why.add(file.path() + " differs from the cluster file");
      }
    }
    if (!timers.isEnabled(layer.name())) {
      commands.add(UnitCommands.enable(timer(layer.name())));
      why.add("its timer is not enabled");
    }
    if (commands.isEmpty() && timers.isOutdated(layer.name())) {
      why.add("systemd has not reloaded its units since they were written");
    }
    if (!why.isEmpty()) {
      commands.add(UnitCommands.RELOAD);
    }
    if (runs && (!commands.isEmpty() || !timers.isRunning(layer.name()))) {
      if (commands.isEmpty()) {
        why.add("its timer is not running");
      }
      commands.add(Command.exec("systemctl", "restart", "--", timer(layer.name())));
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.layer(layer.name(), "schedule", node)
            .says("Schedule snapshots " + inWords(layer), String.join("; ", why))
            .mark(timers.isThere(layer.name()) ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .runs(commands)
            .needs(NodeCondition.PACKAGES.on(node));
    if (runs) {
      step.needs(needs).check(isRunning());
    }
    return Optional.of(step.build());
  }

  private Guard isRunning() {
    return Guard.that(
        timer(layer.name()) + " is running",
        "systemctl is-active -- " + Shell.quote(timer(layer.name())));
  }

  /** The condition that the node takes no more scheduled snapshots of the layer. */
  public static Condition ended(LayerName layer, NodeName node) {
    return LayerCondition.SNAPSHOT_SCHEDULE_ENDED.of(layer, node);
  }

  /** Removes the units if they exist; existing snapshots are kept. */
  public static Optional<Step> end(Layer layer, NodeName node, Context context) {
    return remove(
            layer.name(),
            Step.layer(layer.name(), "unschedule", node)
                .says(
                    "Remove the snapshot schedule; existing snapshots are kept",
                    "the cluster file declares no schedule"),
            node,
            context)
        .map(Step.Builder::build);
  }

  /** Like {@link #end}, before the layer is renamed from that name. */
  public static Optional<Step> rename(Layer layer, LayerName was, NodeName node, Context context) {
    return remove(
            was,
            Step.layer(layer.name(), "unschedule", node)
                .says("Remove the snapshot schedule of " + was, "it is renamed"),
            node,
            context)
        .map(Step.Builder::build);
  }

  /** Like {@link #end}, before the layer itself is destroyed. */
  public static Optional<Step> destroy(Layer layer, NodeName node, Context context) {
    return remove(
            layer.name(),
            Step.layer(layer.name(), "unschedule", node)
                .says("Remove the snapshot schedule", "requested with --destroy"),
            node,
            context)
        .map(Step.Builder::build);
  }

  private static Optional<Step.Builder> remove(
      LayerName of, Step.Builder step, NodeName node, Context context) {
    String timer = timer(of);
    String service = service(of);
    return context
        .facts(node)
        .filter(facts -> SnapshotTimers.of(facts).isThere(of))
        .map(
            _ ->
                step.mark(PlanSymbol.DESTROY)
                    .runs(
                        Command.exec("systemctl", "stop", "--", timer),
                        Command.script(
                            "[ ! -e %s ] || systemctl stop -- %s"
                                .formatted(Shell.quote(Units.path(service)), Shell.quote(service))),
                        Command.exec("systemctl", "disable", "--quiet", "--no-reload", "--", timer),
                        // the timer last: the other files are found through it
                        Command.exec("rm", "--force", "--", Units.path(service)),
                        Command.exec("rm", "--force", "--", Units.path(timer)),
                        UnitCommands.RELOAD,
                        Command.script(
                            "systemctl reset-failed -- %s 2> /dev/null || true"
                                .formatted(Shell.quote(service))))
                    .check(
                        Guard.that(
                            timer + " is gone", "[ ! -e " + Shell.quote(Units.path(timer)) + " ]"))
                    .provides(ended(of, node)));
  }
}
