package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.CacheGuards;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cache;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The recovery of a group that has lost a device with only clean caches. The caches are detached,
 * and the device is removed from the group without force (lvmcache(7), {@code vgreduce
 * --removemissing} of vgreduce(8)).
 *
 * <p>The device may also hold LVM's pool metadata spare, which has no data; the next pool creates a
 * new one.
 */
public record LostCacheDevice(VgLayers layers, NodeName node, Context context, LvmFacts facts) {
  private static final String MISSING = "[unknown]";
  private static final String SPARE = "_pmspare";

  /** Whether a device of the group is missing. */
  public boolean isLost() {
    return facts.group(layers.name()).filter(group -> group.missing() > 0).isPresent();
  }

  /** The reason why the device cannot be removed without loss; empty if it can. */
  public Optional<String> obstacle() {
    if (!layers.isManaged(facts)) {
      return Optional.of(layers.name() + " was not created by Cairn");
    }
    List<Lv> rest =
        onMissingDevice().stream()
            .filter(volume -> !volume.name().endsWith(SPARE))
            .filter(volume -> cached(volume).isEmpty())
            .toList();
    Optional<Lv> snapshot = rest.stream().filter(each -> each.origin().isPresent()).findFirst();
    if (snapshot.isPresent()) {
      return snapshot.map(this::withoutSnapshot);
    }
    List<String> others = rest.stream().map(Lv::name).toList();
    if (!others.isEmpty()) {
      return Optional.of(
          String.join(", ", others)
              + (others.size() == 1 ? " is" : " are")
              + " on the missing device, which therefore holds more than caches");
    }
    return caches().stream().flatMap(cache -> holdsBack(cache).stream()).findFirst();
  }

  private String withoutSnapshot(Lv snapshot) {
    return ("%1$s, a snapshot of %2$s, is on the missing device. %2$s can be activated again"
                + " once the snapshot is removed; on %3$s: ")
            .formatted(snapshot.name(), snapshot.origin().orElseThrow(), node)
        + "lvremove %s/%s".formatted(layers.name(), snapshot.name());
  }

  /** The volumes with any extents on the missing device. */
  private List<Lv> onMissingDevice() {
    return facts.volumes(layers.name()).stream()
        .filter(volume -> volume.devices().contains(MISSING))
        .toList();
  }

  /** The declared volume whose cache, attached or not, includes this part. */
  private Optional<LogicalVolume> cached(Lv part) {
    return layers.volumes().stream()
        .filter(
            volume ->
                part.name().equals(AttachedCache.nameBeforeAttach(volume))
                    || part.name().startsWith(AttachedCache.nameBeforeAttach(volume) + "_"))
        .findFirst();
  }

