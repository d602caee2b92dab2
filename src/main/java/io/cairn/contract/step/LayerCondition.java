package io.cairn.contract.step;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;

/** The kinds of {@link Condition} about a layer on one node. */
public enum LayerCondition {
  READY("%s ready on %s"),
  GROWN("%s grown on %s"),
  SHRUNK("%s shrunk on %s"),
  PREPARED_FOR_GROWTH("%s prepared for growth on %s"),
  CAN_RELEASE_BACKING("%s can let go on %s"),
  ACTIVE("%s active on %s"),
  STOPPED("%s stopped on %s"),
  HELD("%s held on %s"),
  BACKING_RELEASED("%s let go on %s"),
  READY_FOR_INSERTION("%s ready to be put in on %s"),
  GONE("%s gone from %s"),
  WIPED("%s wiped on %s"),
  METADATA_WIPED("external metadata of %s wiped on %s"),
  CONFIGURED("%s configured on %s"),
  RELEASED("%s released on %s"),

  // address
  PREFERRED("%s prefers %s"),

  // drbd
  BACKING_SIZE_KNOWN("%s told of its disk on %s"),
  UP("%s up on %s"),
  DOWN("%s down on %s"),
  METADATA_OFFSET_NOTED("end of %s noted on %s"),
  UP_TO_DATE("%s up to date on %s"),
  SHARED_SECRET("secret of %s on %s"),
  METADATA("metadata of %s on %s"),
  SOURCE_PROVED("%s known to be current on %s"),
  SOURCE_READ("%s readable on %s"),
  START_ALONE_REVOKED("%s needs its peer to start on %s"),
  DISCONNECTED("%s disconnected on %s"),

  // filesystem
  CLAIMED("%s claimed on %s"),

  // gluster
  JOINED("%2$s knows %1$s"),
  BRICK_DIRECTORY("%s has its folder on %s"),

  // lvm
  FREED_OF_CACHES("%s freed of caches on %s"),
  OLD_CACHE_DETACHED("%s without its old cache on %s"),
  LOST_CACHE_DETACHED("%s without its lost cache on %s"),
  LOST_DEVICE_REMOVED("%s without its lost device on %s"),
  CREATED("%s made on %s"),
  REMOVED("%s removed on %s"),
  PREPARED("%s prepared on %s"),
  REPAIRED("%s mended on %s"),
  EVENED("%s evened on %s"),

  // lxc
  UNPACKED("%s unpacked on %s"),
  BOOTED("%s booted on %s"),

  // machine
  WRITTEN("%s written on %s"),

  // raid
  REBUILT("%s rebuilt on %s"),
  MIRROR_EXTENDED("%s has its further copies on %s"),
  UNMADE("%s unmade on %s"),
  RESHAPED("%s reshaped on %s"),

  // service
  FILES_VERIFIED("%s works with its files on %s"),
  SECRETS_UPLOADED("%s has its secrets on %s"),
  SECRETS_RECORDED("%s has its secrets recorded on %s"),
  LOCALES_GENERATED("%s has its locales on %s"),
  INSTALLED("%s installed on %s"),

  // snapshot
  SNAPSHOT_SCHEDULE_ENDED("no snapshots of %s by schedule on %s");

  private final String format;

  LayerCondition(String format) {
    this.format = format;
  }

  public Condition of(LayerName layer, NodeName node) {
    return new Condition(this, format.formatted(layer, node), layer, node);
  }
}
