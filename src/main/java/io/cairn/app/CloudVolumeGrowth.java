package io.cairn.app;

import io.cairn.app.cloud.CloudInstances;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.InteractiveApprover;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.RecordedApply;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.edit.SizeEdit;
import io.cairn.contract.Context;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.InstanceSpec;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.ProvisionedNode;
import io.cairn.graph.unit.Size;
import io.cairn.view.plan.PlanJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The growth of the cloud volumes below a layer, and of the layers over them.
 *
 * @param disks in the order of the file, one on each node
 */
record CloudVolumeGrowth(Invocation invocation, ClusterFile file, List<Disk> disks) {
  /** A cloud volume with its declared size. */
  record Disk(NodeName node, String name, Size declared) {
    @Override
    public String toString() {
      return name + " of " + node;
    }
  }

  CloudVolumeGrowth {
    disks = List.copyOf(disks);
  }

  /** The growth of the volumes below a layer; empty if the layer is not on cloud volumes. */
  static Optional<CloudVolumeGrowth> below(Layer layer, ClusterFile file, Invocation invocation) {
    List<Disk> disks = new ArrayList<>();
    for (Node node : file.cluster().nodes().values()) {
      List<Disk> here = below(layer, node, file.cluster(), invocation);
      if (here.size() > 1) {
        throw new UserException(
            "%s is on several disks: %s. Write their sizes at the nodes, then 'cairn apply'. Nothing was changed."
                .formatted(layer.name(), names(here)));
      }
      disks.addAll(here);
    }
    return Optional.of(disks)
        .filter(found -> !found.isEmpty())
        .map(found -> new CloudVolumeGrowth(invocation, file, found));
  }

  private static List<Disk> below(Layer layer, Node node, Cluster cluster, Invocation invocation) {
    Optional<ProvisionedNode> made =
        Optional.ofNullable(invocation.source().provisioned().get(node.name()));
    Optional<InstanceSpec> machine = node.machine();
    if (made.isEmpty() || machine.isEmpty()) {
      return List.of();
    }
    Set<Below.Backing> backings =
        cluster.downFrom(layer).stream()
            .filter(cluster.bottomUpOn(node.name())::contains)
            .flatMap(lower -> cluster.allBelow(lower, node.name()).stream())
            .collect(Collectors.toSet());
    return machine.get().disks().entrySet().stream()
        .filter(
            disk ->
                Optional.ofNullable(made.get().disks().get(disk.getKey()))
                    .filter(path -> backings.contains(new Below.OnDisk(path)))
                    .isPresent())
        .map(disk -> new Disk(node.name(), disk.getKey(), disk.getValue().size()))
        .toList();
  }

  /** The disks' names, as in {@code www of web1, www of web2}. */
  private static String names(List<Disk> disks) {
    return disks.stream().map(Disk::toString).collect(Collectors.joining(", "));
  }

  /**
   * Shows or applies the growth: in the file, in the cloud, and on the nodes.
   *
   * @param larger computes the new size from the current one
   */
  Result run(UnaryOperator<Size> larger, ChangeMode mode, String command) {
    // the smallest disk determines the usable size
    Size now = disks.stream().map(Disk::declared).min(Comparator.naturalOrder()).orElseThrow();
    Size wanted = larger.apply(now);
    if (wanted.compareTo(now) < 0) {
      throw new UserException(
          "The file has %s for %s, and a cloud volume cannot shrink. Nothing was changed."
              .formatted(now, names(disks)));
    }
    String before = invocation.source().text();
    String after = edited(wanted);
    invocation.source().override(after);
    CloudInstances instances = invocation.cloud().orElseThrow();
    if (!(mode instanceof ChangeMode.Real)) {
      return show(instances, mode);
    }
    instances.create(invocation.yes(), () -> invocation.source().replace("grow", after));
    try (Session session = invocation.changing(command)) {
      Context context = session.survey();
      RecordedApply apply = RecordedApply.ofEdit(session, before, after);
      return apply.finish(apply.run(context, new InteractiveApprover(session)), context);
    }
  }

  /** The edited file. Edits go from the end, so that earlier positions stay valid. */
  private String edited(Size wanted) {
    String text = invocation.source().text();
    for (Disk disk : disks.reversed()) {
      if (disk.declared().compareTo(wanted) < 0) {
        text =
            SizeEdit.edit(text, file, disk.node(), disk.name(), wanted.exactText())
                .orElseThrow(
                    () ->
                        new UserException(
                            "the size of "
                                + disk
                                + " is not on the line of its name; edit it by hand, then"
                                + " 'cairn apply'. Nothing was changed."));
      }
    }
    return text;
  }

  private Result show(CloudInstances instances, ChangeMode mode) {
    List<PlanJson.CloudTask> tasks = instances.tasks();
    if (mode instanceof ChangeMode.DryRunJson(var json)) {
      json.accept(PlanJson.of(invocation.source().parse().cluster(), tasks));
    } else if (tasks.isEmpty()) {
      invocation.reporter().say("Nothing to do: the disks are that large already.");
    } else {
      instances.show(false);
      invocation.reporter().say("\nThe layers over it grow next; 'cairn apply' shows those steps.");
    }
    return tasks.isEmpty() ? Result.DONE : Result.ATTENTION;
  }
}
