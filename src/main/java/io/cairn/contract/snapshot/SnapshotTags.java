package io.cairn.contract.snapshot;

import io.cairn.graph.name.ClusterName;
import io.cairn.graph.name.LayerName;

/**
 * The name and tags that identify an LVM volume as a snapshot taken by Cairn (lvm(8), "TAGS").
 * Several engines take snapshots, and each must recognize those of the others.
 */
public final class SnapshotTags {
  /** The tag of every snapshot, in addition to the cluster's tag. */
  public static final String TAG = "cairn-snapshot";

  /** The prefix of the tag that records when the snapshot was taken. */
  public static final String TAKEN = "cairn-taken:";

  /** The time in UTC, using only characters valid in a tag; expanded by the node's shell. */
  public static final String NOW = "$(date --utc +%Y-%m-%dT%H:%M:%SZ)";

  /**
   * The reserved name of the snapshot that the node takes before a resync makes its replica
   * inconsistent.
   */
  public static final SnapshotName BEFORE_RESYNC = new SnapshotName("before-resync");

  /** The additional tag of that snapshot, the only one that is removed automatically. */
  public static final String RESYNC = "cairn-before-resync";

  private SnapshotTags() {}

  /** The tag of every LVM object that Cairn created for the cluster. */
  public static String cluster(ClusterName cluster) {
    return "cairn:" + cluster;
  }

  /** The name of the snapshot's volume, which no layer can have. */
  public static String volume(LayerName of, SnapshotName name) {
    return of + "." + name;
  }
}
