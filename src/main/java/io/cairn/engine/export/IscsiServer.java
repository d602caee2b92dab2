package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.contract.Requirements;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Export;
import io.cairn.graph.Layer;
import io.cairn.graph.Share;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The targets of the kernel's LIO behind one floating IP. */
record IscsiServer(ExportServer server) implements Protocol {

  @Override
  public Requirements requirements() {
    return new Requirements(List.of("nftables"), List.of("iscsi_target_mod", "target_core_iblock"));
  }

  @Override
  public List<ManagedFile> configuration() {
    String rules = server.exports().stream().map(this::rule).collect(Collectors.joining());
    return List.of(
        ManagedFile.whole("/etc/udev/rules.d/61-cairn-" + server.name() + ".rules", rules));
  }

  /**
   * The node must not assemble an array, activate a volume group or scan a Btrfs that an initiator
   * has put into its LUN, nor do so in a snapshot. Their rules follow this one, and all test the
   * signature that blkid found.
   */
  private String rule(Export export) {
    Layer volume = server.storage(export);
    Layer group =
        server.cluster().downFrom(volume).reversed().stream()
            .filter(VolumeGroup.class::isInstance)
            .findFirst()
            .orElseThrow();
    return """
        SUBSYSTEM=="block", ENV{DM_VG_NAME}=="%1$s", ENV{DM_LV_NAME}=="%2$s|%2$s.*|cairn-backup-*", ENV{ID_FS_TYPE}=""
        """
        .formatted(group.name(), volume.name());
  }

  @Override
  public List<ManagedFile> units() {
    ExportFiles files = new ExportFiles(server);
    return List.of(
        ManagedFile.whole(
            Units.path(server.unit()),
            """
            [Unit]
            Description=iSCSI targets on %s (Cairn)
            %sWants=sys-kernel-config.mount
            After=sys-kernel-config.mount rtslib-fb-targetctl.service

            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=%s
            %s"""
                .formatted(
                    server.addresses().getFirst().address().address(),
                    files.dependencies(),
                    server.run("start"),
                    files.hooks())));
  }

  @Override
  public List<String> arguments(Export export, NodeName node, Context context) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                export.name().text(),
                context.device(server.storage(export), node).text(),
                location(export),
                server.identity(export),
                share(export).chap().orElse("")));
    // LIO compares in lower case (iscsi_target_nego.c, iscsi_initiatorname_tolower)
    share(export).initiators().forEach(name -> arguments.add(name.toLowerCase(Locale.ROOT)));
    return arguments;
  }

  /** The default has the prefix that targetcli generates; RFC 3722 allows no capital and no _. */
  @Override
  public String location(Export export) {
    String name = "iqn.2003-01.org.linux-iscsi." + server.cluster().name() + ":" + export.name();
    return share(export).iqn().orElse(name.replace('_', '-').toLowerCase(Locale.ROOT));
  }

  /** targetcli's default portal, and tgt's, would keep Cairn's from binding. */
  @Override
  public String foreignExports() {
    return """
        ss --no-header --listening --tcp --numeric 'sport = :3260' |
          awk '$4 ~ /^(0.0.0.0|\\*|\\[::\\]):/ { print "a portal on " $4 }'""";
  }

  @Override
  public String check() {
    return server.run("check");
  }

  private static Share.Iscsi share(Export export) {
    return (Share.Iscsi) export.share();
  }
}
