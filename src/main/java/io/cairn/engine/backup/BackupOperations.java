package io.cairn.engine.backup;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.contract.Context;
import io.cairn.contract.StoredBackup;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.DeviceIdentity;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import io.cairn.shell.Shell;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The backup and restore operations that a user requests, as opposed to those of the timers. */
public final class BackupOperations {

  /**
   * The prefix of the exclude pattern that identifies a backup's run; see {@code repository.sh}.
   */
  private static final String RUN = "/cairn-backup-";

  private BackupOperations() {}

  /** Shell that prints the backups of the cluster; {@link #copies} reads it. */
  public static final String LIST = "sh " + BackupScript.PATH + " list";

  /** Shell that prints the repository password. */
  public static final String PASSWORD = "cat " + BackupPlanner.HOME + "/password";

  /**
   * Shell that reads the password of an existing repository from its input, and stores it if it is
   * correct.
   */
  public static final String ADOPT = "sh " + BackupScript.PATH + " adopt";

  /**
   * Shell that takes the access key of the bucket, or a {@link #restLogin}, from its input, and
   * creates the repository.
   */
  public static final String BUCKET = "sh " + BackupScript.PATH + " bucket";

  /** Shell that prints the node's public SSH key for the backup server. */
  public static final String KEY = "cat " + BackupPlanner.HOME + "/key.pub";

