package io.cairn.handover;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.proposal.foreign.ForeignCib;
import io.cairn.proposal.foreign.ForeignProbes;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A node during a hand-over: the state of that, and the rest of the foreign configuration. */
record ForeignNode(NodeName name, ForeignServer server) {
  /** The directory with the foreign configuration. */
  static final String KEPT = "/var/lib/cairn/adopted";

  static final String DONE = KEPT + "/done";
  static final String CIB = KEPT + "/cib.xml";
  static final String LAYERS = KEPT + "/layers";

  /** The resources of the NFS agents in one line, and their directory of records in another. */
  static final String NFS = KEPT + "/nfs";

  private static final Probe STATE =
      new Probe(
          "adopt:state",
          "for file in %s %s %s %s; do [ ! -e $file ] || echo $file; done; sed 's/^/layer /' %s 2> /dev/null || true"
              .formatted(KEPT, DONE, CIB, NFS, LAYERS));

  /** The foreign configuration is read only until the hand-over has ended. */
  static List<Probe> probes() {
    return Stream.concat(
            Stream.of(STATE),
            ForeignProbes.configuration().stream()
                .map(
                    probe ->
                        new Probe(
                            probe.name(), "[ ! -e " + DONE + " ] || exit 3\n" + probe.script())))
        .toList();
  }

  /** The reachable nodes that have a DRBD resource. */
  static List<ForeignNode> all(Context context) {
    Cluster cluster = context.cluster();
    return cluster.nodes().values().stream()
        .filter(node -> !DeclaredResources.on(cluster, node.name()).isEmpty())
        .flatMap(
            node ->
                context.facts(node.name()).stream()
                    .map(
                        facts ->
                            new ForeignNode(node.name(), new ForeignServer(node.ssh(), facts))))
        .toList();
  }

  /** Whether all nodes have kept their configuration; nothing is changed before that. */
  static boolean hasBegun(Context context) {
    return all(context).stream().allMatch(node -> node.has(KEPT));
  }

  NodeFacts facts() {
    return server.facts();
  }

  /** Whether the node has {@link #KEPT}, {@link #DONE}, {@link #NFS} or {@link #CIB}. */
  boolean has(String path) {
    return state().anyMatch(path::equals);
  }

  /** The layers that the file had at the hand-over. */
  List<String> adoptedLayers() {
    return state()
        .filter(line -> line.startsWith("layer "))
        .map(line -> line.substring("layer ".length()))
        .toList();
  }

  private Stream<String> state() {
    return facts().reply(STATE.name()).stream().flatMap(reply -> reply.out().lines());
  }

  boolean hasForeignFile(Drbd resource) {
    return new DrbdFacts(facts())
        .files().stream()
            .anyMatch(file -> !file.isOurs() && file.resources().contains(resource.name().text()));
  }

  boolean isDisconnected() {
    return server.drbd().resources().values().stream()
        .flatMap(resource -> server.state(resource).stream())
        .anyMatch(
            state ->
                state.connection() == ConnectionState.STANDALONE
                    || state.connection() == ConnectionState.WF_CONNECTION);
  }

  boolean freezesWithoutPeer(Drbd resource) {
    return Optional.ofNullable(server.drbd().resources().get(resource.name().text()))
        .filter(it -> server.state(it).isPresent())
        .flatMap(it -> it.option("fencing"))
        .filter("resource-and-stonith"::equals)
        .isPresent();
  }

  /** The foreign CIB, live or stored; empty once it is removed, or Cairn's. */
  Optional<ForeignCib> cib() {
    return server
        .cib()
        .filter(cib -> cib.primitives().stream().anyMatch(it -> !it.id().matches("cairn[-_].*")));
  }

  boolean runsForeignPacemaker() {
    return cib().isPresent() && server.runsPacemaker();
  }

  List<CibPrimitive> primitives() {
    return cib().map(ForeignCib::primitives).orElse(List.of());
  }
}
