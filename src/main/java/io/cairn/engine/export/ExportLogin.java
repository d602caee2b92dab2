package io.cairn.engine.export;

import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.Share;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An SMB user or a CHAP user. Each node keeps the secret in a file that only root reads, with the
 * time at which it was set; the newest one is copied to the other nodes.
 */
public record ExportLogin(Export export, String user, Cluster cluster) {

  /** The logins of one export. */
  public static List<ExportLogin> of(Export export, Cluster cluster) {
    return export.share().users().stream()
        .map(user -> new ExportLogin(export, user, cluster))
        .toList();
  }

  /** The logins for which no node has a secret, as far as all of their nodes have answered. */
  public static List<ExportLogin> withoutSecret(Context context) {
    return ExportServer.all(context.cluster()).stream()
        .filter(server -> server.nodes().stream().allMatch(node -> context.facts(node).isPresent()))
        .flatMap(server -> server.logins().stream())
        .filter(login -> login.newestOn(context).isEmpty())
        .toList();
  }

  /** The name of the secret's file. */
  String key() {
    return export.share() instanceof Share.Smb ? user : export.name().text();
  }

  private ExportServer server() {
    return ExportServer.of(export, cluster);
  }

  /** As in {@code password of the SMB user accounting}. */
  public String words() {
    return export.share() instanceof Share.Smb
        ? "password of the SMB user " + user
        : "CHAP secret of " + export.name();
  }

  /** The command that sets the secret. */
  public String command() {
    return "cairn password " + export.name() + " " + user;
  }

  /** Shell that stores the secret from standard input, and reloads a running server. */
  public String take(Instant now) {
    return server().run("password " + Shell.quote(key()) + " " + now.toEpochMilli());
  }

  /** The time at which the node's secret was set; 0 if the node has none. */
  long setAt(NodeName node, Context context) {
    return context
        .facts(node)
        .map(facts -> ExportFacts.of(server(), facts).secrets().getOrDefault(key(), 0L))
        .orElse(0L);
  }

  /** The node with the newest secret. */
  Optional<NodeName> newestOn(Context context) {
    return cluster.nodesOf(export).stream()
        .filter(node -> setAt(node, context) > 0)
        .max(Comparator.comparing(node -> setAt(node, context)));
  }

  /** The node from which this one needs the secret. */
  Optional<NodeName> sourceFor(NodeName node, Context context) {
    return newestOn(context).filter(source -> setAt(source, context) > setAt(node, context));
  }
}