  /** The user and password as in a URL; both empty for a server without authentication. */
  public static String restLogin(String user, String password) {
    return Stream.of(user, password)
        .map(text -> URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20"))
        .collect(Collectors.joining(":", "", "\n"));
  }

  /** The layers that have a backup of their own. */
  public static List<Layer> all(Cluster cluster, Backup backup) {
    return BackupItem.among(cluster.bottomUp(), cluster, backup).stream()
        .map(BackupItem::layer)
        .toList();
  }

  /** Whether the layer has a backup of its own, unless the file excludes it. */
  public static boolean isOne(Layer layer, Cluster cluster) {
    return BackupItem.isOne(layer, cluster);
  }

  /** The layer, and for a VM those of its further disks that are backed up. */
  public static List<Layer> withDisks(Layer layer, Cluster cluster) {
    List<Layer> saved = cluster.backup().map(backup -> all(cluster, backup)).orElse(List.of());
    return Stream.concat(
            Stream.of(layer), VmDisks.further(layer, cluster).stream().filter(saved::contains))
        .toList();
  }

  /** Whether the node has this version's backup script. */
  public static boolean isPrepared(NodeName node, Context context) {
    return context.facts(node).filter(BackupScript.file()::isIn).isPresent();
  }

  /** The nodes that back up and restore the layer: one, unless each has its own data. */
  public static List<NodeName> activeOn(Layer layer, Context context) {
    return new BackupItem(layer).workers(context);
  }

  /** The nodes on which the layer is active. */
  public static List<NodeName> users(Layer layer, Context context) {
    return new BackupItem(layer).users(context);
  }

  /** Whether the layer is backed up as files below a mount point. */
  public static boolean hasFiles(Layer layer) {
    return new BackupItem(layer).hasFiles();
  }

  private static String mount(Layer layer) {
    return new BackupItem(layer).mount().orElseThrow();
  }

  /** Backs up the layers now, each on its active node. */
  public static List<Step> run(List<Layer> layers, Context context) {
    return each(layers, "run", "Back up ", context);
  }

  /** Runs a restore test of each layer's last backup, on its active node. */
  public static List<Step> verify(List<Layer> layers, Context context) {
    return each(layers, "verify", "Run a restore test of the last backup of ", context);
  }

  private static List<Step> each(List<Layer> layers, String verb, String says, Context context) {
    List<Step> steps = new ArrayList<>();
    for (Layer layer : layers) {
      for (NodeName node : activeOn(layer, context)) {
        BackupItem item = new BackupItem(layer);
        String source = item.source(node, context);
        steps.add(
            Step.layer(layer.name(), verb + "-backup", node)
                .says(says + source, "requested")
                .runs(
                    partOf(
                        item.unit(context.cluster()),
                        verb,
                        layer.name().text(),
                        item.arguments(node, context)))
                .build());
      }
    }
    return steps;
  }

  /**
   * The script in a scope that is stopped before that unit, like the timer's service. Its mounts
   * keep the device open: if Pacemaker moved the resource meanwhile, DRBD could not be demoted and
   * the node would be fenced. A scope keeps the caller's file descriptors (systemd-run(1)).
   */
  private static Command partOf(String unit, String verb, String layer, List<String> source) {
    // systemd-run removes one level of backslashes (bus_append_strv, src/shared/bus-unit-util.c)
    String escaped = unit.replace("\\", "\\\\");
    List<String> argv =
        new ArrayList<>(
            List.of(
                "systemd-run",
                "--quiet",
                "--collect",
                "--scope",
                "--property=PartOf=" + escaped,
                "--property=After=" + escaped,
                "--property=TimeoutStopSec=1min",
                "--",
                "sh",
                BackupScript.PATH,
                verb,
                layer));
    argv.addAll(source);
    return new Command.Exec(argv);
  }

  private static Command script(String... arguments) {
    List<String> argv = new ArrayList<>(List.of("sh", BackupScript.PATH));
    argv.addAll(List.of(arguments));
    return new Command.Exec(argv);
  }

  /**
   * Restores a backup into a new directory on that node.
   *
   * @param id one of {@link StoredBackup}, or {@code latest}
   * @param path the part to restore; everything if empty
   */
  public static Step restore(
      Layer layer, NodeName node, String id, Optional<String> path, String directory) {
    List<String> arguments =
        new ArrayList<>(List.of("restore", layer.name().text(), id, directory));
    path.ifPresent(arguments::add);
    return Step.layer(layer.name(), "restore-backup", node)
        .says("Restore " + path.orElse("the whole backup") + " into " + directory, "requested")
        .guard(Guard.that(directory + " does not exist", "[ ! -e " + Shell.quote(directory) + " ]"))
        .runs(script(arguments.toArray(String[]::new)))
        .check(Guard.that(directory + " exists", "[ -d " + Shell.quote(directory) + " ]"))
        .build();
  }

  /**
   * Restores a backup into a staging directory of the same file system, while its users keep
   * running.
   *
   * @param path the part to restore; everything if empty
   */
  public static Step fetch(Layer layer, NodeName node, String id, Optional<String> path) {
    return Step.layer(layer.name(), "fetch-backup", node)
        .says("Restore " + path.orElse(mount(layer)) + " into a staging directory", "requested")
        .guard(isMounted(layer))
        .runs(script("fetch", layer.name().text(), id, mount(layer), path.orElse("")))
        .build();
  }

  /** Moves the staged files into place, and keeps the current ones. */
  public static Step putBack(Layer layer, NodeName node, Optional<String> path) {
    return Step.layer(layer.name(), "put-back", node)
        .says(
            "Move the restored files into place, and keep the current ones in "
                + mount(layer)
                + "/.cairn",
            "requested")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .guard(isMounted(layer))
        .runs(script("swap", layer.name().text(), mount(layer), path.orElse("")))
        .build();
  }

  /**
   * Reads the backup to its end, and checks that it fits on the layer's device.
   *
   * @param origin the layer of which the backup was made
   */
  public static Step find(
      Layer layer, NodeName node, String id, LayerName origin, Context context) {
    String device = new BackupItem(layer).source(node, context);
    return Step.layer(layer.name(), "find-backup", node)
        .says("Read and verify the whole backup for " + device, "requested")
        .runs(onDevice("find", layer, id, device, origin))
        .build();
  }

  /** Overwrites the device, or the dedicated volumes of a VM, with a backup. */
  public static Step write(
      Layer layer, NodeName node, String id, LayerName origin, Context context) {
    BackupItem item = new BackupItem(layer);
    DevicePath device = new DevicePath(item.source(node, context));
    Step.Builder step =
        Step.layer(layer.name(), "write-back", node)
            .says(
                "Overwrite "
                    + (item.hasVolumes() ? "the volumes on " : "")
                    + device
                    + " with the backup"
                    + (origin.equals(layer.name()) ? "" : " of " + origin),
                "requested")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DESTRUCTIVE)
            .guard(
                Guard.that(
                    device + " is a block device", "[ -b " + Shell.quote(device.text()) + " ]"));
    Stream.concat(
            VmDisks.dedicatedResource(layer, context.cluster()).stream(),
            Stream.concat(Stream.of(layer), context.cluster().lowerLayers(layer).stream()))
        .map(each -> DeviceIdentity.guards(each, device))
        .filter(guards -> !guards.isEmpty())
        .findFirst()
        .ifPresent(guards -> guards.forEach(step::guard));
    (item.hasVolumes() ? context.devicesBelow(layer, node) : List.of(device))
        .forEach(each -> step.guard(Guard.isClosed(each)));
    return step.runs(onDevice("write", layer, id, device.text(), origin)).build();
  }

