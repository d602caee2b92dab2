package io.cairn.cluster.reference;

import io.cairn.cluster.grammar.BackupGrammar;
import io.cairn.cluster.grammar.FailoverGrammar;
import io.cairn.cluster.grammar.Grammar;
import io.cairn.cluster.grammar.LayerGrammar;
import io.cairn.cluster.grammar.NotifyGrammar;
import io.cairn.cluster.grammar.TunnelGrammar;
import io.cairn.cluster.grammar.UpsGrammar;
import java.util.stream.Collectors;

/** The page about the cluster file as a whole. */
final class FilePage {
  /** A whole file; a test reads it. */
  static final String EXAMPLE =
      """
      cluster: erp
      nodes:
        node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
        node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
      networks:
        replication: { subnet: 10.0.254.0/30, interface: eth1 }
        lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0, gateway: 10.1.0.1 }
      layers:
        r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
        store1: { type: btrfs, over: r0, mount: /srv/store1 }
        mysql: { type: lxc, over: store1, image: debian/13, network: lan, address: 10.1.0.20/24 }
      failover: manual
      """;

  private static final String OVER =
      """
      ## Over

      `over` names the layers or disks that a layer is built on:

      ```yaml
      over: r0                                   # another layer, by its name
      over: /dev/disk/by-id/virtio-store1        # a disk, by its path
      over: { node1: disk1, node2: /dev/disk/by-id/virtio-store2 }   # a different device on each node
      over: [hdd, ssd]                           # several devices, for an array or a volume group
      ```

      Name disks by `/dev/disk/by-id/`. `/dev/sdb` can be a different disk after a reboot, so such a name gets
      a warning. A layer is built on all nodes of the layer below, unless
      `nodes` says otherwise.

      ## Sizes and names

      - Sizes are binary and carry a unit: `10G` is 10 GiB, and so are `10 GiB`, `10Gi` and `10g`. `K`,
        `M`, `G`, `T` and `P` are known, and fractions, as in `1.5G`. `10GB` is refused, because it can
        mean a power of 1000 or of 1024.
      - A percentage refers to the volume group's free space after all fixed-size volumes and their
        metadata are allocated. The percentages in a group add up to at most 100,
        and their order does not matter. A thin pool's metadata is part of its percentage. A percentage
        is evaluated once, when the volume is created: `cairn grow` extends the volume, and replaces the
        percentage with the new size.
      - A node's name is its host name (`uname -n`). A DRBD resource, a partition and a container get
        the name of their layer.
      - Names are case-sensitive.
      - The file is YAML 1.2; anchors, aliases and merge keys work. A name that looks like a number needs
        quotes. `yes`, `no`, `on` and `off` are read as `true` and `false`: a key that takes a name or a
        command refuses them without quotes. A number may be in quotes. `cairn explain LAYER` shows how each value was read.
      - A list of names or options may be one string: `options: "noatime,nodev"`. In braces it needs the
        quotes, or brackets, because there a comma ends a value.
      - A command has up to 4000 characters: one line for `sh`, which may be a folded block (`>`), or a
        [script](scripts.md) that begins with `#!`.
      - A `unit` without a suffix is a service: `postgresql` is `postgresql.service`.
      - A network may have a netmask (`10.1.0.0/255.255.255.0`), and an address the prefix length of its
        network. `networks`, `layers`, `lab`, `options` and `snapshots` may be empty.
      - Aliases may expand to at most a million values.
      - The file is at most 4 MiB of UTF-8 or UTF-16. In any other encoding, only comments may contain
        non-ASCII characters.
      - The file contains no secrets: Cairn generates them on the nodes.

      ## In an editor

      A JSON Schema provides completion and validation in editors. The package installs it in
      `/usr/share/cairn/schema/`, and the source tree has it in `schema/`. Editors with the YAML language server
      find it through a first line:

      ```yaml
      # yaml-language-server: $schema=/usr/share/cairn/schema/cluster.json
      ```

      The schema validates each value on its own. `cairn check` also validates how values fit together.
      """;

