package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.files.FileFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Service;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;

/** The rules that refuse a plan in which a node could not get a service's files. */
record FileRules(Service layer, Context context) {
  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (NodeName node : context.cluster().nodesOf(layer)) {
      context.facts(node).ifPresent(facts -> findings.addAll(on(node, facts)));
    }
    return findings;
  }

  private List<Finding> on(NodeName node, NodeFacts facts) {
    FileFacts seen = FileChanges.of(layer, facts).seen();
    boolean isInstalled = ServiceFacts.of(layer, facts).missing().isEmpty();
    List<Finding> findings = new ArrayList<>();
    for (ServiceFile file : layer.files()) {
      String unplaceable = seen.unplaceable().get(file.path());
      if (file.text().isEmpty() && seen.found(file).isEmpty()) {
        findings.add(unknown(file, node));
      } else if (isInstalled && unplaceable != null) {
        findings.add(
            Finding.error(Code.SERVICE_FILE_HAS_NO_PLACE)
                .at(Location.on(node, layer.name()))
                .saw(unplaceable, "one place for " + file.path())
                .because(
                    "A * in a path must match exactly one directory, and the path must not be a directory.",
                    "Write the path in full."));
      }
    }
    return findings;
  }

  private Finding unknown(ServiceFile file, NodeName node) {
    return Finding.error(Code.SERVICE_FILE_UNKNOWN)
        .at(Location.on(node, layer.name()))
        .saw("no " + file.path() + ", and " + file.from().orElseThrow() + " cannot be read", "")
        .because(
            "The service would start without that file.",
            "Provide the file that 'from' names, relative to the cluster file.");
  }
}
