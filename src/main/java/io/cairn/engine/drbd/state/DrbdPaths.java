package io.cairn.engine.drbd.state;

import io.cairn.contract.systemd.Units;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;

/** The paths and unit names of a resource on a node. */
public final class DrbdPaths {
  public static final String GLOBAL = "/etc/drbd.d/global_common.conf";
  public static final String MODULES = "/etc/modules-load.d/cairn-drbd.conf";
  public static final String SCRIPT = "/usr/local/lib/cairn/drbd.sh";
  public static final String RESYNC_SCRIPT = "/usr/local/lib/cairn/resync.sh";
  public static final String METADATA_SCRIPT = "/usr/local/lib/cairn/drbd-metadata.sh";
  public static final String SECRETS = "/var/lib/cairn/secrets";
  public static final String ROLES = "/var/lib/cairn/drbd";

  private DrbdPaths() {}

  public static String resource(LayerName resource) {
    return "/etc/drbd.d/" + resource + ".res";
  }

  public static String secret(LayerName resource) {
    return SECRETS + "/" + resource;
  }

  /** The role history on the node: one line with time and role for each change. */
  public static String roles(LayerName resource) {
    return ROLES + "/" + resource + ".roles";
  }

  /**
   * The marker of a growing backing disk: its path, and the size at whose end the metadata stays
   * until the resize.
   */
  public static String growing(LayerName resource) {
    return ROLES + "/" + resource + ".growing";
  }

  /** The record of which backing disk the external metadata describes. */
  public static String pairing(LayerName resource) {
    return ROLES + "/" + resource + ".pairing";
  }

  /** The script whose {@code up} attaches the resource's disk. */
  public static String upScript(Drbd resource) {
    return resource.metadata().isPresent() ? METADATA_SCRIPT : SCRIPT;
  }

  /** The marker of a rewritten resource file that is not applied yet. */
  public static String changed(LayerName resource) {
    return ROLES + "/" + resource + ".changed";
  }

  /** The holder marker as it was when the resource came up. */
  public static String oldMark(LayerName resource) {
    return ROLES + "/" + resource + ".old-mark";
  }

  /** The marker that keeps the resource down until all replicas have rolled back to a snapshot. */
  public static String restoring(LayerName resource) {
    return "/etc/systemd/system/" + upUnit(resource) + ".d/restore-not-ended.conf";
  }

  public static String upUnit(LayerName resource) {
    return Units.resourceUp(resource);
  }

  public static String bootUnit(LayerName resource) {
    return Units.own("boot", resource);
  }

  public static String primaryUnit(LayerName resource) {
    return "cairn-primary-" + resource + ".service";
  }

  public static String target(LayerName resource) {
    return Units.target(resource);
  }

  /** The directory in which {@code protect} records its progress. */
  public static String protection(LayerName resource) {
    return "/var/lib/cairn/protect/" + resource;
  }
}
