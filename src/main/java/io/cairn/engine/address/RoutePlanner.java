package io.cairn.engine.address;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.files.FileDiff;
import io.cairn.contract.files.FileFacts;
import io.cairn.contract.files.FileStage;
import io.cairn.contract.files.SecretRecord;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.RouteHook;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The planner for a floating IP's {@code route} and its files on one node. */
record RoutePlanner(Vip layer, NodeName node, NodeFacts facts, Context context) {
  static List<Probe> probes(Vip layer, RouteHook route, NodeName node, Cluster cluster) {
    return Stream.concat(
            new RouteUnit(layer, node, cluster).files(route).stream().map(ManagedFile::probe),
            Stream.of(new Probe(filesProbe(layer), FileFacts.script(route.files()))))
        .toList();
  }

  private static String filesProbe(Vip layer) {
    return "route-files:" + layer.name();
  }

  private RouteUnit unit() {
    return new RouteUnit(layer, node, context.cluster());
  }

  private FileStage stage(RouteHook route) {
    return new FileStage(unit().name(), route.files());
  }

  private FileFacts seen(RouteHook route) {
    return FileFacts.parse(
        route.files(),
        facts.reply(filesProbe(layer)).stream().flatMap(reply -> reply.out().lines()).toList());
  }

  List<Step> steps() {
    return layer.route().map(this::converge).orElseGet(this::remove);
  }

  /** Whether the node has all that it needs to run the declared commands. */
  boolean isInstalled(RouteHook route) {
    FileFacts seen = seen(route);
    return RouteFacts.of(layer, facts).isEnabled()
        && unit().files(route).stream().allMatch(file -> file.isIn(facts))
        && route.files().stream()
            .noneMatch(
                file ->
                    seen.differs(file)
                        || (file.isSecret() && !seen.recorded().contains(file.path())));
  }

  private List<Step> converge(RouteHook route) {
    if (isInstalled(route)) {
      return reclaim();
    }
    List<ServiceFile> changed = route.files().stream().filter(seen(route)::differs).toList();
    return Stream.concat(
            changed.stream().filter(ServiceFile::isSecret).map(file -> upload(route, file)),
            Stream.of(install(route, changed)))
        .toList();
  }

  private Condition uploaded() {
    return LayerCondition.SECRETS_UPLOADED.of(layer.name(), node);
  }

  private Step upload(RouteHook route, ServiceFile file) {
    return Step.layer(layer.name(), "secret-" + route.files().indexOf(file), node)
        .says("Upload the secret for " + file.path(), "the route commands need it")
        .uploads(file, Command.script(stage(route).receive(file, "base64 --decode")))
        .needs(NodeCondition.PACKAGES.on(node))
        .provides(uploaded())
        .build();
  }

  private Step install(RouteHook route, List<ServiceFile> changed) {
    List<ServiceFile> secrets = route.files().stream().filter(ServiceFile::isSecret).toList();
    return Step.layer(layer.name(), "install-route", node)
        .says(
            "Install the route commands, which the active node runs at once",
            "they are not as declared")
        .mark(RouteFacts.of(layer, facts).isEnabled() ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
        .diff(new FileDiff(seen(route)).of(changed))
        .runs(secrets.isEmpty() ? List.of() : List.of(SecretRecord.add(secrets)))
        .runs(changed.isEmpty() ? List.of() : write(stage(route), changed))
        .runs(unit().suspend())
        .runs(unit().files(route).stream().map(Command::put).toList())
        .runs(UnitCommands.enable(unit().name()), UnitCommands.RELOAD, unit().restart())
        .needs(NodeCondition.PACKAGES.on(node), uploaded())
        .provides(Condition.ready(layer.name(), node))
        .build();
  }

  private static List<Command> write(FileStage stage, List<ServiceFile> changed) {
    List<Command> commands = new ArrayList<>();
    List<String> script = new ArrayList<>();
    script.add(stage.functions(stage.directory() + "/previous", "on the node", false));
    for (ServiceFile file : changed) {
      if (!file.isSecret()) {
        commands.add(
            Command.put(
                ManagedFile.verbatim(stage.staged(file), file.text().orElseThrow())
                    .withMode("0600")));
      }
      script.add(stage.add(file));
    }
    script.addAll(stage.validations());
    script.add("place_all || { restore_all; exit 1; }");
    commands.add(Command.script("(\n" + String.join("\n", script) + "\n)"));
    return commands;
  }

  private List<Step> reclaim() {
    RouteFacts seen = RouteFacts.of(layer, facts);
    boolean isIdle =
        seen.phase() == RouteFacts.Phase.ELSEWHERE || seen.phase() == RouteFacts.Phase.STOPPED;
    if (!isIdle
        || !context.activeOn(layer).contains(node)
        || !AddressFacts.of(layer, facts).unitState().equals("active")) {
      return List.of();
    }
    return List.of(
        Step.layer(layer.name(), "route", node)
            .says("Direct the clients of the floating IP to this node", seen.words())
            .mark(PlanSymbol.CHANGE)
            .runs(unit().restart())
            .needs(Condition.active(layer.name(), node))
            .build());
  }

  private List<Step> remove() {
    return RouteFacts.of(layer, facts).phase() == RouteFacts.Phase.ABSENT
        ? List.of()
        : List.of(
            Step.layer(layer.name(), "remove-route", node)
                .says("Remove the route commands", "the file no longer has 'route'")
                .mark(PlanSymbol.CHANGE)
                .runs(unit().remove())
                .runs(UnitCommands.RELOAD)
                .provides(Condition.ready(layer.name(), node))
                .build());
  }

  Stream<Finding> findings(RouteHook route) {
    FileFacts seen = seen(route);
    return route.files().stream()
        .filter(
            file ->
                seen.unplaceable().containsKey(file.path())
                    || (file.text().isEmpty() && seen.found(file).isEmpty()))
        .map(
            file ->
                Finding.error(Code.ADDRESS_ROUTE_FILE)
                    .at(Location.on(node, layer.name()))
                    .saw(
                        seen.unplaceable()
                            .getOrDefault(
                                file.path(),
                                "no " + file.path() + ", and its source cannot be read"),
                        "")
                    .because(
                        "The route commands would run without that file.",
                        "Write its path in full, and provide the file that 'from' names."));
  }

  Optional<Finding> startObstacle() {
    return layer
        .route()
        .filter(route -> !isInstalled(route))
        .map(
            _ ->
                Finding.error(Code.ADDRESS_ROUTE_MISSING)
                    .at(Location.on(node, layer.name()))
                    .saw("the route commands are not as declared", "")
                    .because(
                        "The clients would still be sent to the previous node.",
                        "Install them:\n  cairn apply"));
  }
}
