package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.sizing.Overcommitment;
import io.cairn.engine.lvm.sizing.PoolExtensionPvs;
import io.cairn.engine.lvm.sizing.VgCapacity;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.PoolAutoextend;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.PoolMetadata;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The growth of one group on the node where it is active: first physical volumes whose device has
 * grown, then volumes, pools and thin volumes that are smaller than declared, all online
 * (pvresize(8), lvextend(8)). A size given as a percentage never causes growth.
 */
public record VolumeGrowth(VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    devices().ifPresent(steps::add);
    layers.volumes().forEach(volume -> volume(volume).ifPresent(steps::add));
    layers
        .pools()
        .forEach(pool -> pool(pool).or(() -> pendingAutoextend(pool)).ifPresent(steps::add));
    layers.thinVolumes().forEach(thin -> thin(thin).ifPresent(steps::add));
    return List.copyOf(steps);
  }

  /** The declared fixed size, rounded up to extents; empty if the layer has none. */
  public static Optional<Size> declared(Layer layer) {
    return layer.fixedSize().map(bytes -> Extents.holding(bytes).size());
  }

  /** Whether an existing pool grows, to its declared size or into the group's free space. */
  public boolean extendsPool(ThinPool pool) {
    return declared(pool).flatMap(wanted -> smaller(pool, wanted)).isPresent()
        || pendingAutoextend(pool).isPresent();
  }

  private Optional<Lv> smaller(Layer layer, Size wanted) {
    return facts
        .volume(layers.name(), layer.name().text())
        .filter(volume -> volume.size().compareTo(wanted) < 0);
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers, context);
  }

  private Step.Builder step(Layer layer, String intent, String why) {
    return Step.layer(layer.name(), "grow", node)
        .says(intent, why)
        .mark(PlanSymbol.CHANGE)
        .guard(guards().isOurs())
        .needs(context.belowGrown(layer, node))
        .needs(context.abovePrepared(layer, node))
        .needs(Condition.active(layers.name(), node), FilterPlanner.set(node))
        .needs(VgRepair.repaired(layers.name(), node), CachePlanner.freed(layers.name(), node))
        .provides(Condition.grown(layer.name(), node));
  }

  private Optional<Step> devices() {
    List<DevicePath> grown =
        context.cluster().allBelow(layers.group(), node).stream()
            .filter(this::hasGrown)
            .map(backing -> context.device(backing, node))
            .toList();
    if (grown.isEmpty()) {
      return Optional.empty();
    }
    String list = Shell.join(grown.stream().map(DevicePath::text).toList());
    Command resize = Command.script("pvresize -- " + list);
    return Optional.of(
        step(
                layers.group(),
                "Resize the physical volumes of " + layers.name(),
                list + " is or will be larger than its physical volume" + keptShares())
            .guard(guards().hasDevices(context.devicesBelow(layers.group(), node)))
            .runs(resize)
            .check(wholeDevices(grown))
            .build());
  }

  /** The volumes that do not get their percentage of the added space. */
  private String keptShares() {
    String names =
        Stream.<Layer>concat(layers.volumes().stream(), layers.pools().stream())
            .filter(layer -> layer.fixedSize().isEmpty())
            .map(layer -> layer.name().text())
            .filter(name -> facts.volume(layers.name(), name).isPresent())
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? ""
        : "; percentages are evaluated only once, so use 'cairn grow' to extend " + names;
  }

  private boolean hasGrown(Below.Backing backing) {
    return VgCapacity.grown(backing, layers.group(), node, context, facts).isPresent();
  }

  private static Guard wholeDevices(List<DevicePath> devices) {
    return Guard.that(
        "less than two extents of each device are outside the volume group",
        """
        for device in %s; do
          set -- $(LVM_SUPPRESS_FD_WARNINGS=1 pvs --noheadings --units b --nosuffix --options dev_size,pv_size -- "$device")
          [ $(($1 - $2)) -lt %d ] || { echo "$device has $1 bytes, but its physical volume has $2"; exit 1; }
        done"""
            .formatted(
                Shell.join(devices.stream().map(DevicePath::text).toList()),
                2 * Extents.SIZE.bytes()));
  }

  private Optional<Step> volume(LogicalVolume volume) {
    if (context.isConverted(volume, node)) {
      return Optional.empty();
    }
    return extend(
        volume,
        "logical volume",
        ExtentAllocation.place(volume.on(), node, context),
        () -> "the file declares " + volume.size() + left());
  }

  private Optional<Step> thin(ThinVolume volume) {
    return extend(
        volume,
        "thin volume",
        List.of(),
        () -> "the file declares " + volume.size() + promised(volume));
  }

  private Optional<Step> extend(
      Layer layer, String word, List<DevicePath> on, Supplier<String> why) {
    String name = layer.name().text();
    return declared(layer)
        .flatMap(
            wanted ->
                smaller(layer, wanted)
                    .map(
                        there ->
                            step(
                                    layer,
                                    "Extend %s %s/%s from %s to %s"
                                        .formatted(
                                            word,
                                            layers.name(),
                                            name,
                                            there.size().beside(wanted),
                                            wanted.beside(there.size())),
                                    why.get())
                                .guard(guards().isOurs(name, typeOf(there, layer)))
                                .runs(context.beforeItGrows(layer, node))
                                .runs(
                                    LvmCommands.extend(layers.name(), name, wanted, on),
                                    Command.SETTLE)
                                .check(guards().isMade(name, typeOf(there, layer), wanted))
                                .build()));
  }

  /** The volume's type when it grows, which is after an unwanted cache is detached. */
  private String typeOf(Lv there, Layer layer) {
    return layer instanceof LogicalVolume volume
            && ExtentAllocation.of(layers, node, context, facts)
                .map(allocation -> allocation.part(volume.name()))
                .filter(new CachePlanner(volume, layers, node, context, facts)::detaches)
                .isPresent()
        ? "linear"
        : there.type();
  }

  private String left() {
    return ExtentAllocation.of(layers, node, context, facts)
        .map(allocation -> "; " + allocation.summary())
        .orElse("");
  }

  private Optional<Step> pool(ThinPool pool) {
    return facts.volume(layers.name(), pool.name().text()).flatMap(there -> pool(pool, there));
  }

  private Optional<Step> pool(ThinPool pool, Lv there) {
    Optional<Size> data = declared(pool).filter(wanted -> there.size().compareTo(wanted) < 0);
    Optional<Size> metadata = metadata(pool, there);
    if (data.isEmpty() && metadata.isEmpty()) {
      return Optional.empty();
    }
    String name = pool.name().text();
    List<String> what = new ArrayList<>();
    List<String> why = new ArrayList<>();
    List<Command> commands = new ArrayList<>();
    List<Guard> checks = new ArrayList<>();
    metadata.ifPresent(
        wanted -> {
          Size has = there.metadata().orElseThrow();
          what.add(
              "%s from %s to %s"
                  .formatted(
                      data.isPresent() ? "its metadata" : "the metadata of thin pool " + name,
                      has.beside(wanted),
                      wanted.beside(has)));
          pool.metadata().ifPresent(size -> why.add(size + " for metadata"));
          commands.add(LvmCommands.extendMetadata(layers.name(), name, wanted));
          checks.add(guards().hasMetadata(name, wanted));
        });
    data.ifPresent(
        wanted -> {
          Size has = there.size();
          what.addFirst(
              "thin pool " + name + " from " + has.beside(wanted) + " to " + wanted.beside(has));
          why.addFirst(pool.size().toString());
          commands.add(
              LvmCommands.extend(
                  layers.name(), name, wanted, ExtentAllocation.place(pool.on(), node, context)));
        });
    Step.Builder step =
        step(
                pool,
                "Extend " + String.join(", and ", what),
                (why.isEmpty()
                        ? "the number of chunks requires more metadata space"
                        : "the file declares " + String.join(" and ", why))
                    + left())
            .guard(guards().isOurs(name, "thin-pool"))
            .runs(commands)
            .check(guards().isMade(name, "thin-pool", data.orElse(there.size())));
    checks.forEach(step::check);
    return Optional.of(step.build());
  }

  /** Runs the autoextend step that failed earlier for lack of free space. */
  private Optional<Step> pendingAutoextend(ThinPool pool) {
    String name = pool.name().text();
    return facts
        .volume(layers.name(), name)
        .map(there -> new PoolAutoextend(pool, there))
        .filter(growth -> growth.isDue() && growth.step().compareTo(free()) <= 0)
        .filter(growth -> isFreeFor(pool, growth.step()))
        .map(
            growth ->
                step(
                        pool,
                        "Extend thin pool " + name + " by " + growth.step(),
                        "the pool is more than %s full, and the volume group has enough free space"
                            .formatted(pool.autoExtend().at()))
                    .guard(guards().isOurs(name, "thin-pool"))
                    .runs(LvmCommands.extendAsDeclared(layers.name(), name))
                    .check(guards().isAtMost(pool.name(), pool.autoExtend().at().value()))
                    .build());
  }

  /** A pool that is pinned to some devices cannot use the others. */
  private boolean isFreeFor(ThinPool pool, Size step) {
    PoolExtensionPvs place = new PoolExtensionPvs(layers.name(), pool.name(), facts);
    return !PoolExtensionPvs.isLimited(pool, layers, node, context)
        || place.free().filter(free -> free.size().compareTo(step) >= 0).isPresent();
  }

  /**
   * The group's free space, plus the growth of its devices, minus the volumes yet to be created.
   */
  private Size free() {
    Extents gained =
        facts
            .group(layers.name())
            .flatMap(
                group ->
                    VgCapacity.of(layers.group(), node, context, facts)
                        .map(capacity -> capacity.total().without(group.total()))
                        .map(group.free()::plus))
            .orElse(Extents.NONE);
    return ExtentAllocation.of(layers, node, context, facts)
        .map(ExtentAllocation::left)
        .filter(left -> left.compareTo(gained) < 0)
        .orElse(gained)
        .size();
  }

  private static Size larger(Size wanted, Lv there) {
    return wanted.compareTo(there.size()) > 0 ? wanted : there.size();
  }

  /**
   * The wanted metadata size, if the pool has less: as declared, else as its chunk size requires.
   * The metadata of a pool sized by percentage grows with the pool automatically.
   */
  private static Optional<Size> metadata(ThinPool pool, Lv there) {
    return pool.metadata()
        .or(
            () ->
                declared(pool)
                    .map(
                        data ->
                            PoolMetadata.ofThinPool(
                                data, there.chunk().orElseGet(() -> PoolMetadata.chunkOf(data)))))
        .map(size -> Extents.holding(size).size())
        .filter(size -> there.metadata().filter(has -> has.compareTo(size) < 0).isPresent());
  }

  private String promised(ThinVolume volume) {
    return layers.pools().stream()
        .filter(pool -> layers.thinVolumes(pool).contains(volume))
        .flatMap(pool -> poolSize(pool).map(of -> new Overcommitment(layers.thinVolumes(pool), of)))
        .flatMap(sum -> sum.inWords().stream())
        .findFirst()
        .map(words -> "; " + words)
        .orElse("");
  }

  private Stream<Size> poolSize(ThinPool pool) {
    return facts.volume(layers.name(), pool.name().text()).stream()
        .map(there -> larger(declared(pool).orElse(there.size()), there));
  }
}
