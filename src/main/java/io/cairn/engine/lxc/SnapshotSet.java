package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Snapshots of a whole Btrfs layer, on the node that has it mounted.
 *
 * <pre>
 * MOUNT/.cairn/snapshots/LAYER/NAME/top         the file system itself
 * MOUNT/.cairn/snapshots/LAYER/NAME/lxc/...     each container's root file system
 * </pre>
 */
record SnapshotSet(FileSystem layer, NodeName node, Context context) implements SnapshotSource {
  private ContainerPaths place() {
    return new ContainerPaths(layer.name(), layer);
  }

  private String path(String name) {
    return place().snapshots() + "/" + name;
  }

  private Step.Builder step(String verb) {
    return Step.layer(layer.name(), verb, node)
        .guard(LxcGuards.isMounted(layer, node, context))
        .guard(place().containers().guard())
        .guard(place().own().guard());
  }

  /** All subvolumes are covered by the set. Their paths are relative to the top-level subvolume. */
  private Guard isComplete() {
    return Guard.that(
        "there are only container and snapshot subvolumes on " + layer.name(),
        """
        [ "$(findmnt --noheadings --first-only --output FSROOT --mountpoint %1$s)" = / ] || { echo "only a part of it is mounted"; exit 1; }
        others=$(btrfs subvolume list %1$s | sed 's/^.* path //' | grep --invert-match -e '^\\.cairn/' -e '^lxc/[^/]*/rootfs$' || true)
        [ -z "$others" ] || { echo "$others"; exit 1; }"""
            .formatted(Shell.quote(layer.mount())));
  }

  /** A snapshot does not include the files of other file systems mounted below this one. */
  private Guard hasNoSubmounts() {
    return Guard.that(
        "nothing is mounted below " + layer.mount(),
        """
        mounts=$(findmnt --noheadings --list --submounts --output TARGET --mountpoint %1$s)
        ! printf '%%s\\n' "$mounts" | grep --invert-match --line-regexp --fixed-strings -e %1$s"""
            .formatted(Shell.quote(layer.mount())));
  }

  private Guard isSet(SnapshotName name) {
    return LxcGuards.isReadOnlySubvolume(
        path(name.text()) + " is a snapshot of " + layer.name(), path(name.text()) + "/top");
  }

  @Override
  public Step create(SnapshotName name) {
    return step("snapshot-" + name)
        .says("Create snapshot " + name + " of it and all containers on it", "requested")
        .guard(isComplete())
        .guard(LxcGuards.isAbsent("there is no snapshot " + name, path(name.text())))
        .runs(ContainerSnapshot.snapshotDirectory(place()), Command.script(take(name.text())))
        .check(isSet(name))
        .build();
  }

  /**
   * Takes all snapshots at one point in time: running containers are frozen meanwhile, and unfrozen
   * whatever happens. The set has a temporary name until it is complete.
   */
  private String take(String name) {
    String fresh = path(".new");
    return LxcShell.deleteTree(place(), fresh)
        + Script.resource(SnapshotSet.class, "snapshot-set.sh")
            .withoutFinalNewline()
            .with("staging", fresh)
            .withShell("lxcPath", ContainerPaths.REGISTRY)
            .with("containers", place().all())
            .with("mount", layer.mount())
            .withShell("target", path(name))
            .text();
  }

  @Override
  public Step delete(SnapshotName name) {
    String deleted = path(".deleted");
    return step("delete-snapshot-" + name)
        .says("Delete snapshot " + name, "requested")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DESTRUCTIVE)
        .guard(isSet(name))
        // renamed first: a restore must never take a partly deleted set for a whole one
        .runs(
            Command.script(LxcShell.deleteTree(place(), deleted)),
            Command.exec("mv", "--no-target-directory", "--", path(name.text()), deleted),
            Command.script(LxcShell.deleteTree(place(), deleted)))
        .check(LxcGuards.isAbsent(name + " is gone", path(name.text())))
        .build();
  }

  @Override
  public List<Step> restore(SnapshotName name) {
    List<Step> steps = new ArrayList<>();
    List<Step> starts = new ArrayList<>();
    List<Lxc> containers =
        LxcProbes.on(context.cluster(), node).stream()
            .filter(lxc -> ContainerPaths.of(lxc, context.cluster()).below().equals(layer))
            .toList();
    for (Lxc container : containers) {
      ContainerLifecycle run = new ContainerLifecycle(container, node, context);
      boolean up =
          context
              .facts(node)
              .filter(f -> ContainerFacts.of(container, node, context, f).isUp())
              .isPresent();
      if (up) {
        steps.add(run.stop());
      }
      if (context.mayStart(container, node)) {
        starts.add(run.start());
      }
    }
    steps.add(takePlace(name, containers));
    steps.addAll(starts);
    return steps;
  }

  private Step takePlace(SnapshotName name, List<Lxc> containers) {
    Step.Builder step =
        step("restore-" + name)
            .says("Roll back to snapshot " + name + ", containers included", "requested")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .guard(isSet(name))
            .guard(isComplete())
            .guard(hasNoSubmounts());
    for (Lxc container : containers) {
      step.guard(LxcGuards.isStopped(container))
          .needs(Condition.stopped(container.name(), node))
          .provides(Condition.ready(container.name(), node));
    }
    List<Command> commands = new ArrayList<>();
    commands.add(Command.script(take("before-restore-" + ContainerSnapshot.NOW)));
    commands.add(Command.script(files(path(name.text()) + "/top")));
    for (Lxc container : containers) {
      commands.add(Command.script(restored(container, name)));
    }
    return step.runs(commands).build();
  }

  /** Restores all files outside subvolumes; containers are restored individually. */
  private String files(String top) {
    return "set -- %s %s\n%s"
        .formatted(
            Shell.quote(layer.mount()),
            Shell.quote(top),
            Shell.resource(SnapshotSet.class, "restore-files.sh").strip());
  }

  /** Restores a container; one that was created after the set is left unchanged. */
  private String restored(Lxc container, SnapshotName name) {
    ContainerPaths place = ContainerPaths.of(container, context.cluster());
    String snapshot = path(name.text()) + "/lxc/" + place.name();
    Optional<IdRange> ids = LxcEngine.range(container, SubIdAllocation.choose(context));
    return "if [ -d %s ]; then\n%s\n%s\n%s\nfi"
        .formatted(
            Shell.quote(snapshot),
            RootfsRestore.prepare(place, snapshot),
            RootfsRestore.swap(place),
            new RootfsCustomization(container, place.rootfs(), ids).again().toShell());
  }
}