  private Set<LogicalVolume> caches() {
    return onMissingDevice().stream()
        .flatMap(part -> cached(part).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Optional<AttachedCache> there(LogicalVolume volume) {
    return facts
        .volume(layers.name(), volume.name().text())
        .flatMap(found -> AttachedCache.of(found, facts));
  }

  /** An lvconvert was interrupted between its two commits, see {@link CacheRepair}. */
  private Optional<Lv> half(LogicalVolume volume) {
    return facts
        .volume(layers.name(), volume.name() + "_corig")
        .filter(left -> left.type().equals("cache"))
        .filter(
            left ->
                left.pool().equals(Optional.of(AttachedCache.nameBeforeAttach(volume) + "_cpool")));
  }

  private Optional<String> holdsBack(LogicalVolume volume) {
    Optional<AttachedCache> there = there(volume);
    if (there.isEmpty() && half(volume).isPresent()) {
      return Optional.empty();
    }
    if (there.isEmpty()) {
      return Optional.of("the cache of " + volume.name() + " is unattached and incomplete");
    }
    // LVM reports no mode for an inactive cache. The declared mode stands in for it here; the
    // step's guard reads the real one from the metadata.
    boolean isWritethrough =
        there.get().shape().kind() == Cache.Kind.DM_CACHE
            && !there.get().isOtherThan(Cache.Mode.WRITETHROUGH)
            && (there.get().volume().cache().isPresent()
                || volume.cache().filter(cache -> cache.mode() == Cache.Mode.WRITEBACK).isEmpty());
    if (!there.get().isOurs()) {
      return Optional.of("the cache of " + volume.name() + " was not created by Cairn");
    }
    return isWritethrough
        ? Optional.empty()
        : Optional.of(
            volume.name()
                + " uses "
                + there.get().inWords()
                + ": the dirty data is on no other device");
  }

  /** The recovery steps; only valid without an {@link #obstacle}. */
  public List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    Set<LogicalVolume> caches = caches();
    caches.forEach(volume -> steps.add(detach(volume)));
    steps.add(reduce(caches));
    steps.add(activate());
    return List.copyOf(steps);
  }

  private static Condition detached(LogicalVolume volume, NodeName node) {
    return LayerCondition.LOST_CACHE_DETACHED.of(volume.name(), node);
  }

  private Condition reduced() {
    return LayerCondition.LOST_DEVICE_REMOVED.of(layers.name(), node);
  }

  private Step detach(LogicalVolume volume) {
    String target = layers.name() + "/" + volume.name();
    return Step.layer(volume.name(), "uncache", node)
        .says(
            "Detach the cache of " + volume.name() + ", whose device is missing",
            "the cache is writethrough, so all writes have also reached the origin device")
        .mark(PlanSymbol.CHANGE)
        .guard(isOursThoughMissing())
        .guard(isWritethrough(volume))
        .guard(onlyCachesAreLost(caches()))
        .runs(Command.exec("lvconvert", "--yes", "--uncache", "--", target), Command.SETTLE)
        .check(new CacheGuards(layers.name(), volume.name()).isGone())
        .check(isPlain(volume))
        .provides(detached(volume, node))
        .build();
  }

  private Step reduce(Set<LogicalVolume> caches) {
    Step.Builder step =
        Step.layer(layers.name(), "reduce", node)
            .says(
                "Remove the missing device from volume group " + layers.name(),
                "no logical volume uses the device any more")
            .mark(PlanSymbol.CHANGE)
            .guard(isOursThoughMissing())
            .guard(onlyCachesAreLost(Set.of()))
            .runs(removeSpare())
            .runs(Command.exec("vgreduce", "--removemissing", "--", layers.name().text()))
            .check(VgPlanner.guards(layers, context).isOurs())
            .provides(reduced());
    caches.forEach(volume -> step.needs(detached(volume, node)));
    return step.build();
  }

  private Step activate() {
    LvmGuards guards = VgPlanner.guards(layers, context);
    return Step.layer(layers.name(), "activate", node)
        .says(
            "Activate the logical volumes of " + layers.name(),
            "LVM does not activate logical volumes that have a missing device")
        .mark(PlanSymbol.CHANGE)
        .guard(guards.isOurs())
        .runs(LvmCommands.activateGroup(layers.name()), Command.SETTLE)
        .check(guards.isActive())
        .needs(reduced())
        .build();
  }

  private static final String SAYS_NOT =
      "sed -e '/find device with uuid/d' -e '/find all devices for LV/d' -e '/is missing PV/d' -e '/was missing/d'";

  private Guard isOursThoughMissing() {
    return Guard.that(
        layers.name() + " is managed by Cairn, and its only fault is a missing device",
        """
        said=$(LVM_SUPPRESS_FD_WARNINGS=1 vgs --noheadings --options vg_tags -- %1$s 2>&1) || { echo "$said"; exit 1; }
        said=$(printf '%%s\\n' "$said" | %2$s)
        case $said in *WARNING*) echo "$said"; exit 1 ;; esac
        set -- $said
        case ,${1-}, in *,%3$s,*) ;; *) echo "tags: ${1-}"; exit 1 ;; esac"""
            .formatted(layers.name(), SAYS_NOT, SnapshotTags.cluster(context.cluster().name())));
  }

  private Guard isWritethrough(LogicalVolume volume) {
    return is("segtype,cache_mode", volume.name().text(), "cache writethrough");
  }

  private Guard isPlain(LogicalVolume volume) {
    return is("segtype", volume.name().text(), "linear");
  }

  // ignores LVM's warning about the missing device, which is expected here
  private Guard is(String columns, String name, String wanted) {
    return Guard.that(
        "LVM reports " + name + " as " + wanted,
        Script.of(
                """
                said=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --all --noheadings --options @columns@ -- @vg@/@volume@ 2> /dev/null) || { echo 'lvs failed'; exit 1; }
                set -- $said
                [ "$*" = '@wanted@' ] || { echo "lvs reports: $*"; exit 1; }""")
            .withShell("columns", columns)
            .withShell("vg", layers.name())
            .withShell("volume", name)
            .withShell("wanted", wanted)
            .text());
  }

  /** The missing device holds only parts of these caches and LVM's spare. */
  private Guard onlyCachesAreLost(Set<LogicalVolume> caches) {
    String parts =
        caches.stream()
            .map(volume -> " | " + AttachedCache.nameBeforeAttach(volume) + "_*")
            .collect(Collectors.joining());
    return Guard.that(
        "the missing device holds "
            + (caches.isEmpty()
                ? "nothing"
                : "only the cache of "
                    + caches.stream()
                        .map(volume -> volume.name().text())
                        .collect(Collectors.joining(", "))),
        """
        said=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --all --noheadings --separator ' ' --options lv_name,devices -- %1$s 2> /dev/null) || { echo 'lvs failed'; exit 1; }
        printf '%%s\\n' "$said" | {
          while read -r name devices; do
            case $devices in *'[unknown]'*) ;; *) continue ;; esac
            name=${name#[}
            case ${name%%]} in *%2$s%3$s) ;; *) echo "$name is on the missing device"; exit 1 ;; esac
          done
        }"""
            .formatted(layers.name(), SPARE, parts));
  }

  /**
   * The spare holds no data. LVM removes it with the last pool, and keeps it while others exist.
   */
  private Command removeSpare() {
    return Command.script(
        """
        for name in $(lvs --all --noheadings --separator ' ' --options lv_name,devices -- %1$s 2> /dev/null |
            sed -n 's/^ *\\[\\(lvol[0-9]*%2$s\\)\\] .*\\[unknown\\].*/\\1/p'); do
          lvremove --yes -- %1$s/"$name"
        done"""
            .formatted(layers.name(), SPARE));
  }
}
