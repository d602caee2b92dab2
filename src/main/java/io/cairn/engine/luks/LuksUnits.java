package io.cairn.engine.luks;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Luks;
import java.util.List;

/**
 * The units of an encrypted layer. The mapping's unit tries once, so that it never holds up a boot.
 * The key's unit keeps trying in the background, and then starts what has failed.
 */
final class LuksUnits {
  private LuksUnits() {}

  static String key(Luks layer) {
    return Units.own("key", layer.name());
  }

  static String mapping(Luks layer) {
    return Units.own("luks", layer.name());
  }

  static List<ManagedFile> files(LuksView view) {
    return List.of(LuksScript.FILE, mappingFile(view), keyFile(view));
  }

  private static String network(Luks layer) {
    return switch (layer.unlock()) {
      case Luks.KeyFile _, Luks.Tpm _ -> "";
      case Luks.TangAt _, Luks.TangOnNode _ ->
          "Wants=network-online.target\nAfter=network-online.target\n";
    };
  }

  // over DRBD it is ordered with nothing: the mapping's unit unseals the key itself if it is first
  private static ManagedFile keyFile(LuksView view) {
    Luks layer = view.layer();
    return ManagedFile.whole(
        Units.path(key(layer)),
        """
        [Unit]
        Description=Key of encrypted device %s (Cairn)
        %s
        [Service]
        Type=exec
        ExecStart=%s
        SuccessExitStatus=143

        [Install]
        WantedBy=multi-user.target
        """
            .formatted(
                layer.name(),
                view.moves()
                    ? network(layer)
                    : "Wants=%1$s\nAfter=%1$s\n".formatted(mapping(layer)),
                view.script().run("await").toShell()));
  }

  // a local mapping is not closed at shutdown, since a volume group over it stays active too
  private static ManagedFile mappingFile(LuksView view) {
    Luks layer = view.layer();
    Cluster cluster = view.context().cluster();
    String order =
        view.moves()
            ? "Requires=%1$s\nAfter=%1$s\n".formatted(Units.below(layer, cluster).orElseThrow())
                + Units.partOf(layer, cluster)
            : network(layer) + Units.afterGroups(layer, view.node(), cluster);
    return ManagedFile.whole(
        Units.path(mapping(layer)),
        """
        [Unit]
        Description=Encrypted device %s (Cairn)
        %sStartLimitIntervalSec=0

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=%s
        %sTimeoutSec=5min
        """
            .formatted(
                layer.name(),
                order,
                view.script().run("open").toShell(),
                view.moves() ? "ExecStop=" + view.script().run("close").toShell() + "\n" : ""));
  }
}
