package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.Export;
import io.cairn.graph.Layer;
import io.cairn.graph.Manual;
import io.cairn.graph.Share;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;

/** The grammar of NFS exports, SMB shares and iSCSI targets. */
public final class ExportGrammar {
  private static final String STACK =
      """
      r0:   { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
      data: { type: ext4, over: r0, mount: /srv/data }
      ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
      """;

  private static final String GATE =
      "Drops packets to its port on the floating IP until the server is ready, and again before the server stops.";

  private static final Key OVER =
      LayerGrammar.overSeveral(
          "The file system on DRBD, and the floating IP for the clients.", "[data, ip]");

  private static final Key PATH =
      Key.optional(
          "path",
          new Shape.Text(TextRule.EXPORT_PATH),
          "the layer's name",
          "The exported directory, relative to the mount point; `.` is the whole file system.",
          "projects");

  static final LayerType NFS =
      new LayerType(
          "nfs",
          ProvidedKind.SERVICE,
          List.of(ProvidedKind.FILE_SYSTEM, ProvidedKind.ADDRESS),
          "An NFS export depends on a file system and a floating IP.",
          Form.of(
                  LayerGrammar.typeKey("nfs"),
                  OVER,
                  ShortFormGrammar.fileStorage(),
                  ShortFormGrammar.address(),
                  Key.required(
                      "clients",
                      new Shape.ListOf(TextRule.NFS_CLIENT),
                      "The addresses and networks that may mount the export.",
                      "[10.1.0.0/24]"),
                  PATH,
                  owner("The owner of the exported directory itself."),
                  Key.optional(
                      "options",
                      new Shape.ListOf(TextRule.NFS_OPTION),
                      "rw, root_squash",
                      "Options for all clients (exports(5)): `ro`, `no_root_squash`, `all_squash`, `anonuid`, `anongid`, `insecure`, `no_wdelay`, `sec=sys`.",
                      "[no_root_squash]"),
                  Key.optional(
                      "versions",
                      new Shape.ListOf(TextRule.NFS_VERSION),
                      "[4]",
                      "`[3, 4]` adds NFSv3. The same for all NFS exports.",
                      "[3, 4]"),
                  Key.optional(
                      "fsid",
                      new Shape.Text(TextRule.FSID),
                      "derived from the names of the cluster and the layer",
                      "The export's ID in its file handles. Set the former one to rename the layer while clients have it mounted. With 0, the export is `/` for NFSv4.",
                      "7"))
              .instead("over", ShortFormGrammar.STORAGE),
          new LayerPage(
              "NFS export",
              """
              A directory that the kernel's NFS server exports by NFSv4, and optionally NFSv3. File handles and locks survive a
              failover: see\s"""
                  + Manual.EXPORTS.file()
                  + ".",
              List.of(
                  "Installs nfs-kernel-server, and runs it only where the file system is mounted.",
                  "Keeps the server's record of its clients on the file system, and gives the server the same scope on all nodes.",
                  GATE),
              List.of(
                  "NFS exports on different DRBD resources: a node has one NFS server.",
                  "A node that already has entries in `/etc/exports`.",
                  "The option `async`, with which a failover loses acknowledged writes."),
              STACK + "home: { type: nfs, over: [data, ip], clients: [10.1.0.0/24] }\n"),
          ExportGrammar::nfs);

  static final LayerType SMB =
      new LayerType(
          "smb",
          ProvidedKind.SERVICE,
          List.of(ProvidedKind.FILE_SYSTEM, ProvidedKind.ADDRESS),
          "An SMB share depends on a file system and a floating IP.",
          Form.of(
                  LayerGrammar.typeKey("smb"),
                  OVER,
                  ShortFormGrammar.fileStorage(),
                  ShortFormGrammar.address(),
                  Key.required(
                      "users",
                      new Shape.ListOf(TextRule.SMB_USER),
                      "The users who may read and write the share. `cairn apply` asks for their passwords.",
                      "[accounting]"),
                  PATH,
                  owner(
                      "The owner of the shared directory, and of all files that the users create."))
              .instead("over", ShortFormGrammar.STORAGE),
          new LayerPage(
              "SMB share",
              """
              A directory that Samba shares under the layer's name, with the same users and passwords on all
              nodes: see\s"""
                  + Manual.EXPORTS.file()
                  + ".",
              List.of(
                  "Installs Samba, and runs smbd only where the file system is mounted.",
                  "Creates a locked system account for each user who has none.",
                  GATE),
              List.of(
                  "SMB shares on different DRBD resources: a node has one smbd.",
                  "A node whose Samba already has shares or users."),
              STACK.replace("/srv/data", "/srv/data, options: [sync]")
                  + "docs: { type: smb, over: [data, ip], users: [accounting] }\n"),
          ExportGrammar::smb);

