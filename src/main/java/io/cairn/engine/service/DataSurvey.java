package io.cairn.engine.service;

import io.cairn.contract.Alerting.Alert;
import io.cairn.contract.Alerting.Notice;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.systemd.UnitProperties;
import io.cairn.diagnostic.Code;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Mobility;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scripts that find where a service keeps its data.
 *
 * @param moving the mount points that fail over together with the service
 * @param shared the mount points at which all its nodes see the same files
 */
public record DataSurvey(Service layer, List<String> moving, List<String> shared) {
  /** Long enough to change the configuration on one node after the other. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The unit's properties that data-paths.sh reads, in groups that fit a line. */
  private static final List<String> PROPERTIES =
      List.of(
          "ActiveState,MainPID,ControlGroup,Wants,ConsistsOf,ExecStart",
          "User,Requires,BindsTo,ExecStartPre,Environment,EnvironmentFiles,WorkingDirectory",
          "BindPaths,RootDirectory,RootImage");

  private static final String DESCRIBE =
      "properties=$newline$(timeout 10 systemctl show --property=%s -- \"$service\")$newline"
          .formatted(String.join(" \\\n    --property=", PROPERTIES));

  public DataSurvey {
    moving = List.copyOf(moving);
    shared = List.copyOf(shared);
  }

  /** Empty unless the service is over a file system that fails over. */
  static Optional<DataSurvey> of(Service layer, Cluster cluster) {
    if (!(cluster.mobility(layer) instanceof Mobility.MovesWith(var base))
        || !ServiceUnit.hasMovingData(layer, cluster)) {
      return Optional.empty();
    }
    return Optional.of(
        new DataSurvey(
            layer,
            mountPoints(cluster.movingWith(base).stream()),
            mountPoints(
                cluster.bottomUp().stream()
                    .filter(cluster::isShared)
                    .filter(each -> cluster.nodesOf(each).containsAll(cluster.nodesOf(layer))))));
  }

  private static List<String> mountPoints(Stream<Layer> layers) {
    return layers
        .filter(FileSystem.class::isInstance)
        .map(each -> ((FileSystem) each).mount())
        .toList();
  }

  /** Shell that defines {@code data_paths}; data-paths.sh names its inputs. */
  public static String functions() {
    return functions("", "");
  }

  /** The parameters precede the calls of systemctl for the unit and its members, to spare them. */
  private static String functions(String forUnit, String forMembers) {
    return script("data-paths.sh")
        .withShell("describe", forUnit + DESCRIBE)
        .withShell("unlessDescribed", forMembers)
        .text();
  }

  /** Follows {@link UnitProperties#lookUp}. */
  String probe() {
    String functions =
        functions(
            "properties=${described-}; [ -n \"$properties\" ] || ", "print_described \"$@\" || ");
    return "(\n%sdata_paths\n%s) || :\n"
        .formatted(prelude(functions), script("open-files.sh").text());
  }

  Alert alert(NodeName node) {
    return new Alert(
        layer.name(),
        "critical",
        new Notice("data-unreplicated", layer.name() + " has an unreplicated data path on " + node),
        new Notice(
            "data-replicated",
            layer.name() + " no longer has an unreplicated data path on " + node),
        prelude(functions())
            + script("data-alert.sh").with("dropIn", ServiceUnit.path(layer)).text(),
        PATIENCE);
  }

  FailbackCheck failbackCheck() {
    return new FailbackCheck(
        Code.SERVICE_OTHER_DATA,
        prelude(functions()) + script("data-failback.sh").with("unit", layer.unit()).text());
  }

  private String prelude(String functions) {
    return "service=%s moving=%s shared=%s accepted=%s node_specific=%s\n%s"
        .formatted(
            Shell.quote(layer.unit()),
            word(moving),
            word(shared),
            word(layer.local()),
            word(layer.nodeSpecific()),
            functions);
  }

  private static String word(List<String> paths) {
    return Shell.quote(String.join(" ", paths));
  }

  private static Script script(String name) {
    return Script.resource(DataSurvey.class, name);
  }
}
