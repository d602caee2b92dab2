package io.cairn.engine.export;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Export;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The states and findings of one server's exports. */
record ExportStates(ExportServer server, Context context) {

  List<LayerState> all() {
    return server.exports().stream()
        .flatMap(export -> server.nodes().stream().map(node -> on(export, node)))
        .toList();
  }

  private LayerState on(Export export, NodeName node) {
    State state =
        context
            .facts(node)
            .map(facts -> state(export, node, facts))
            .orElse(new State(Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer"));
    List<Finding> findings = secretFindings(ExportLogin.of(export, context.cluster()), node);
    return new LayerState(
        export.name(),
        node,
        state.health() == Health.OK && !findings.isEmpty() ? Health.DEGRADED : state.health(),
        state.activity(),
        state.detail(),
        Optional.empty(),
        findings);
  }

  private record State(Health health, Activity activity, String detail) {}

  private State state(Export export, NodeName node, NodeFacts facts) {
    ExportFacts seen = ExportFacts.of(server, facts);
    String location = server.protocol().location(export);
    boolean isWanted = context.activeOn(export).contains(node);
    Activity activity =
        seen.isServing()
            ? Activity.inUse("exported")
            : isWanted ? Activity.idle("stopped") : Activity.STANDBY;
    if (!new ExportFiles(server).has(export, facts)) {
      return new State(Health.ABSENT, Activity.ABSENT, "not configured");
    }
    if (seen.unitState().isEmpty()) {
      return new State(Health.UNKNOWN, Activity.UNKNOWN, "the state could not be read");
    }
    if (isWanted && seen.unitState().equals("activating")) {
      return new State(Health.BUSY, Activity.inUse("starting"), location);
    }
    if (isWanted != seen.isServing()) {
      return new State(
          Health.FAILED,
          activity,
          isWanted ? server.words() + " does not run" : "but its data is active on another node");
    }
    if (seen.ready().kind() != ReadyState.Kind.ANSWERS) {
      return new State(
          Health.FAILED, Activity.inUse("silent"), seen.ready().withReason("no answer"));
    }
    boolean isAsDeclared =
        !seen.isStale()
            && new ExportFiles(server).on(node, context).stream().allMatch(f -> f.isIn(facts));
    return (isAsDeclared ? seen.denial(export.name()) : Optional.of("not configured as declared"))
        .or(seen::obstacle)
        .map(trouble -> new State(Health.DEGRADED, activity, trouble))
        .orElse(new State(Health.OK, activity, location));
  }

  /** The findings that a plan does not repair. */
  List<Finding> findings() {
    return server.nodes().stream()
        .flatMap(node -> Stream.concat(foreign(node).stream(), swaps(node)))
        .toList();
  }

  private Stream<Finding> swaps(NodeName node) {
    return IdentityChange.on(node, server, context).stream()
        .flatMap(
            change ->
                context
                    .facts(node)
                    .flatMap(facts -> change.refusal(node, ExportFacts.of(server, facts)))
                    .stream());
  }

  private Optional<Finding> foreign(NodeName node) {
    return context
        .facts(node)
        .map(
            facts ->
                ExportFacts.of(server, facts).foreign().stream()
                    .filter(line -> !isAdopted(line))
                    .toList())
        .filter(foreign -> !foreign.isEmpty())
        .map(
            foreign ->
                Finding.error(Code.EXPORT_FOREIGN)
                    .at(Location.on(node, server.first().name()))
                    .saw(server.words() + " has " + String.join(", ", foreign), "an unused server")
                    .because(
                        "Cairn runs the server only on the active node, with its own configuration, so these clients would lose their access.",
                        "Move these exports into the cluster file and remove them from /etc/exports or smb.conf (a Samba user: 'pdbedit --delete'). To keep your own configuration, declare the server as a 'service' layer instead."));
  }

  private boolean isAdopted(String foreign) {
    return context.isAdopting()
        && server.protocol() instanceof NfsServer nfs
        && nfs.declares(foreign);
  }

  private List<Finding> secretFindings(List<ExportLogin> logins, NodeName node) {
    boolean isConfigured =
        context.facts(node).flatMap(facts -> facts.file(server.script()).found()).isPresent();
    return logins.stream()
        .filter(_ -> isConfigured)
        .flatMap(login -> secretFinding(login, node).stream())
        .toList();
  }

  private Optional<Finding> secretFinding(ExportLogin login, NodeName node) {
    if (login.newestOn(context).isEmpty()) {
      return Optional.of(
          Finding.warning(Code.EXPORT_NO_SECRET)
              .at(Location.on(node, login.export().name()))
              .saw("the " + login.words() + " is not set", "")
              .because("The server refuses the login.", "Set it: " + login.command()));
    }
    return login
        .sourceFor(node, context)
        .map(
            source ->
                Finding.warning(Code.EXPORT_SECRET_DIFFERS)
                    .at(Location.on(node, login.export().name()))
                    .saw(source + " has a newer " + login.words(), "the same on all nodes")
                    .because("This node would refuse the current password.", "cairn apply"));
  }
}
