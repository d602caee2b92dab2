package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Snapshots and clones of one container, on the node that has its file system mounted. */
record ContainerSnapshot(Lxc layer, NodeName node, Context context) implements SnapshotSource {
  /** Shell for the timestamp in a snapshot's name; in UTC, so that names sort by time. */
  static final String NOW = "$(date --utc +%Y%m%dT%H%M%SZ)";

  private ContainerPaths place() {
    return ContainerPaths.of(layer, context.cluster());
  }

  private String path(SnapshotName name) {
    return place().snapshots() + "/" + name;
  }

  private Step.Builder step(Lxc of, String verb) {
    return Step.layer(of.name(), verb, node)
        .guard(LxcGuards.isMounted(place().below(), node, context))
        .guard(place().containers().guard())
        .guard(place().own().guard());
  }

  private Guard isOrigin() {
    return LxcGuards.isSubvolume(
        place().rootfs() + " is the container's root file system", place().rootfs());
  }

  private Guard isAlone() {
    return Guard.that(
        "no subvolume is nested in " + layer.name() + ", which a snapshot would leave out",
        "inner=$(btrfs subvolume list -o %s); [ -z \"$inner\" ] || { echo \"$inner\"; exit 1; }"
            .formatted(Shell.quote(place().rootfs())));
  }

  private Guard isSnapshot(SnapshotName name) {
    return LxcGuards.isReadOnlySubvolume(path(name) + " is a read-only snapshot", path(name));
  }

  @Override
  public Step create(SnapshotName name) {
    return step(layer, "snapshot-" + name)
        .says("Create snapshot " + name, "requested")
        .guard(isOrigin())
        .guard(isAlone())
        .guard(LxcGuards.isAbsent("there is no snapshot " + name, path(name)))
        .runs(
            snapshotDirectory(place()),
            Command.exec(
                "btrfs", "subvolume", "snapshot", "-r", "--", place().rootfs(), path(name)))
        .check(isSnapshot(name))
        .build();
  }

  /** Creates the directory, accessible to root only: a snapshot holds the container's secrets. */
  static Command snapshotDirectory(ContainerPaths place) {
    return Command.exec(
        "install", "--directory", "--mode=0700", "--", place.own().path(), place.snapshots());
  }

  @Override
  public Step delete(SnapshotName name) {
    return step(layer, "delete-snapshot-" + name)
        .says("Delete snapshot " + name, "requested")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DESTRUCTIVE)
        .guard(isSnapshot(name))
        .runs(Command.exec("btrfs", "subvolume", "delete", "--", path(name)))
        .check(LxcGuards.isAbsent(name + " is gone", path(name)))
        .build();
  }

  @Override
  public List<Step> restore(SnapshotName name) {
    List<Step> steps = new ArrayList<>();
    ContainerLifecycle run = new ContainerLifecycle(layer, node, context);
    Optional<NodeFacts> facts = context.facts(node);
    boolean up = facts.filter(f -> ContainerFacts.of(layer, node, context, f).isUp()).isPresent();
    if (up) {
      steps.add(run.stop());
    }
    steps.add(takePlace(name));
    if (context.mayStart(layer, node) && (up || context.activeOn(layer).contains(node))) {
      steps.add(run.start());
    }
    return steps;
  }

  private Step takePlace(SnapshotName name) {
    IdRange ids = SubIdAllocation.choose(context);
    String keep =
        "if [ -e %1$s ]; then btrfs subvolume snapshot -r -- %1$s \"%2$s/before-restore-%3$s\"; fi"
            .formatted(Shell.quote(place().rootfs()), place().snapshots(), NOW);
    return step(layer, "restore-" + name)
        .says("Roll back to snapshot " + name, "requested")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .guard(LxcGuards.isStopped(layer))
        .guard(isSnapshot(name))
        .guard(isAlone())
        .runs(
            Command.script(keep),
            Command.script(RootfsRestore.prepare(place(), path(name))),
            Command.script(RootfsRestore.swap(place())),
            new RootfsCustomization(layer, place().rootfs(), LxcEngine.range(layer, ids)).again())
        .check(isOrigin())
        .needs(Condition.stopped(layer.name(), node))
        .provides(Condition.ready(layer.name(), node))
        .build();
  }

  /** Clones a snapshot, or the current root file system. */
  Step cloneTo(Lxc copy, Optional<SnapshotName> from) {
    String source = from.map(this::path).orElse(place().rootfs());
    ContainerPaths to = ContainerPaths.of(copy, context.cluster());
    Optional<IdRange> ids = LxcEngine.range(layer, SubIdAllocation.choose(context));
    ContainerCreation creation = new ContainerCreation(copy, to, ids);
    return step(copy, "clone")
        .says(
            "Copy %s%s to %s"
                .formatted(
                    layer.name(),
                    from.map(name -> " from its snapshot " + name).orElse(""),
                    copy.name()),
            "requested")
        .guard(from.map(this::isSnapshot).orElse(isOrigin()))
        .guard(isAlone())
        .guard(LxcGuards.isAbsent("there is no container " + copy.name(), to.home()))
        .runs(
            creation.clearAway(),
            creation.directory(),
            Command.exec(
                "btrfs", "subvolume", "snapshot", "--", source, to.unfinished() + "/rootfs"),
            new RootfsCustomization(copy, to.unfinished() + "/rootfs", ids).asClone(),
            creation.finish())
        .check(LxcGuards.isSubvolume("the clone exists", to.rootfs()))
        .build();
  }
}
