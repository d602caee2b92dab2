package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Export;
import io.cairn.graph.Layer;
import io.cairn.graph.Share;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A change after which the clients of an export would not find the same data under the same name.
 *
 * @param words the change, for the plan
 * @param previousLayer the layer of an iSCSI target in the node's configuration; empty for NFS
 */
record IdentityChange(Export export, String words, Optional<LayerName> previousLayer) {
  /** A line of the installed script; see {@link IscsiServer#arguments}. */
  private static final Pattern TARGET =
      Pattern.compile("(?m)^ *\"\\$1\" (\\S+) (\\S+) (\\S+) (\\S+) .* # layer ");

  private static final Pattern DIRECTORY = Pattern.compile("(?m)^(/\\S*) .*?fsid=([\\w-]+)");

  /** The changes against the files that the node has now. */
  static List<IdentityChange> on(NodeName node, ExportServer server, Context context) {
    Function<String, String> file =
        path -> context.facts(node).flatMap(facts -> facts.file(path).found()).orElse("");
    return server.exports().stream()
        .flatMap(
            export ->
                switch (export.share()) {
                  case Share.Nfs nfs ->
                      DIRECTORY
                          .matcher(file.apply(NfsServer.EXPORTS))
                          .results()
                          .flatMap(
                              line ->
                                  ofDirectory(
                                      line,
                                      nfs.directory().in(server.mount(export)),
                                      server.identity(export))
                                      .stream())
                          .map(words -> new IdentityChange(export, words, Optional.empty()));
                  case Share.Iscsi _ ->
                      TARGET
                          .matcher(file.apply(server.script()).replace("'", ""))
                          .results()
                          .flatMap(
                              line ->
                                  ofTarget(
                                      line,
                                      export,
                                      server,
                                      context.device(server.storage(export), node).text())
                                      .map(
                                          words ->
                                              new IdentityChange(
                                                  export,
                                                  words,
                                                  Optional.of(new LayerName(line.group(1)))))
                                      .stream());
                  case Share.Smb _ -> Stream.<IdentityChange>empty();
                })
        .toList();
  }

  private static Optional<String> ofDirectory(MatchResult line, String path, String fsid) {
    boolean isSamePath = line.group(1).equals(path);
    if (isSamePath == line.group(2).equals(fsid)) {
      return Optional.empty();
    }
    return Optional.of(
        "the clients of %s must mount again, %s"
            .formatted(
                line.group(1),
                isSamePath ? "unless you set 'fsid: " + line.group(2) + "'" : "from " + path));
  }

  private static Optional<String> ofTarget(
      MatchResult line, Export export, ExportServer server, String device) {
    String target = line.group(3);
    boolean isSameTarget = target.equals(server.protocol().location(export));
    boolean isSameSerial = line.group(4).equals(server.identity(export));
    if (!isSameTarget && !isSameSerial) {
      return Optional.empty();
    }
    if (!line.group(2).equals(device)
        && !line.group(2).equals(beforeRenaming(device, server.storage(export)))) {
      return Optional.of(
          "%s would serve %s in place of %s".formatted(target, device, line.group(2)));
    }
    if (isSameTarget
        && isSameSerial
        && !line.group(1).equals(export.name().text())
        && !export.share().users().isEmpty()) {
      return Optional.of("the CHAP secret must be set again: cairn password " + export.name());
    }
    if (!isSameTarget) {
      return Optional.of("the target gets another name, unless you set 'iqn: " + target + "'");
    }
    return Optional.of(
            "%s gets another WWN, unless you set 'serial: %s'".formatted(target, line.group(4)))
        .filter(_ -> !isSameSerial);
  }

  /**
   * A path in /dev/mapper ends with the volume's name, in which each hyphen is doubled (lvm(8)).
   */
  private static String beforeRenaming(String device, Layer volume) {
    int end = device.length() - volume.name().text().replace("-", "--").length();
    return volume
        .was()
        .map(was -> device.substring(0, end) + was.text().replace("-", "--"))
        .orElse(device);
  }

  /** An error if an initiator is logged in. */
  Optional<Finding> refusal(NodeName node, ExportFacts seen) {
    return previousLayer
        .map(seen::initiators)
        .filter(initiators -> !initiators.isEmpty())
        .map(
            initiators ->
                Finding.error(Code.EXPORT_SWAPS_DISK)
                    .at(Location.on(node, export.name()))
                    .saw(words + "; logged in: " + String.join(", ", initiators), "no session")
                    .because(
                        "An initiator logs in again automatically. It would write its cached blocks to the other volume, or lose its disk.",
                        "Unmount the disk on each initiator, and log out:\n  iscsiadm -m node --targetname IQN --logout"));
  }
}
