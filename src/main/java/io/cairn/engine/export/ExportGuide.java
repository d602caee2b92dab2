package io.cairn.engine.export;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.Export;
import io.cairn.graph.Share;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

/** The description of an export for {@code explain}. */
record ExportGuide(Export export, ExportServer server) implements LayerGuide {

  @Override
  public List<String> size(LayerSizes measure) {
    return List.of("Clients see the size of " + server.storage(export).name() + ".");
  }

  @Override
  public List<String> failure() {
    return List.of(
        switch (export.share()) {
          case Share.Nfs _ ->
              "During a failover, clients with a hard mount wait. They keep their open files and their locks.";
          case Share.Smb _ ->
              "After a failover, clients reconnect with the same password. Open files and locks may be lost.";
          case Share.Iscsi _ ->
              "During a failover, initiators queue their commands until their own timeout, 120 s with open-iscsi. They keep the same disk.";
        });
  }

  @Override
  public List<Use> looking() {
    return List.of(
        switch (export.share()) {
          case Share.Nfs _ -> new Use("exportfs -v", "lists the exports and their clients");
          case Share.Smb _ -> new Use("smbstatus", "lists the sessions and their open files");
          case Share.Iscsi _ ->
              new Use(
                  "cat /sys/kernel/config/target/iscsi/%s/tpgt_1/acls/*/info"
                      .formatted(server.protocol().location(export)),
                  "lists the sessions");
        });
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(
        new KeptName(
            "is identified to its clients by its name",
            "disconnect the clients, destroy the layer, and declare it under the new name; the data stays in "
                + server.storage(export).name()));
  }
}