  static final LayerType ISCSI =
      new LayerType(
          "iscsi",
          ProvidedKind.SERVICE,
          List.of(ProvidedKind.VOLUME, ProvidedKind.THIN, ProvidedKind.ADDRESS),
          "An iSCSI target depends on a logical volume and a floating IP. Directly on DRBD, the nodes would see the initiator's partitions and volumes on the backing disk.",
          Form.of(
                  LayerGrammar.typeKey("iscsi"),
                  LayerGrammar.overSeveral(
                      "A logical volume on DRBD, and the floating IP of the portal.", "[vol, ip]"),
                  ShortFormGrammar.address(),
                  Key.required(
                      "initiators",
                      new Shape.ListOf(TextRule.IQN),
                      "The initiators that may log in, as in their `/etc/iscsi/initiatorname.iscsi`.",
                      "[\"iqn.2026-01.com.example:host1\"]"),
                  Key.optional(
                      "chap",
                      new Shape.Text(TextRule.CHAP_USER),
                      "none; the initiator's name is enough",
                      "The user name for CHAP. `cairn apply` asks for its secret.",
                      "host1"),
                  Key.optional(
                      "iqn",
                      new Shape.Text(TextRule.IQN),
                      "iqn.2003-01.org.linux-iscsi.CLUSTER:LAYER",
                      "The name of the target.",
                      "\"iqn.2026-01.com.example:lun0\""),
                  Key.optional(
                      "serial",
                      new Shape.Text(TextRule.SERIAL),
                      "derived from the names of the cluster and the layer",
                      "The disk's serial number, from which its WWN is derived. Set the former one to rename the layer.",
                      "a1b2c3d4"))
              .elsewhere(
                  ShortFormGrammar.STORAGE,
                  "declare a DRBD resource, a volume group on it and a volume, and name the volume in 'over'"),
          new LayerPage(
              "iSCSI target",
              """
              A logical volume that the kernel's target (LIO) exports as LUN 0 of a target of its own: see\s"""
                  + Manual.EXPORTS.file()
                  + ".",
              List.of(
                  "Creates the target only where the volume is active, with the same serial number and WWN on all nodes.",
                  GATE),
              List.of(
                  "A volume that another layer is over.",
                  "A restore, or another volume in `over`, while an initiator is logged in.",
                  "SCSI reservations by an initiator, since they would be lost in a failover."),
              """
              r0:   { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
              vg:   { type: vg, over: r0 }
              vol:  { type: lv, over: vg, size: 10G }
              ip:   { type: vip, over: r0, network: lan, address: 10.1.0.30/24 }
              lun0: { type: iscsi, over: [vol, ip], initiators: ["iqn.2026-01.com.example:host1"] }
              """),
          ExportGrammar::iscsi);

  public static final List<LayerType> TYPES = List.of(NFS, SMB, ISCSI);

  private ExportGrammar() {}

  private static Key owner(String doc) {
    return Key.optional(
        "owner",
        new Shape.Text(TextRule.NUMERIC_OWNER),
        "nobody; an existing directory keeps its owner",
        doc,
        "\"1000:1000\"");
  }

  private static Layer nfs(LayerName name, Below over, Value.Fields layer) {
    List<Subnet> clients =
        FieldValues.texts(layer, "clients").stream().map(ExportGrammar::client).distinct().toList();
    return new Export(
        name,
        over,
        new Share.Nfs(
            directory(name, layer),
            clients,
            FieldValues.texts(layer, "options"),
            layer.word("fsid").map(Value.Word::text),
            listsVersion(layer, "3")));
  }

  private static Subnet client(String text) {
    return Subnet.parse(text)
        .map(Subnet::whole)
        .orElseGet(() -> Subnet.host(IpAddress.parse(text).orElseThrow()));
  }

  private static Layer smb(LayerName name, Below over, Value.Fields layer) {
    return new Export(
        name, over, new Share.Smb(directory(name, layer), FieldValues.texts(layer, "users")));
  }

  private static Layer iscsi(LayerName name, Below over, Value.Fields layer) {
    return new Export(
        name,
        over,
        new Share.Iscsi(
            layer.word("iqn").map(Value.Word::text),
            FieldValues.texts(layer, "initiators"),
            layer.word("chap").map(Value.Word::text),
            layer.word("serial").map(Value.Word::text)));
  }

  private static Share.Directory directory(LayerName name, Value.Fields layer) {
    return new Share.Directory(
        path(name.text(), layer), layer.word("owner").map(word -> Share.Owner.parse(word.text())));
  }

  /** The exported directory relative to the mount point, without a final slash. */
  public static String path(String name, Value.Fields layer) {
    return layer.word("path").map(word -> word.text().replaceFirst("/$", "")).orElse(name);
  }

  public static boolean listsVersion(Value.Fields layer, String version) {
    return FieldValues.texts(layer, "versions").contains(version);
  }
}
