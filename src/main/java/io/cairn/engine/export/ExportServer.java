package io.cairn.engine.export;

import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Share;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One systemd unit with the exports that it serves: all NFS exports, all SMB shares, or the iSCSI
 * targets of one floating IP. They start and stop together.
 */
record ExportServer(List<Export> exports, Cluster cluster) {
  ExportServer {
    exports = List.copyOf(exports);
  }

  static List<ExportServer> all(Cluster cluster) {
    return cluster.derived().of(All.class, "", () -> new All(find(cluster))).servers();
  }

  private record All(List<ExportServer> servers) {}

  private static List<ExportServer> find(Cluster cluster) {
    Map<String, List<Export>> byUnit = new LinkedHashMap<>();
    for (Layer layer : cluster.layers().values()) {
      if (layer instanceof Export export) {
        byUnit.computeIfAbsent(unit(export, cluster), _ -> new ArrayList<>()).add(export);
      }
    }
    return byUnit.values().stream().map(exports -> new ExportServer(exports, cluster)).toList();
  }

  static List<ExportServer> on(NodeName node, Cluster cluster) {
    return all(cluster).stream().filter(server -> server.nodes().contains(node)).toList();
  }

  static ExportServer of(Layer layer, Cluster cluster) {
    return all(cluster).stream()
        .filter(server -> server.exports().contains(layer))
        .findFirst()
        .orElseThrow();
  }

  private static String unit(Export export, Cluster cluster) {
    return Units.active(export, cluster).orElseThrow();
  }

  Export first() {
    return exports.getFirst();
  }

  List<NodeName> nodes() {
    return cluster.nodesOf(first());
  }

  String unit() {
    return unit(first(), cluster);
  }

  /** The server's name in paths and probes. */
  String name() {
    return name(unit());
  }

  private static String name(String unit) {
    return unit.replaceFirst("^cairn-", "").replaceFirst("\\.service$", "");
  }

  /** As in {@code the NFS server}. */
  String words() {
    return "the " + first().share().protocol() + " server";
  }

  Protocol protocol() {
    return switch (first().share()) {
      case Share.Nfs _ -> new NfsServer(this);
      case Share.Smb _ -> new SambaServer(this);
      case Share.Iscsi _ -> new IscsiServer(this);
    };
  }

  /** The storage and the floating IPs of all exports. */
  List<Layer> below() {
    return exports.stream().flatMap(each -> cluster.lowerLayers(each).stream()).distinct().toList();
  }

  List<Vip> addresses() {
    return exports.stream().map(cluster::addressOf).distinct().toList();
  }

  /** The file system or block device of an export. */
  Layer storage(Export export) {
    return cluster.lowerLayers(export).stream()
        .filter(lower -> !(lower instanceof Vip))
        .findFirst()
        .orElseThrow();
  }

  /** The mount point of an NFS export or SMB share. */
  String mount(Export export) {
    return ((FileSystem) storage(export)).mount();
  }

  String identity(Export export) {
    return export
        .share()
        .identity()
        .orElseGet(() -> Share.defaultIdentity(cluster.name().text(), export.name().text()));
  }

  /** The logins of all exports; a user of several SMB shares has one password. */
  List<ExportLogin> logins() {
    Map<String, ExportLogin> byKey = new LinkedHashMap<>();
    exports.stream()
        .flatMap(export -> ExportLogin.of(export, cluster).stream())
        .forEach(login -> byKey.putIfAbsent(login.key(), login));
    return List.copyOf(byKey.values());
  }

  String script() {
    return script(unit());
  }

  static String script(String unit) {
    return "/usr/local/lib/cairn/export-" + name(unit) + ".sh";
  }

  /** The command that runs an action of the script. */
  String run(String action) {
    return "/bin/sh " + script() + " " + action;
  }

  String secrets() {
    return "/var/lib/cairn/exports/" + name();
  }

  /** Holds a digest of the loaded configuration, and exists only while Cairn's server runs. */
  String applied() {
    return "/run/cairn/export-" + name();
  }
}
