package io.cairn.engine.lvm.state;

import io.cairn.contract.step.CreationMarker;
import io.cairn.graph.name.LayerName;

/** The paths of Cairn's LVM files on a node. */
public final class LvmPaths {
  public static final String LOCAL = "/etc/lvm/lvmlocal.conf";
  public static final String PROFILES = "/etc/lvm/profile";
  public static final String SCRIPT = "/usr/local/lib/cairn/lvm.sh";

  /** The script that activates Cairn's volumes in existing groups. */
  public static final String EXISTING_SCRIPT = "/usr/local/lib/cairn/lvm-existing.sh";

  private LvmPaths() {}

  /** The path of a pool's profile (lvm.conf(5), "profiles"), which the pool's metadata names. */
  public static String profile(LayerName pool) {
    return PROFILES + "/" + profileName(pool) + ".profile";
  }

  public static String profileName(LayerName pool) {
    return "cairn-" + pool;
  }

  /**
   * The marker that lists the devices proved blank for a volume group. It exists from before the
   * first physical volume is created until the group exists. Only an orphan physical volume listed
   * in it counts as created by Cairn.
   */
  public static CreationMarker started(LayerName group) {
    return new CreationMarker("/var/lib/cairn/lvm/" + group + ".started");
  }

  /** The common prefix of the device mapper paths of the group's volumes. */
  public static String mappedGroup(LayerName group) {
    return "/dev/mapper/" + group.text().replace("-", "--") + "-";
  }
}
