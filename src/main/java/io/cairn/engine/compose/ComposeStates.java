package io.cairn.engine.compose;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The state of an application on one node, and the reasons not to apply it there. */
record ComposeStates(ComposeApp layer, NodeName node, Context context) {
  LayerState state() {
    return context
        .facts(node)
        .map(this::observed)
        .orElseGet(() -> is(Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer"));
  }

  private LayerState observed(NodeFacts facts) {
    ComposeFacts seen = ComposeFacts.of(layer, facts);
    if (seen.isUp()) {
      return running(seen);
    }
    if (!isInstalled(facts)) {
      return is(Health.ABSENT, Activity.ABSENT, "not installed");
    }
    if (!context.activeOn(layer).contains(node)) {
      return is(Health.OK, Activity.STANDBY, layer.file());
    }
    return seen.unitState().equals("activating")
        ? is(Health.BUSY, Activity.inUse("starting"), layer.file())
        : is(
            Health.FAILED,
            Activity.idle(seen.unitState().equals("failed") ? "failed" : "stopped"),
            "the application does not run");
  }

  private boolean isInstalled(NodeFacts facts) {
    return ComposeFacts.missingPackages(facts).isEmpty()
        && new ComposeFiles(layer, context.cluster())
            .all().stream().noneMatch(file -> facts.file(file.path()).isMissing());
  }

  private LayerState running(ComposeFacts seen) {
    return switch (seen.ready().kind()) {
      case ANSWERS ->
          seen.isUnproven()
              ? is(
                  Health.DEGRADED,
                  Activity.inUse("running"),
                  "an update is unfinished: a restart would undo it")
              : is(Health.OK, Activity.inUse("running"), layer.file());
      case STARTING -> is(Health.BUSY, Activity.inUse("starting"), seen.ready().reason());
      case NO_ANSWER ->
          is(
              Health.FAILED,
              Activity.inUse("silent"),
              seen.ready().withReason("the application does not work"));
    };
  }

  private LayerState is(Health health, Activity activity, String detail) {
    return new LayerState(
        layer.name(), node, health, activity, detail, Optional.empty(), List.of());
  }

  Optional<Finding> finding() {
    return context
        .facts(node)
        .flatMap(
            facts ->
                distribution(facts)
                    .or(
                        () ->
                            missingFile(ComposeFacts.of(layer, facts))
                                .filter(_ -> !context.isRestoring())));
  }

  Optional<Finding> unmanaged() {
    return context
        .facts(node)
        .map(facts -> ComposeFacts.of(layer, facts).unmanaged())
        .filter(containers -> !containers.isEmpty())
        .map(
            containers ->
                Finding.warning(Code.COMPOSE_UNMANAGED)
                    .at(Location.on(node, layer.name()))
                    .saw(String.join(", ", containers), "only the services of " + layer.file())
                    .because(
                        "Such a container is not monitored, has no published ports, and stays down after a restart or a failover.",
                        "Add each to the Compose file, or remove it:\n  cairn-compose-"
                            + layer.name()
                            + " docker rm --force NAME"));
  }

  Optional<Finding> startObstacle() {
    return context
        .facts(node)
        .filter(facts -> !isInstalled(facts))
        .map(
            _ ->
                error(Code.COMPOSE_UNSUPPORTED)
                    .saw("a package or the unit is missing", "both installed")
                    .because(
                        "The containers would not start on that node.",
                        "Install them:\n  cairn apply"));
  }

  private Optional<Finding> distribution(NodeFacts facts) {
    if (facts.system().packages().containsKey("docker-ce")) {
      return Optional.of(
          error(Code.COMPOSE_UNSUPPORTED)
              .saw("docker-ce", "Debian's docker.io")
              .because(
                  "The two packages conflict, and Cairn removes none.",
                  "Replace docker-ce with docker.io; this stops the node's own containers."));
    }
    return Distribution.of(facts.system()).equals(Optional.of(new Distribution.Debian("13")))
        ? Optional.empty()
        : Optional.of(
            error(Code.COMPOSE_UNSUPPORTED)
                .saw(facts.system().system(), "Debian 13")
                .because(
                    "Cairn relies on that release's Compose, pasta and systemd.",
                    "For Debian 12, see 'cairn upgrade --help'."));
  }

  private Optional<Finding> missingFile(ComposeFacts seen) {
    Optional<DeclaredVersion> declared = DeclaredVersion.of(layer, context.cluster());
    if (declared.isEmpty() && seen.isMounted() && !seen.hasVersion()) {
      return Optional.of(
          error(Code.COMPOSE_FILE_MISSING)
              .saw(layer.file() + " cannot be used", "a readable project")
              .because(
                  "The node has no version of the application yet.",
                  "For the missing file, see:\n  cairn check"));
    }
    return declared
        .filter(version -> seen.files().containsKey(".env") && !version.has(".env"))
        .map(
            _ ->
                error(Code.COMPOSE_FILE_MISSING)
                    .saw("no .env beside " + layer.file(), "a .env, as on the node")
                    .because(
                        "The application would restart without its variables, which may be passwords and the paths of its data.",
                        "Copy "
                            + new ComposeFiles(layer, context.cluster()).root()
                            + "/current/files/.env from the node, or create an empty file."));
  }

  private Finding error(Code code) {
    return Finding.error(code).at(Location.on(node, layer.name()));
  }
}
