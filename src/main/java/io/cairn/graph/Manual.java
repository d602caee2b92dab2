package io.cairn.graph;

import java.util.regex.Matcher;

/**
 * The manual sections that messages refer to. As text, each is the path to open: {@code
 * docs/cluster-file.md} in a checkout, or the installed file if the property {@code cairn.docs}
 * names the manual's directory.
 *
 * <p>It is in this package because every package with messages may depend on it.
 */
public enum Manual {
  CLUSTER_FILE("cluster-file.md", "The cluster file"),
  MESSAGES("messages.md", "Messages"),
  DISK_WITH_DATA("troubleshooting.md", "A disk is not blank"),
  METADATA_DEVICE("external-metadata.md", "Replace a device"),
  BYPASSED_REPLICA("external-metadata.md", "A backing device was written to without DRBD"),
  SYSTEM_DISKS("system-disks.md", "Use the disks that hold the operating system"),
  EXPORTS("exports.md", "NFS, SMB and iSCSI exports"),
  BEFORE_RESYNC("snapshots.md", "Before a resync"),
  SOURCE_DIED("troubleshooting.md", "The other node died during a resync"),
  THIRD_COPY("disaster-recovery.md", "Three-node replication and disaster recovery"),
  THIRD_COPY_LATER("disaster-recovery.md", "Add a third replica"),
  SECOND_SERVER("recipes/one-server.md", "Add the second server"),
  WITHOUT_THIRD_COPY("disaster-recovery.md", "Remove the third replica"),
  OTHER_NODE("disaster-recovery.md", "Move a replica to another node");

  private final String page;
  private final String heading;

  Manual(String page, String heading) {
    this.page = page;
    this.heading = heading;
  }

  String page() {
    return page;
  }

  String heading() {
    return heading;
  }

  /** The path of the page, without the heading. */
  public String file() {
    return directory() + "/" + page;
  }

  /** The examples, which are installed beside the manual. */
  public static String examples() {
    return directory().replaceFirst("docs$", "examples");
  }

  /** A text that was generated in a checkout, with the paths of this installation's pages. */
  public static String withInstalledPaths(String text) {
    return text.replaceAll(
        "(?<![\\w/])docs(?=/[\\w/-]+\\.md)", Matcher.quoteReplacement(directory()));
  }

  private static String directory() {
    return System.getProperty("cairn.docs", "docs");
  }

  /** The page and the heading in it. */
  @Override
  public String toString() {
    return file() + ", \"" + heading + "\"";
  }
}
