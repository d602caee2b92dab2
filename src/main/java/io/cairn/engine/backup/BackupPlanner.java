package io.cairn.engine.backup;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.SecretFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import io.cairn.graph.policy.CalendarEvent;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The planner for backups: credentials, script, settings and timers of each node. */
record BackupPlanner(Context context, Backup backup) {
  static final String HOME = "/var/lib/cairn/backup";
  static final String SETTINGS = HOME + "/settings";

  /** A copy of the cluster file, for disaster recovery. */
  static final String CLUSTER_FILE = HOME + "/cluster.yaml";

  /** The SFTP server's host keys, as declared in the cluster file. */
  static final String PINNED_HOSTS = HOME + "/pinned_hosts";

  private static final SecretFile PASSWORD = new SecretFile(HOME + "/password");

  private Cluster cluster() {
    return context.cluster();
  }

  /** The layers that the node backs up while they are active on it. */
  static List<BackupItem> on(NodeName node, Cluster cluster, Backup backup) {
    return BackupItem.among(cluster.bottomUpOn(node), cluster, backup);
  }

  /** The settings file that the script sources. */
  private ManagedFile settings(NodeName node) {
    return ManagedFile.whole(
        SETTINGS,
        """
        cluster=%s
        to=%s
        at=%s
        keep='%s--keep-daily %d --keep-weekly %d --keep-monthly %d'
        """
                .formatted(
                    Shell.quote(cluster().name().text()),
                    Shell.quote(backup.location()),
                    backup.schedule().dailyTime().orElseGet(this::events),
                    backup.hours() == 0 ? "" : "--keep-hourly " + backup.hours() + " ",
                    backup.days(),
                    backup.weeks(),
                    backup.months())
            + (backup.sshOptions().isEmpty()
                ? ""
                : "ssh_options=" + Shell.quote(backup.sshOptions()) + "\n")
            + (backup.hostKeys().isEmpty() ? "" : "pinned=yes\n")
            + backup.ca().map(file -> "ca=" + Shell.quote(file) + "\n").orElse("")
            + new BackupOverrides(context, backup).of(node));
  }

  /**
   * The keys match any host name, since the file is used for only one server (sshd(8),
   * "SSH_KNOWN_HOSTS").
   */
  private ManagedFile pinnedHosts() {
    return ManagedFile.whole(
        PINNED_HOSTS,
        backup.hostKeys().stream().map(key -> "* " + key + "\n").collect(Collectors.joining()));
  }

  private String events() {
    return Shell.quote(
        backup.schedule().events().stream()
            .map(CalendarEvent::toString)
            .collect(Collectors.joining("\n")));
  }

