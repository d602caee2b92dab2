package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.yaml.Problems;
import io.cairn.diagnostic.ProblemCode;

/** The check that a node with instance settings has a provider. */
final class InstanceChecks {
  private final Draft draft;
  private final Problems problems;

  InstanceChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    if (draft.file().omits("provider")) {
      draft
          .nodes()
          .forEach(
              (name, node) -> {
                if (node.omits("ssh") || !node.omits("disks") || !node.omits("flavor")) {
                  problems.add(
                      problems
                          .at(ProblemCode.NOT_MADE, node.at())
                          .saw(
                              "'" + name + "' to be provisioned, with 'disks' or 'flavor'",
                              "'provider', or only 'ssh' for an existing server")
                          .correct(
                              node.omits("ssh")
                                  ? "provider: { openstack: { cloud: shop, image: debian-13, flavor: m1.medium } }"
                                  : "leave these keys out, and name the server's disks in the 'over' of a layer"));
                }
              });
    }
  }
}
