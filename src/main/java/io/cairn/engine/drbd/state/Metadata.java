package io.cairn.engine.drbd.state;

import io.cairn.graph.Drbd;
import io.cairn.graph.unit.Size;

/** The state of the DRBD metadata on a backing disk. */
public sealed interface Metadata {
  /**
   * The usable size of a disk with internal metadata, which takes one bit for each 4 KiB, rounded
   * up to 4 KiB, plus 36 KiB (User's Guide 8.4, "Estimating meta data size").
   */
  static Size left(Size disk) {
    long sectors = disk.sectors();
    return new Size(Math.max(0, sectors - Math.ceilDiv(sectors, 1L << 18) * 8 - 72) * 512);
  }

  /** The usable size of that resource's backing disk. */
  static Size left(Drbd resource, Size disk) {
    return resource.metadata().isPresent() ? disk : left(disk);
  }

  /**
   * The smallest external metadata device, in whole MiB: DRBD takes none below 1 MiB (drbd_nl.c,
   * drbd_adm_attach).
   */
  static Size external(Size disk) {
    return Size.mebibytes(Math.ceilDiv(disk.bytes() - left(disk).bytes(), 1L << 20));
  }

  /** No metadata: the disk was never part of a resource. */
  record None() implements Metadata {}

  /** The metadata was created, but never used. */
  record JustCreated() implements Metadata {}

  /** The metadata was used, and has a data generation. */
  record Used(GenerationIds ids) implements Metadata {}

  /** Unreadable for now, because the backing layer is not active on the node. */
  record OutOfReach() implements Metadata {}

  /**
   * Still at the former end of a grown disk, before the resize; found again when the resource comes
   * up.
   */
  record AtOldOffset() implements Metadata {}

  /**
   * No usable metadata, on a device whose data belongs to the declared upper layers. The resource
   * is yet to be inserted, and that data is its initial replica (see {@code
   * StackedResourceInsertion}).
   *
   * @param seen the surveyed state: none, just created, or out of reach
   */
  record ToInsert(Metadata seen) implements Metadata {}

  /** The metadata could not be read. */
  record Unknown(String why) implements Metadata {}

  /** Metadata in the format of DRBD 9, which only that version can use (drbdmeta-9.0(8)). */
  Metadata OF_NINE = new Unknown("metadata of DRBD 9");
}
