package io.cairn.engine.lvm.state;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** A logical volume that is a snapshot managed by Cairn. */
public record SnapshotVolume(Lv volume, SnapshotName name) {
  /** The prefix of the tag that names a snapshot's schedule. */
  public static final String SCHEDULE_TAG = "cairn-schedule:";

  private static String prefix(Layer volume) {
    return volume.name() + ".";
  }

  /** All snapshots of that volume. */
  public static List<SnapshotVolume> of(
      Layer volume, VgLayers layers, Context context, LvmFacts facts) {
    String tag = SnapshotTags.cluster(context.cluster().name());
    List<String> others = namedLike(volume.name(), layers, facts);
    return facts.volumes(layers.name()).stream()
        .filter(there -> there.tags().contains(tag) && there.tags().contains(SnapshotTags.TAG))
        .filter(there -> there.name().startsWith(prefix(volume)))
        .filter(there -> others.stream().noneMatch(name -> there.name().startsWith(name + ".")))
        .filter(there -> SnapshotName.isValid(there.name().substring(prefix(volume).length())))
        .map(
            there ->
                new SnapshotVolume(
                    there, new SnapshotName(there.name().substring(prefix(volume).length()))))
        .toList();
  }

  /**
   * The volumes that are named like snapshots of this volume but are not snapshots. The cluster
   * file allows no such pair of names, but one of the two may have been removed from it.
   */
  public static List<String> namedLike(LayerName volume, VgLayers layers, LvmFacts facts) {
    return facts.volumes(layers.name()).stream()
        .filter(there -> !there.tags().contains(SnapshotTags.TAG))
        .map(Lv::name)
        .filter(name -> name.startsWith(volume + "."))
        .toList();
  }

  /** The time when the snapshot was taken; empty if no tag records it. */
  public String taken() {
    return tag(SnapshotTags.TAKEN).orElse("");
  }

  /** The period of the snapshot's schedule. */
  public Optional<String> schedule() {
    return tag(SCHEDULE_TAG);
  }

  private Optional<String> tag(String beginning) {
    return volume.tags().stream()
        .filter(tag -> tag.startsWith(beginning))
        .map(tag -> tag.substring(beginning.length()))
        .findFirst();
  }

  public Snapshot asSnapshot(Layer of, NodeName node) {
    return new Snapshot(of.name(), name, node, taken(), schedule(), cowSpace());
  }

  private Optional<Snapshot.Space> cowSpace() {
    if (volume.type().equals("thin")) {
      return Optional.empty();
    }
    return Optional.of(
        new Snapshot.Space(
            volume.size(),
            volume.fill().data(),
            volume.isLost() ? Snapshot.Validity.LOST : Snapshot.Validity.GOOD));
  }

  /** Whether the node took the snapshot automatically before a resync. */
  public boolean isFromBeforeResync() {
    return name.equals(SnapshotTags.BEFORE_RESYNC) && volume.tags().contains(SnapshotTags.RESYNC);
  }
}