  private static Command onDevice(
      String verb, Layer layer, String id, String device, LayerName origin) {
    String action = new BackupItem(layer).hasVolumes() ? verb + "-volumes" : verb;
    return origin.equals(layer.name())
        ? script(action, layer.name().text(), id, device)
        : script(action, layer.name().text(), id, device, origin.text());
  }

  private static Guard isMounted(Layer layer) {
    return Guard.that(
        mount(layer) + " is mounted", "mountpoint --quiet -- " + Shell.quote(mount(layer)));
  }

  /** Stores the cluster file on the nodes, which include it in their backups. */
  public static List<Step> keep(String text, Context context) {
    ManagedFile file =
        ManagedFile.verbatim(BackupPlanner.CLUSTER_FILE, ManagedFile.HEADER + "\n" + text)
            .withMode("0600");
    return context.cluster().nodes().keySet().stream()
        .filter(node -> context.facts(node).filter(facts -> !file.isIn(facts)).isPresent())
        .filter(
            node ->
                context
                    .cluster()
                    .backup()
                    .filter(backup -> !BackupPlanner.on(node, context.cluster(), backup).isEmpty())
                    .isPresent())
        .map(
            node ->
                Step.node("backup", "keep-file", node)
                    .says(
                        "Store the cluster file with the backups",
                        "the node's copy is missing or differs")
                    .runs(Command.put(file))
                    .build())
        .toList();
  }

  private static boolean isComplete(JsonNode snapshot, Set<String> markers) {
    String pattern = snapshot.path("excludes").path(0).asString("");
    return pattern.startsWith(RUN)
        ? markers.contains("_complete:" + pattern.substring(RUN.length()))
        : !markers.contains("_incomplete:" + snapshot.path("short_id").asString(""));
  }

  /** Parses the output of {@link #LIST}, oldest first; empty if the text is no such list. */
  public static Optional<List<StoredBackup>> copies(String text) {
    try {
      List<StoredBackup> copies = new ArrayList<>();
      JsonNode snapshots = JSON.readTree(text);
      Set<String> firstTags = new HashSet<>();
      snapshots.forEach(each -> firstTags.add(each.path("tags").path(0).asString("")));
      for (JsonNode each : snapshots) {
        String layer = each.path("tags").path(0).asString("");
        if (LayerName.isValid(layer)) {
          copies.add(
              new StoredBackup(
                  new LayerName(layer),
                  each.path("short_id").asString(""),
                  Instant.parse(each.path("time").asString("")),
                  Optional.of(each.path("tags").path(1).asString(""))
                      .filter(node -> !node.isEmpty()),
                  isComplete(each, firstTags)));
        }
      }
      copies.sort(Comparator.comparing(StoredBackup::begun));
      return Optional.of(List.copyOf(copies));
    } catch (JacksonException | DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
