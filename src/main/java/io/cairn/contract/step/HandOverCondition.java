package io.cairn.contract.step;

/**
 * The kinds of {@link Condition} that order the hand-over of a hand-built cluster, and its release.
 */
public enum HandOverCondition {
  PACKAGES_INSTALLED("packages installed for the hand-over"),
  LAYERS_CONVERTED("layers converted"),
  FOREIGN_NFS_STOPPED("former NFS server stopped"),
  UNITS_STARTED("units started"),
  FOREIGN_PACEMAKER_STOPPED("former Pacemaker stopped"),
  FOREIGN_PACEMAKER_RETIRED("former Pacemaker retired"),
  APPLIED("hand-over applied"),
  PREPARED("hand-over prepared"),
  FOREIGN_CONFIGURATION_KEPT("former configuration kept"),
  FOREIGN_RESOURCES_UNMANAGED("former resources unmanaged"),
  OWN_PACEMAKER_STOPPED("Cairn's Pacemaker stopped"),
  FOREIGN_NFS_STARTED("former NFS server started"),
  FOREIGN_FILES_RESTORED("former files restored"),
  FOREIGN_DRBD_SETTINGS_APPLIED("former DRBD settings applied"),
  INITRAMFS_REBUILT("initramfs rebuilt"),
  FOREIGN_PACEMAKER_STARTED("former Pacemaker started"),
  FOREIGN_PACEMAKER_MANAGES("former Pacemaker manages");

  private final String format;

  HandOverCondition(String format) {
    this.format = format;
  }

  public Condition reached() {
    return new Condition(this, format);
  }
}
