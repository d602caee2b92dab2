package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.contract.UndeclaredLayer;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Layer;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The groups, pools and volumes with the cluster's tag that are not declared on that node. The
 * contents of a reported group or pool are part of its finding.
 */
public record UndeclaredVolumes(NodeName node, Context context, LvmFacts facts) {

  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    List<LayerName> declared =
        VgLayers.on(context.cluster(), node).stream().map(VolumeGroup::name).toList();
    facts.groups().found().stream()
        .flatMap(List::stream)
        .filter(group -> isOurs(group.tags()) && LayerName.isValid(group.name()))
        .map(group -> new LayerName(group.name()))
        .filter(group -> !declared.contains(group))
        .forEach(group -> findings.add(group(group)));
    for (VolumeGroup group : VgLayers.on(context.cluster(), node)) {
      VgLayers layers = new VgLayers(group, context.cluster()).at(node);
      List<Lv> left = in(layers);
      left.stream()
          .filter(volume -> left.stream().noneMatch(pool -> isIn(volume, pool)))
          .forEach(volume -> findings.add(volume(volume, layers, left)));
    }
    return findings;
  }

  private boolean isOurs(Set<String> tags) {
    return tags.contains(SnapshotTags.cluster(context.cluster().name()));
  }

  private static boolean isIn(Lv volume, Lv pool) {
    return volume.pool().equals(Optional.of(pool.name()));
  }

  private List<Lv> in(VgLayers layers) {
    List<String> names = layers.all().stream().map(layer -> layer.name().text()).toList();
    return visible(layers.name()).filter(volume -> !names.contains(volume.name())).toList();
  }

  /**
   * Omits snapshots and the remains of caches, which have a name that no layer can have, or LVM's
   * suffix.
   */
  private Stream<Lv> visible(LayerName group) {
    return facts.volumes(group).stream()
        .filter(volume -> volume.visibility() == Lv.Visibility.VISIBLE)
        .filter(volume -> isOurs(volume.tags()) && !volume.tags().contains(SnapshotTags.TAG))
        .filter(volume -> LayerName.isValid(volume.name()) && !volume.name().endsWith("corig"));
  }

  private Finding group(LayerName group) {
    List<Lv> volumes = visible(group).toList();
    return UndeclaredLayer.finding(
        Code.LVM_UNDECLARED,
        node + ": " + group,
        "a volume group" + (volumes.isEmpty() ? "" : " with " + names(volumes)),
        isElsewhere(group.text())
            ? byHand(group.text(), "vgremove " + group)
            : UndeclaredLayer.putBack(group.text()));
  }

  private static String names(List<Lv> volumes) {
    return volumes.stream().map(Lv::name).collect(Collectors.joining(", "));
  }

  private Finding volume(Lv volume, VgLayers layers, List<Lv> left) {
    List<Lv> inIt = left.stream().filter(thin -> isIn(thin, volume)).toList();
    List<String> uses =
        facts
            .node()
            .blocks()
            .at(DeviceNames.mapped(layers.name(), new LayerName(volume.name())))
            .map(BlockDevices::mounted)
            .orElse(List.of());
    String seen =
        Stream.of(
                Stream.of(noun(volume) + " of " + volume.size()),
                inIt.isEmpty() ? Stream.<String>empty() : Stream.of("with " + names(inIt)),
                uses.stream())
            .flatMap(part -> part)
            .collect(Collectors.joining(", "));
    return UndeclaredLayer.finding(
        Code.LVM_UNDECLARED,
        node + ": " + layers.name() + "/" + volume.name(),
        seen,
        isElsewhere(volume.name())
            ? byHand(volume.name(), "lvremove " + layers.name() + "/" + volume.name())
            : renamed(volume, layers).map(hint -> hint + " Otherwise put").orElse("Put")
                + (inIt.isEmpty() && uses.isEmpty() ? " its line" : " its lines")
                + " back into the file, either to keep it or to remove it with '"
                + UndeclaredLayer.destroy(volume.name())
                + "':\n  "
                + line(volume, layers));
  }

  /** Whether the file has a layer of that name, for other nodes or in another group. */
  private boolean isElsewhere(String name) {
    return context.cluster().layers().containsKey(new LayerName(name));
  }

  /** A manual command, because 'cairn destroy' would remove the declared layer of that name. */
  private String byHand(String name, String command) {
    return ("The layer %s in the file is a different one. If the data in this one is not"
            + " needed, on %s:\n  %s")
        .formatted(name, node, command);
  }

  private static String noun(Lv volume) {
    return switch (volume.type()) {
      case "thin-pool" -> "a thin pool";
      case "thin" -> "a thin volume";
      default -> "a logical volume";
    };
  }

  /** The next apply would create an empty volume with the new name beside this one. */
  private Optional<String> renamed(Lv volume, VgLayers layers) {
    String names =
        likewise(volume, layers)
            .filter(layer -> layer.was().isEmpty())
            .map(layer -> layer.name().text())
            .filter(name -> facts.volume(layers.name(), name).isEmpty())
            .collect(Collectors.joining(" or "));
    return Optional.of(names)
        .filter(it -> !it.isEmpty())
        .map(
            it ->
                "If it was renamed to %s, add 'was: %s' to that layer before you apply."
                    .formatted(it, volume.name()));
  }

  /** The declared layers of the same kind; for a thin volume, those in the same pool. */
  private static Stream<? extends Layer> likewise(Lv volume, VgLayers layers) {
    return switch (volume.type()) {
      case "thin-pool" -> layers.pools().stream();
      case "thin" ->
          layers.pools().stream()
              .filter(pool -> volume.pool().equals(Optional.of(pool.name().text())))
              .flatMap(pool -> layers.thinVolumes(pool).stream());
      default -> layers.volumes().stream();
    };
  }

  private String line(Lv volume, VgLayers layers) {
    String type =
        switch (volume.type()) {
          case "thin-pool" -> "thinpool";
          case "thin" -> "thin";
          default -> "lv";
        };
    return "%s: { type: %s, over: %s, size: %s%s }"
        .formatted(
            volume.name(),
            type,
            type.equals("thin") ? volume.pool().orElseThrow() : layers.name(),
            volume.size().exactText(),
            nodes(volume, layers));
  }

  /**
   * Restricts the declaration if another node of the group is known to lack the volume, so that it
   * is not created there.
   */
  private String nodes(Lv volume, VgLayers layers) {
    List<NodeName> all = context.cluster().nodesOf(layers.group());
    List<NodeName> with =
        all.stream()
            .filter(
                each ->
                    context
                        .facts(each)
                        .map(LvmFacts::of)
                        .filter(there -> there.group(layers.name()).isPresent())
                        .filter(there -> there.volume(layers.name(), volume.name()).isEmpty())
                        .isEmpty())
            .toList();
    return with.equals(all)
        ? ""
        : ", nodes: [" + with.stream().map(NodeName::text).collect(Collectors.joining(", ")) + "]";
  }
}
