package io.cairn.engine.gluster;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * The TLS key with which the nodes of encrypted volumes authenticate each other. All share one, as
 * with Corosync (GlusterFS's Administrator Guide, "Setting up GlusterFS with SSL/TLS").
 */
record TlsKey(Context context) {
  /** The common name of the certificate. */
  static final String HOLDER = "cairn";

  private static final String KEY = "/etc/ssl/glusterfs.key";

  /** Where Debian's GlusterFS 10.3 looks for all three files, not in /etc/ssl as upstream. */
  private static final String READ = "/usr/lib/ssl/glusterfs";

  private static final String PROBE = "gluster:key";
  private static final String OURS = "# Made by Cairn, for all nodes of the cluster";

  // one file serves as key, certificate and CA; each reader picks the part it needs
  private static final String PUT =
      """
      sync %1$s.new
      mv %1$s.new %1$s
      for what in key pem ca; do ln -sfn %1$s %2$s.$what; done"""
          .formatted(KEY, READ);

  /** The brick nodes and clients of encrypted volumes. */
  static SequencedSet<NodeName> nodes(Cluster cluster) {
    return cluster.derived().of(Holders.class, "", () -> holders(cluster)).nodes();
  }

  private record Holders(SequencedSet<NodeName> nodes) {}

  private static Holders holders(Cluster cluster) {
    SequencedSet<NodeName> nodes = new TreeSet<>();
    for (Layer layer : cluster.bottomUp()) {
      if (layer instanceof GlusterVolume volume && volume.isEncrypted()) {
        nodes.addAll(cluster.nodesOf(volume));
        nodes.addAll(volume.clients());
      }
    }
    return new Holders(Collections.unmodifiableSequencedSet(nodes));
  }

  static Probe probe() {
    return new Probe(
        PROBE, "[ -e %1$s ] || exit 3; head -n 1 %1$s; sha256sum < %1$s".formatted(READ + ".key"));
  }

  static Condition at(NodeName node) {
    return NodeCondition.GLUSTER_KEY.on(node);
  }

  private Optional<List<String>> seen(NodeName node) {
    return context
        .facts(node)
        .flatMap((NodeFacts facts) -> facts.reply(PROBE))
        .filter(Reply::ok)
        .map(reply -> reply.out().lines().toList());
  }

  private Optional<String> sum(NodeName node) {
    return seen(node).filter(lines -> lines.getFirst().equals(OURS)).map(List::getLast);
  }

  List<Step> steps() {
    SequencedSet<NodeName> nodes = nodes(context.cluster());
    if (nodes.isEmpty() || !findings().isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    Optional<NodeName> having = nodes.stream().filter(node -> sum(node).isPresent()).findFirst();
    NodeName first = having.orElseGet(nodes::getFirst);
    if (having.isEmpty() && context.facts(first).isPresent()) {
      steps.add(
          Step.node("gluster", "key", first)
              .says("Generate the TLS key for GlusterFS", "there is none")
              .runs(make())
              // a certificate is valid only from its creation time, by the clock of the node that
              // checks it
              .needs(NodeCondition.PACKAGES.on(first), NodeCondition.TIME.on(first))
              .provides(at(first))
              .build());
    }
    for (NodeName node : nodes) {
      if (!node.equals(first)
          && context.facts(node).isPresent()
          && (having.isEmpty() || !sum(node).equals(sum(first)))) {
        steps.add(
            Step.node("gluster", "carry-key", node)
                .says("Copy the TLS key from " + first, "this node has none, or another one")
                .carries(first, Command.exec("cat", KEY), write())
                .needs(at(first), NodeCondition.PACKAGES.on(node), NodeCondition.TIME.on(node))
                .provides(at(node))
                .build());
      }
    }
    return steps;
  }

  private static Command make() {
    return Command.script(
        Script.of(
                """
                umask 077
                trap 'rm -f @key@.made @key@.signed' EXIT
                openssl req -x509 -newkey rsa:3072 -nodes -days 36500 -subj /CN=@commonName@ -keyout @key@.made -out @key@.signed 2> /dev/null
                { echo '@marker@'; cat @key@.made @key@.signed; } > @key@.new
                @install@""")
            .withShell("key", KEY)
            .withShell("commonName", HOLDER)
            .withShell("marker", OURS)
            .withShell("install", PUT)
            .text());
  }

  private static Command write() {
    return Command.script(
        """
        umask 077
        cat > %1$s.new
        openssl x509 -noout -in %1$s.new
        %2$s"""
            .formatted(KEY, PUT));
  }

  /**
   * Reports keys that Cairn did not create: they differ between nodes, and must not be replaced.
   */
  List<Finding> findings() {
    return nodes(context.cluster()).stream()
        .filter(node -> seen(node).isPresent() && sum(node).isEmpty())
        .map(
            node ->
                Finding.error(Code.GL_FOREIGN_KEY)
                    .at(Location.of(node))
                    .saw(READ + ".key", "none, or the one of this cluster")
                    .because(
                        "Cairn installs one key on all nodes, and the existing key may be in use.",
                        "Move the key away, or remove 'tls'."))
        .toList();
  }
}
