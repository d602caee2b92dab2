package io.cairn.manual;

import io.cairn.view.explain.MessageHelp;
import java.util.List;
import java.util.Map;

/** The index of all messages: their codes and titles. */
final class MessagesPage {
  private static final String HEAD =
      """
      <!-- Written from the source and its test cases; a test fails when it differs. -->

      # Messages

      This page lists the messages by code. To read the reason for one, and its fix, run `cairn explain DRBD-25`; that needs no
      cluster file. An *error* blocks `apply`. A *warning* or a *note* does not.

      `cairn check` shows each FILE message with its line. An editor with the [schema](cluster-file.md#in-an-editor) marks FILE-10 to
      FILE-19 while you type.
      """;

  /** A test fails if a catalogue has one of these codes again. */
  static final String RETIRED =
      """

      FILE-112 (stacked resource on NICs with different names) is retired: Cairn accepts such files. The code is not reused.
      """;

  private static final Map<String, String> GROUPS =
      Map.ofEntries(
          Map.entry("ADDRESS", "floating IPs"),
          Map.entry("ADOPT", "health check of a cluster that Cairn did not build"),
          Map.entry("CLOUD", "OpenStack resources"),
          Map.entry("DISK", "disks and partitions"),
          Map.entry("DRBD", "replication"),
          Map.entry("FILE", "the cluster file"),
          Map.entry("FS", "file systems"),
          Map.entry("BACKUP", "backups"),
          Map.entry("FW", "firewall"),
          Map.entry("GL", "GlusterFS volumes"),
          Map.entry("HA", "automatic failover"),
          Map.entry("KVM", "virtual machines"),
          Map.entry("LUKS", "encrypted devices"),
          Map.entry("LVM", "volume groups, volumes, pools, caches"),
          Map.entry("LXC", "containers"),
          Map.entry("NET", "networks"),
          Map.entry("WG", "WireGuard networks"),
          Map.entry("NOTIFY", "alerts"),
          Map.entry("REHEARSAL", "rehearsals on the standby"),
          Map.entry("TIMER", "scheduled jobs"),
          Map.entry("PROTECT", "a running server that becomes a pair"),
          Map.entry("UPS", "the UPS"),
          Map.entry("NODE", "nodes"),
          Map.entry("RAID", "RAID arrays"),
          Map.entry("SERVICE", "services"),
          Map.entry("COMPOSE", "Compose applications"),
          Map.entry("EXPORT", "NFS, SMB and iSCSI exports"),
          Map.entry("SNAP", "scheduled snapshots"),
          Map.entry("STATE", "stopped and paused layers"));

  private MessagesPage() {}

  static String text(List<MessageHelp> messages) {
    StringBuilder page = new StringBuilder(HEAD).append(RETIRED);
    String group = "";
    for (MessageHelp message : messages) {
      if (!message.group().equals(group)) {
        group = message.group();
        page.append("\n## ").append(group).append(": ").append(GROUPS.get(group)).append("\n\n");
      }
      page.append("- ").append(message.code()).append(": ").append(message.title()).append('\n');
    }
    return page.toString();
  }
}
