package io.cairn.engine.lvm;

import io.cairn.contract.Context;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.plan.VgPlanner;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A new, independent thin volume with the content of another one or of its snapshot (lvmthin(7),
 * "Thin Snapshots").
 *
 * <p>An unfinished clone has the snapshot tag but lacks a snapshot's time tag. That identifies an
 * interrupted clone, which is then recreated.
 */
public record ThinClone(ThinVolume volume, NodeName node, Context context) {
  private VgLayers layers() {
    return VgLayers.of(volume, context.cluster());
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers(), context);
  }

  /** The device of the clone with that name. */
  public DevicePath device(LayerName clone) {
    return DeviceNames.mapped(layers().name(), clone);
  }

  /** The obstacle to a clone of that name; an interrupted clone is not an obstacle. */
  public Optional<VolumeSnapshots.Obstacle> toMake(LayerName clone) {
    return context
        .facts(node)
        .map(LvmFacts::of)
        .flatMap(facts -> facts.volume(layers().name(), clone.text()))
        .filter(there -> !there.tags().contains(SnapshotTags.TAG))
        .map(
            _ ->
                new VolumeSnapshots.Obstacle(
                    "%s/%s already exists on %s.".formatted(layers().name(), clone, node),
                    "Choose another name for the clone."))
        .or(
            () ->
                new VolumeSnapshots(volume, node, context)
                    .toTake(new SnapshotName(clone.text()), new SnapshotCowSize.Whole()));
  }

  /**
   * Creates the clone while its origin is in use.
   *
   * @param from the snapshot to clone; empty for the current content
   * @param settle the commands that give the content of {@link #device} its own identity
   */
  public Step make(Optional<SnapshotName> from, LayerName clone, List<Command> settle) {
    String source =
        from.map(name -> SnapshotTags.volume(volume.name(), name)).orElse(volume.name().text());
    String path = layers().name() + "/" + clone;
    List<Command> commands = new ArrayList<>();
    commands.add(
        Command.script(
            Script.of(
                    """
                    if lvs -- @path@ > /dev/null 2>&1; then lvremove --yes -- @path@; fi
                    lvcreate --yes --snapshot --setactivationskip n --name @name@ --addtag @clusterTag@ --addtag @snapshotTag@ -- @origin@
                    lvchange --activate y -- @path@""")
                .withShell("path", path)
                .withShell("name", clone)
                .withShell("clusterTag", SnapshotTags.cluster(context.cluster().name()))
                .withShell("snapshotTag", SnapshotTags.TAG)
                .withShell("origin", layers().name() + "/" + source)
                .text()));
    commands.add(Command.SETTLE);
    commands.addAll(settle);
    commands.add(Command.exec("lvchange", "--deltag", SnapshotTags.TAG, "--", path));
    return Step.layer(clone, "clone", node)
        .says(
            "Create a thin clone of %s %s"
                .formatted(
                    volume.name(),
                    from.map(name -> "from snapshot " + name).orElse("from its current contents")),
            "requested; the clone uses pool space as the two volumes diverge")
        .guard(guards().isOurs())
        .guard(from.isPresent() ? guards().isSnapshot(source) : guards().isOurs(source, "thin"))
        .guard(isFree(clone))
        .runs(commands)
        .check(guards().isOurs(clone.text(), "thin"))
        .build();
  }

  private Guard isFree(LayerName clone) {
    return Guard.that(
        "volume %s does not exist in %s, or is an unfinished clone"
            .formatted(clone, layers().name()),
        """
        tags=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_name,lv_tags --select %s)
        case ,$(printf '%%s' "$tags" | tr -d ' '), in ,, | ,%s%s,%s,) ;; *) echo "already exists: $tags"; exit 1 ;; esac"""
            .formatted(
                Shell.quote("vg_name=%s && lv_name=%s".formatted(layers().name(), clone)),
                clone,
                SnapshotTags.TAG,
                SnapshotTags.cluster(context.cluster().name())));
  }
}