  private static final String REPOSITORIES =
      """

      `to` takes these forms of a restic repository, with or without a trailing slash:

      | form | meaning |
      |---|---|
      | `sftp:cairn@backup.example.com:/srv/cairn` | SFTP, absolute path. With a user, `sftp:` may be left out |
      | `sftp:cairn@backup.example.com:cairn` | SFTP, relative to the user's home directory |
      | `sftp://cairn@backup.example.com:2222//srv/cairn` | SFTP with a port; with a single slash the path is relative |
      | `sftp://cairn@[fd00::9]//srv/cairn` | SFTP to an IPv6 address |
      | `rest:https://cairn@backup.example.com:8000/cairn` | restic's REST server; user, port and path are optional, a password is refused |
      | `s3:s3.example.com/bucket/prefix` | S3 over HTTPS |
      | `s3:http://10.1.0.9:9000/bucket` | S3 with its scheme and port |
      | `/mnt/backup`, `local:/mnt/backup` | a directory that every node has mounted |

      restic's other backends, such as `b2:` and `rclone:`, are not supported. A directory in a file system that is backed
      up is refused (FILE-103). A repository on a node with such data gets a warning (FILE-104).
      """;

  private FilePage() {}

  static String text() {
    return PageWriter.made()
        + "# The cluster file\n\nThe cluster file declares the desired state. `cairn check` reports all errors at once,"
        + " each with its location and a fix: [messages.md](messages.md) lists them by code.\n\n"
        + PageWriter.code(EXAMPLE)
        + "\n## Keys\n\n"
        + PageWriter.keys(Grammar.FILE)
        + "\n## A node\n\n"
        + PageWriter.keys(Grammar.NODE)
        + "\n## A fence device\n\nThe mapping of a node's `fence` has one of `redfish`, `ipmi`, `libvirt` and `proxmox`."
        + " [high-availability.md](high-availability.md) explains fencing.\n\n"
        + PageWriter.keys(FailoverGrammar.DEVICE)
        + "\n## A network\n\n"
        + PageWriter.keys(Grammar.NETWORK)
        + "\nThe keys of `wireguard`:\n\n"
        + PageWriter.keys(TunnelGrammar.WIREGUARD)
        + "\n## A layer\n\nA layer's `type` determines its keys:\n\n"
        + types()
        + "\n### Common keys\n\nThe page of each type says which of these keys it takes.\n\n"
        + PageWriter.keys(PageWriter.COMMON_KEYS)
        + "\n"
        + OVER
        + "\n## Backup\n\n[backup.md](backup.md) explains backups and restores.\n\n"
        + PageWriter.keys(BackupGrammar.BACKUP)
        + "\nThe keys of `keep`:\n\n"
        + PageWriter.keys(BackupGrammar.KEEP)
        + REPOSITORIES
        + "\n## Alerts\n\nThe keys of `notify`. [monitoring.md](monitoring.md#alerts) lists the events.\n\n"
        + PageWriter.keys(NotifyGrammar.NOTIFY)
        + "\n## UPS\n\nThe keys of `ups`. [planned-work.md](planned-work.md#shut-down-on-a-low-battery) describes the shutdown.\n\n"
        + PageWriter.keys(UpsGrammar.UPS)
        + "\n## An OpenStack cloud\n\nWith `provider: { openstack: ... }` Cairn [creates the nodes](openstack.md).\n\n"
        + PageWriter.keys(Grammar.OPENSTACK)
        + "\nThe keys of a cloud volume:\n\n"
        + PageWriter.keys(Grammar.VOLUME)
        + "\n## Memory\n\n"
        + PageWriter.keys(FailoverGrammar.MEMORY_FORM)
        + "\n## The lab\n\n"
        + PageWriter.keys(Grammar.LAB);
  }

  private static String types() {
    return LayerGrammar.TYPES.stream()
            .map(
                type ->
                    "- ["
                        + type.preferredSpelling()
                        + "]("
                        + PageWriter.path(type)
                        + "): "
                        + type.page().title())
            .collect(Collectors.joining("\n"))
        + "\n\nNot supported yet: "
        + String.join(", ", LayerGrammar.LATER)
        + ".\n";
  }
}
