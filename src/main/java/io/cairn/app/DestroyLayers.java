package io.cairn.app;

import io.cairn.app.cloud.CloudInstances;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.grammar.LongForm;
import io.cairn.contract.UndeclaredLayer;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Plural;
import io.cairn.operate.Destroy;
import io.cairn.plan.Plan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code cairn destroy}: removes layers with their data, or a cluster's cloud instances. */
public record DestroyLayers(Invocation invocation, boolean isDryRun) {
  /**
   * Removes the layers and all layers over them.
   *
   * @param layers empty for all layers
   * @param consent the layers that the operator has named with {@code --destroy}
   */
  public Result layers(List<String> layers, List<String> consent) {
    try (Session session =
        invocation.open(("cairn destroy " + String.join(" ", layers)).strip(), isDryRun)) {
      Set<LayerName> wanted =
          layers.isEmpty() ? session.cluster().layers().sequencedKeySet() : names(session, layers);
      // a dry run needs no consent
      Set<LayerName> destroyed = isDryRun ? wanted : names(session, consent);
      return switch (Destroy.plan(
          session.complete(session.connection().survey(destroyed)), wanted, destroyed)) {
        case Destroy.Feasibility.NodesSilent(var why) ->
            throw new UserException(
                "these nodes do not answer, so their content is unknown: "
                    + why
                    + ". Nothing was changed.");
        case Destroy.Feasibility.NotNamed(var missing) -> throw notNamed(missing);
        case Destroy.Feasibility.WrongDisk(var why) ->
            throw new UserException(why + " Nothing was changed.");
        case Destroy.Feasibility.Unnamed(var undeclared) ->
            throw new UserException(
                "these layers contain objects that the cluster file does not declare: "
                    + String.join(", ", undeclared)
                    + ". Check their content, and declare or remove them first. Nothing was changed.");
        case Destroy.Feasibility.Possible(var going, var plan) -> {
          requireWholeGroups(going, session.cluster());
          keptStorage(going).forEach(session::say);
          yield destroy(session, going, plan);
        }
      };
    }
  }

  /**
   * The units and Pacemaker's constraints of the remaining members would wait for a missing one.
   */
  private static void requireWholeGroups(List<Layer> going, Cluster cluster) {
    for (Layer layer : going) {
      if (layer instanceof Drbd resource
          && !going.containsAll(cluster.groupOf(resource).members())) {
        throw UserException.refused(
            "%s move together, so %s cannot be destroyed alone."
                .formatted(cluster.groupOf(resource).names(), resource.name()),
            "First remove its layers from the 'over' of the services, and run 'cairn apply'.");
      }
    }
  }

  /** A sentence for each removed workload whose {@code storage} stays. */
  private List<String> keptStorage(List<Layer> going) {
    List<String> names = going.stream().map(layer -> layer.name().text()).toList();
    List<LongForm> forms =
        invocation.source().parsed() instanceof ParseResult.Parsed(var file)
            ? file.values().longForms()
            : List.of();
    return forms.stream()
        .filter(form -> form.hasStorage() && names.contains(form.workload()))
        .map(form -> form.layers().stream().filter(layer -> !names.contains(layer)).toList())
        .filter(kept -> !kept.isEmpty())
        .map(
            kept ->
                "Kept: %s. To remove that too, with all data: %s"
                    .formatted(String.join(", ", kept), UndeclaredLayer.destroy(kept.getFirst())))
        .toList();
  }

  private static Set<LayerName> names(Session session, List<String> names) {
    Set<LayerName> found = new LinkedHashSet<>();
    names.forEach(name -> found.add(session.layer(name).name()));
    return found;
  }

  private static UserException notNamed(List<LayerName> missing) {
    return new UserException(
        "this would destroy "
            + missing.stream().map(LayerName::text).collect(Collectors.joining(", "))
            + ", and their data. To allow it, name the lowest of them, each with --destroy LAYER"
            + " (it covers the layers over it). Nothing was changed.");
  }

  private Result destroy(Session session, List<Layer> layers, Plan plan) {
    List<String> kept =
        layers.reversed().stream()
            .filter(Layer::isExisting)
            .map(layer -> layer.name().text())
            .toList();
    if (!kept.isEmpty()) {
      session.say("Kept, because of 'existing: true': " + String.join(", ", kept) + ".");
    }
    if (isDryRun) {
      session.show(plan);
      return Result.ofPending(plan);
    }
    if (plan.isEmpty()) {
      session.say(
          kept.isEmpty()
              ? "Nothing to do: none of these layers exists."
              : "Nothing to do: none of Cairn's layers exists there.");
      return Result.DONE;
    }
    session.show(plan);
    invocation.requireAgreement(
        "All data of these layers will be lost. To go on, type the cluster's name:",
        session.cluster().name().text());
    return session.run(plan, "Destroyed: " + Plural.of(plan.steps().size(), "step") + ".");
  }

  /** Deletes everything that the cloud provider has created for the cluster of that name. */
  public Result instances(String named) {
    CloudInstances cloud =
        invocation
            .cloud()
            .orElseThrow(
                () -> new UserException("the file names no provider. Nothing was changed."));
    String name =
        invocation.source().parsed() instanceof ParseResult.Parsed(var file)
            ? file.cluster().name().text()
            : "";
    if (!named.equals(name)) {
      throw new UserException(
          "the cluster's name is " + name + ", not " + named + ". Nothing was changed.");
    }
    if (!cloud.showRemoval()) {
      invocation.reporter().say("Nothing to do: the cloud has nothing of this cluster.");
      return Result.DONE;
    }
    if (isDryRun) {
      return Result.ATTENTION;
    }
    invocation.requireAgreement(
        "\nAll data on these volumes will be lost. To go on, type the cluster's name:", name);
    cloud.remove();
    invocation.reporter().say("The cloud has nothing of " + name + " any more.");
    return Result.DONE;
  }
}
