package io.cairn.app;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.AllEngines;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.edit.NameEdit;
import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;

/** {@code cairn rename}: renames a volume in the cluster file and on the nodes. */
public record RenameLayer(Invocation invocation, String layer, String name) {
  public Result run(ChangeMode mode) {
    ClusterFile file = invocation.parse();
    Layer renamed = NameLookup.layer(file.cluster(), layer);
    LayerName wanted = NameLookup.newLayer(name);
    mustBeFree(wanted, file);
    mustBeWrittenOut(renamed, file);
    mustBeRenamable(renamed, wanted, file.cluster());
    mustHaveItsName(renamed, file);
    String after =
        NameEdit.edit(invocation.source().text(), renamed.name(), wanted)
            .orElseThrow(() -> new IllegalStateException("This is a bug in Cairn: no " + renamed));
    return new FileChange(
            invocation,
            "rename",
            _ -> false,
            "No node has a volume %s; the file says %s now.".formatted(layer, wanted))
        .run(after, "cairn rename " + layer + " " + wanted, mode);
  }

  private static void mustBeWrittenOut(Layer layer, ClusterFile file) {
    file.values()
        .longForm(layer.name())
        .ifPresent(
            form -> {
              throw UserException.refused(
                  "the name %s is part of %s: another name would declare new, empty layers."
                      .formatted(form.workload(), String.join(", ", form.layers())),
                  "First write the long form into the file: cairn explain " + form.workload());
            });
  }

  private static void mustBeFree(LayerName wanted, ClusterFile file) {
    if (file.cluster().layers().containsKey(wanted)) {
      throw new UserException(
          "the cluster file has a layer " + wanted + " already. Nothing was changed.");
    }
  }

  /**
   * Refuses while an earlier rename is unfinished: a node would keep a name that the file no longer
   * mentions.
   */
  private void mustHaveItsName(Layer renamed, ClusterFile file) {
    if (renamed.was().isEmpty()) {
      return;
    }
    try (Session session = invocation.reading(file)) {
      Context context = session.survey();
      file.cluster().nodesOf(renamed).stream()
          .filter(
              node ->
                  context.facts(node).isEmpty()
                      || context
                          .engines()
                          .of(renamed, BlockProvider.class)
                          .map(engine -> engine.isRenamed(renamed, node, context))
                          .orElse(false))
          .findFirst()
          .ifPresent(
              node -> {
                throw new UserException(
                    "%s was %s before, and may still have that name on %s. Finish that first, with 'cairn"
                            .formatted(renamed.name(), renamed.was().orElseThrow(), node)
                        + " apply'. Nothing was changed.");
              });
    }
  }

  private static void mustBeRenamable(Layer layer, LayerName wanted, Cluster cluster) {
    AllEngines.build()
        .of(layer)
        .guide(layer, cluster)
        .keptName(wanted)
        .ifPresent(
            kept -> {
              throw new UserException(
                  "%s %s. Only volumes, thin pools and thin volumes are renamed. By hand: %s. Nothing was changed."
                      .formatted(layer.name(), kept.why(), kept.byHand()));
            });
  }
}
