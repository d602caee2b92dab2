package io.cairn.engine.export;

import io.cairn.engine.Context;
import io.cairn.engine.Requirements;
import io.cairn.engine.step.ManagedFile;
import io.cairn.engine.systemd.Units;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.graph.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The targets of the kernel's LIO behind one floating IP. */
record IscsiServer(ExportServer server) implements Protocol {

  @Override
  public Requirements requirements() {
    return new Requirements(List.of("nftables"), List.of("iscsi_target_mod", "target_core_iblock"));
  }

  @Override
  public List<ManagedFile> configuration() {
    return List.of();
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
  public List<String> arguments(Layer.Export export, NodeName node, Context context) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                export.name().text(),
                context.device(server.storage(export), node).text(),
                location(export),
                server.uuid(export),
                share(export).chap().orElse("")));
    arguments.addAll(share(export).initiators());
    return arguments;
  }

  /** The default has the prefix that targetcli generates; RFC 3722 allows no capital and no _. */
  @Override
  public String location(Layer.Export export) {
    String name = "iqn.2003-01.org.linux-iscsi." + server.cluster().name() + ":" + export.name();
    return share(export).iqn().orElse(name.replace('_', '-').toLowerCase(Locale.ROOT));
  }

  @Override
  public String check() {
    return server.run("check");
  }

  private static Share.Iscsi share(Layer.Export export) {
    return (Share.Iscsi) export.share();
  }
}
