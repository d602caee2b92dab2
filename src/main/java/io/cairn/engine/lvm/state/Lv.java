package io.cairn.engine.lvm.state;

import io.cairn.contract.fact.PreviousNames.Rename;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A logical volume as lvs(8) shows it.
 *
 * @param type the type of its first segment: linear, cache, cache-pool, thin-pool, thin, ...
 * @param attributes the ten characters of {@code lv_attr}
 * @param pool its thin pool or cache pool
 * @param metadata the metadata size of a pool
 * @param chunk of a pool or a cached volume
 * @param profile its metadata profile (lvm.conf(5))
 * @param cache its dm-cache statistics; empty if it has no cache or is inactive
 * @param writecache its dm-writecache state; empty if it has none or is inactive
 * @param devices its physical volumes, or the names of the volumes that it is built from
 */
public record Lv(
    String group,
    String name,
    String uuid,
    Visibility visibility,
    String type,
    Size size,
    String attributes,
    Set<String> tags,
    Optional<String> pool,
    Optional<String> origin,
    Optional<Size> metadata,
    Optional<Size> chunk,
    Fill fill,
    Optional<CacheUse> cache,
    Optional<WritecacheUse> writecache,
    String health,
    Monitoring monitoring,
    Optional<String> profile,
    List<String> devices) {
  public Lv {
    tags = Set.copyOf(tags);
    devices = List.copyOf(devices);
  }

  /** The visibility of a volume; an internal one, such as a pool's data, is part of another. */
  public enum Visibility {
    VISIBLE,
    INTERNAL
  }

  /** The state of monitoring by dmeventd(8). */
  public enum Monitoring {
    WATCHED,
    NOT_WATCHED,
    /** There is nothing to monitor. */
    UNDEFINED
  }

  /**
   * The usage in percent; empty if it does not apply or the volume is inactive.
   *
   * @param data used space of a pool or cache; mapped space of a thin volume
   */
  public record Fill(Optional<Double> data, Optional<Double> metadata) {}

  /**
   * The statistics of a cache since its activation.
   *
   * @param mode writethrough, writeback
   * @param policy the kernel's policy: smq, or cleaner, which only writes back
   * @param dirty blocks that are not on the slow device yet
   */
  public record CacheUse(
      String mode,
      String policy,
      long blocks,
      long used,
      long dirty,
      long readHits,
      long readMisses,
      long writeHits,
      long writeMisses) {
    /** The read hit rate, in percent; empty if there were no reads. */
    public Optional<Long> readHitPercent() {
      return percent(readHits, readMisses);
    }

    /** The write hit rate, in percent; empty if there were no writes. */
    public Optional<Long> writeHitPercent() {
      return percent(writeHits, writeMisses);
    }

    private static Optional<Long> percent(long hits, long misses) {
      return hits + misses == 0 ? Optional.empty() : Optional.of(hits * 100 / (hits + misses));
    }
  }

  /**
   * The state of a dm-writecache.
   *
   * @param held the data that is not on the slow device yet
   * @param isCleaning whether it only writes back
   */
  record WritecacheUse(Size held, boolean isCleaning) {}

  /** This volume with the declared names, for itself and for the volumes that it refers to. */
  Lv withNewNames(List<Rename> names) {
    Lv named = this;
    for (Rename rename : names) {
      if (group.equals(rename.group().text())) {
        named = named.named(rename);
      }
    }
    return named;
  }

  /** An internal volume is named after its owner, a snapshot after its origin. */
  private Lv named(Rename rename) {
    String own =
        visibility == Visibility.INTERNAL
            ? rename.follow(name, "_")
            : tags.contains(SnapshotTags.TAG) ? rename.follow(name, ".") : exactly(name, rename);
    return new Lv(
        group,
        own,
        uuid,
        visibility,
        type,
        size,
        attributes,
        tags,
        pool.map(it -> exactly(it, rename)),
        origin.map(it -> exactly(it, rename)),
        metadata,
        chunk,
        fill,
        cache,
        writecache,
        health,
        monitoring,
        profile,
        devices);
  }

  private static String exactly(String name, Rename rename) {
    return name.equals(rename.was().text()) ? rename.name().text() : name;
  }

  /** Whether the volume has the cling allocation policy (third character of the attributes). */
  public boolean clings() {
    return attributes.length() > 2 && "lL".indexOf(attributes.charAt(2)) >= 0;
  }

  /**
   * Whether the volume is a snapshot that overflowed and is invalid (lvs(8), fifth character of the
   * attributes).
   */
  public boolean isLost() {
    return attributes.length() > 4 && "IS".indexOf(attributes.charAt(4)) >= 0;
  }

  /** Whether the volume is active (lvs(8), fifth character of the attributes). */
  public boolean isActive() {
    return attributes.length() > 4 && attributes.charAt(4) == 'a';
  }

  /** Whether the volume occupies extents directly; an internal volume does, its owner does not. */
  public boolean occupiesExtents() {
    return devices.stream().anyMatch(device -> device.startsWith("/") || device.startsWith("["));
  }

  boolean isNamed(String groupName, String volumeName) {
    return group.equals(groupName) && name.equals(volumeName);
  }
}
