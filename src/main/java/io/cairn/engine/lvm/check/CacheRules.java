package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.plan.LostCacheDevice;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cache;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The checks for a volume's cache that cannot be brought to its declared state. */
record CacheRules(
    LogicalVolume volume, VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  List<Finding> findings(Lv observed) {
    return AttachedCache.of(observed, facts).flatMap(this::finding).stream().toList();
  }

  private Optional<Finding> finding(AttachedCache there) {
    if (there.shape().isBroken()) {
      return Optional.of(broken(there));
    }
    if (!there.isOurs()) {
      return isAsDeclared(there) ? Optional.empty() : Optional.of(notOurs(there));
    }
    return hasFailed(there.volume()) ? Optional.of(failed(there)) : Optional.empty();
  }

  // a missing device makes the volume partial; the cache reports its own failures
  private static boolean hasFailed(Lv cached) {
    return !cached.health().isEmpty() && !cached.health().equals("partial");
  }

  private boolean isAsDeclared(AttachedCache there) {
    return volume
        .cache()
        .filter(cache -> cache.kind() == there.shape().kind())
        .filter(cache -> !there.isOtherThan(cache.mode()))
        .isPresent();
  }

  private String wanted() {
    return volume.cache().map(CacheRules::word).orElse("no cache");
  }

  private static String word(Cache cache) {
    return switch (cache.kind()) {
      case DM_CACHE -> "cache " + cache.mode().name().toLowerCase(Locale.ROOT);
      case DM_WRITECACHE -> "writecache";
    };
  }

  private String target() {
    return layers.name() + "/" + volume.name();
  }

  private Finding notOurs(AttachedCache there) {
    return Finding.error(Code.LVM_FOREIGN_CACHE)
        .at(Location.on(node, target()))
        .saw(there.inWords() + " in " + there.pool(), wanted())
        .because(
            "Cairn does not remove a cache that it did not create.",
            "Declare the existing cache, or flush and detach it:\n  lvconvert --uncache "
                + target());
  }

  /** The dirty blocks of a failed cache exist nowhere else. */
  private Finding broken(AttachedCache there) {
    boolean holdsBack = there.isOtherThan(Cache.Mode.WRITETHROUGH);
    boolean isKnown =
        there.shape().kind() == Cache.Kind.DM_WRITECACHE || there.volume().cache().isPresent();
    return Finding.error(Code.LVM_CACHE_MISSING)
        .at(Location.on(node, target()))
        .saw(there.inWords() + " in " + there.pool() + ", with a missing device", wanted())
        .because(
            !isKnown
                ? "If this is a writeback cache, its dirty data is lost without the device."
                : holdsBack
                    ? "This is a writeback cache: its dirty data is on no other device."
                    : "All writes have also reached the origin device: no data is lost.",
            new LostCacheDevice(layers, node, context, facts).obstacle().isEmpty()
                ? "Detach the cache, which needs no --force, and remove the device from the volume"
                    + " group:\n  cairn replace "
                    + node
                    + " "
                    + layers.name()
                : "Reconnect the device. Without it, LVM detaches the cache only with --force,"
                    + " which may corrupt the data on "
                    + volume.name()
                    + ": make sure you have a backup first. To see the cache mode:\n  lvs --options"
                    + " cache_mode,cache_dirty_blocks "
                    + target());
  }

  private Finding failed(AttachedCache there) {
    return Finding.error(Code.LVM_CACHE_FAILED)
        .at(Location.on(node, target()))
        .saw(there.volume().health(), "a cache that reports its dirty blocks")
        .because(
            "LVM would detach the cache without flushing it, and without a warning.",
            "Check the kernel's status of the cache, and repair it (lvmcache(7), lvconvert"
                + " --repair):\n  dmsetup status "
                + LvmPaths.mappedGroup(layers.name())
                + volume.name().text().replace("-", "--"));
  }
}
