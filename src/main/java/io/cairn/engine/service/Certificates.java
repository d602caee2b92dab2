package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the validity of a service's certificates between its nodes. */
record Certificates(Service layer, Context context) {
  static String probe(Service layer) {
    return Script.resource(Certificates.class, "certificates.sh")
        .withShell("places", Shell.join(Drift.places(layer)))
        .text();
  }

  /**
   * A certificate that has expired on the active node too is unused, or no worse after a failover.
   */
  Optional<Finding> finding(NodeName node) {
    List<String> valid =
        context.activeOn(layer).stream().flatMap(active -> paths("valid", active)).toList();
    List<String> expired = paths("expired", node).filter(valid::contains).toList();
    return expired.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.SERVICE_CERTIFICATE_EXPIRED)
                .at(Location.on(node, layer.name()))
                .saw(String.join(", ", expired), "a valid certificate, as on the active node")
                .because(
                    "After a failover, clients would refuse the service. Often only the node with the floating IP can renew a certificate.",
                    "Copy the certificate and its key from the active node, or keep both on the replicated file system."));
  }

  private Stream<String> paths(String verdict, NodeName node) {
    String prefix = "certificate " + verdict + " ";
    return context.facts(node).flatMap(facts -> facts.reply(ServiceProbes.service(layer))).stream()
        .flatMap(reply -> reply.out().lines())
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()));
  }
}
