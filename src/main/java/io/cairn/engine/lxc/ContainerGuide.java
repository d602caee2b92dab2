package io.cairn.engine.lxc;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.Cluster;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Plural;
import java.util.List;
import java.util.Optional;

record ContainerGuide(Lxc layer, Cluster cluster) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of(
        "No disk quota: the container shares "
            + measure.below(layer)
            + " with everything else stored there.",
        layer.memory().map(size -> "At most " + size + " of memory.").orElse("No memory limit."),
        layer
            .cpus()
            .map(cpus -> "CPU time of at most " + Plural.of(cpus, "processor") + ".")
            .orElse("No CPU limit."));
  }

  @Override
  public List<String> failure() {
    return List.of(
        "If the container fails, its unit restarts it after 5 seconds. A container that was stopped manually stays"
            + " stopped, and `cairn status` shows that.");
  }

  @Override
  public List<Use> looking() {
    return List.of(
        new Use("lxc-info --name=" + layer.name(), "shows whether it runs, and its addresses"));
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    LayerName name = layer.name();
    String copying =
        ContainerPaths.of(layer, cluster).hasSubvolumes()
            ? "'cairn clone %s %s', declare the clone as instructed".formatted(name, wanted)
            : "declare %s as well, 'cairn apply', copy the data of %s into it"
                .formatted(wanted, name);
    return Optional.of(
        new KeptName(
            "is a container, and its files and snapshots are stored under its name",
            "%1$s, then 'cairn destroy %2$s --destroy %2$s'".formatted(copying, name)));
  }
}