  List<Step> steps() {
    List<NodeName> nodes =
        cluster().nodes().keySet().stream()
            .filter(node -> !on(node, cluster(), backup).isEmpty())
            .toList();
    if (nodes.isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>(passwords(nodes));
    steps.addAll(credentials(nodes));
    for (NodeName node : nodes) {
      context.facts(node).ifPresent(facts -> steps.addAll(on(node, facts)));
    }
    return steps;
  }

  /** One password for all nodes, so that each can read the others' backups. */
  private List<Step> passwords(List<NodeName> nodes) {
    List<Step> steps = new ArrayList<>();
    Optional<NodeName> having =
        nodes.stream().filter(node -> passwordOf(node).isPresent()).findFirst();
    // an unreachable node may have the password, and a new one could not open the repository
    if (having.isEmpty() && nodes.stream().anyMatch(node -> context.facts(node).isEmpty())) {
      return steps;
    }
    NodeName first = having.orElseGet(nodes::getFirst);
    if (having.isEmpty()) {
      steps.add(
          Step.node("backup", "password", first)
              .says("Generate the repository password", "no node has one")
              .runs(PASSWORD.make())
              .provides(password(first))
              .build());
    }
    for (NodeName node : nodes) {
      if (!node.equals(first) && context.facts(node).isPresent() && passwordOf(node).isEmpty()) {
        steps.add(
            Step.node("backup", "carry-password", node)
                .says("Copy the repository password from " + first, "the node has none")
                .carries(first, PASSWORD.read(), PASSWORD.write())
                .needs(password(first))
                .provides(password(node))
                .build());
      }
    }
    return steps;
  }

  /** A new node gets the bucket's access key, or the REST server's login, from one that has it. */
  private List<Step> credentials(List<NodeName> nodes) {
    if (!backup.isBucket() && !backup.isRest()) {
      return List.of();
    }
    String kind = backup.isBucket() ? "bucket" : "login";
    String what = backup.isBucket() ? "access key of the bucket" : "login of the REST server";
    Map<Boolean, List<NodeName>> having =
        nodes.stream()
            .filter(node -> context.facts(node).isPresent())
            .collect(
                Collectors.partitioningBy(
                    node -> context.facts(node).map(BackupFacts::of).orElseThrow().has(kind)));
    return having.getOrDefault(true, List.of()).stream()
        .limit(1)
        .flatMap(
            from ->
                having.getOrDefault(false, List.of()).stream()
                    .map(
                        node ->
                            Step.node("backup", "carry-" + kind, node)
                                .says("Copy the " + what + " from " + from, "the node has none")
                                .carries(from, Command.exec("cat", HOME + "/" + kind), take(kind))
                                .build()))
        .toList();
  }

  private static Command take(String file) {
    return Command.script(
        """
        umask 077
        mkdir -p %1$s
        cat > %2$s.new
        [ -s %2$s.new ]
        sync %2$s.new
        mv %2$s.new %2$s"""
            .formatted(HOME, HOME + "/" + file));
  }

  private Optional<String> passwordOf(NodeName node) {
    return context.facts(node).flatMap(facts -> BackupFacts.of(facts).password());
  }

  private static Condition password(NodeName node) {
    return NodeCondition.BACKUP_PASSWORD.on(node);
  }

  private List<Step> on(NodeName node, NodeFacts facts) {
    List<Step> steps = new ArrayList<>();
    prepare(node, facts).ifPresent(steps::add);
    BackupFacts.of(facts).leftSnapshots().forEach(left -> steps.add(left.removal(node)));
    List<BackupItem> items = on(node, cluster(), backup);
    for (BackupItem item : items) {
      schedule(item, node, facts).ifPresent(steps::add);
    }
    Set<String> declared =
        items.stream().map(item -> BackupUnits.timer(item.name())).collect(Collectors.toSet());
    for (String timer : BackupFacts.of(facts).timers()) {
      if (!declared.contains(timer)) {
        steps.add(end(timer, node));
      }
    }
    return steps;
  }

  private static Step end(String timer, NodeName node) {
    return Step.node("backup", "end-" + timer, node)
        .says(
            "Remove " + timer + "; existing backups are kept",
            "the file does not declare this backup")
        .mark(PlanSymbol.DESTROY)
        .runs(
            Command.exec("systemctl", "disable", "--quiet", "--now", "--", timer),
            Command.exec(
                "rm",
                "--force",
                "--",
                Units.path(timer.replace(".timer", ".service")),
                Units.path(timer)),
            UnitCommands.RELOAD)
        .build();
  }

  private static Condition prepared(NodeName node) {
    return NodeCondition.BACKUPS_PREPARED.on(node);
  }

  private Optional<Step> prepare(NodeName node, NodeFacts facts) {
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    List<ManagedFile> files = new ArrayList<>(List.of(BackupScript.file(), settings(node)));
    if (!backup.hostKeys().isEmpty()) {
      files.addFirst(pinnedHosts());
    }
    for (ManagedFile file : files) {
      if (!file.isIn(facts)) {
        commands.add(Command.put(file));
        why.add(file.path() + " is not as declared");
      }
    }
    if (!BackupFacts.of(facts).hasKey()) {
      commands.add(
          Command.script(
              "mkdir -p %1$s\n[ -s %1$s/key ] || ssh-keygen -q -t ed25519 -N '' -C %2$s -f %1$s/key"
                  .formatted(HOME, Shell.quote("cairn-backup@" + node))));
      why.add("the node has no SSH key for the backup server");
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("backup", "prepare", node)
            .says("Configure the backup repository", String.join("; ", why))
            .runs(commands)
            .needs(NodeCondition.PACKAGES.on(node), password(node))
            .provides(prepared(node))
            .build());
  }

  private Optional<Step> schedule(BackupItem item, NodeName node, NodeFacts facts) {
    Layer layer = item.layer();
    BackupUnits units =
        new BackupUnits(
            item.name(), item.arguments(node, context), item.unit(cluster()), backup.schedule());
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    for (ManagedFile file : units.files()) {
      if (!file.isIn(facts)) {
        commands.add(Command.put(file));
        why.add(file.path() + " is not as declared");
      }
    }
    if (!BackupFacts.of(facts).isEnabled(BackupUnits.timer(item.name()))) {
      commands.add(UnitCommands.enable(BackupUnits.timer(item.name())));
      why.add("the backup timer is not enabled");
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    commands.add(UnitCommands.RELOAD);
    Step.Builder step =
        Step.layer(layer.name(), "backup", node)
            .says("Schedule a backup " + backup.schedule().words(), String.join("; ", why))
            .mark(PlanSymbol.CREATE)
            .needs(Condition.ready(layer.name(), node), prepared(node));
    if (context.activeOn(layer).contains(node)) {
      commands.add(Command.exec("systemctl", "restart", "--", BackupUnits.timer(item.name())));
      step.needs(Condition.active(layer.name(), node));
    }
    return Optional.of(step.runs(commands).build());
  }
}
