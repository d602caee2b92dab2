package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.ReleaseMarker;
import io.cairn.contract.step.AptCommands;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Printable;
import java.util.List;
import java.util.Optional;

/**
 * The packages that dpkg has begun to install or remove. Every step that installs a package first
 * runs {@link AptCommands#REPAIR}, which can restart their services; the warning announces that.
 */
final class UnfinishedPackages {
  private static final String PREFIX = "unfinished ";
  private static final int MOST_NAMES = 5;

  /**
   * The part of the package probe for one package, with the name in $1 and the state in $3. These
   * are all states but not-installed, config-files and installed (dpkg(1), "Package states").
   */
  static final String PROBE =
      "case ${3-} in half-* | unpacked | triggers-*) echo \"%s$1\" ;; esac".formatted(PREFIX);

  private UnfinishedPackages() {}

  /** Empty during a release upgrade, which has its own warning and its own repair. */
  static Optional<Finding> warning(Context context, NodeName node) {
    List<String> names =
        context.facts(node).flatMap(facts -> facts.reply(NodeProbes.CANDIDATES)).stream()
            .flatMap(reply -> reply.out().lines())
            .filter(line -> line.startsWith(PREFIX))
            .map(line -> Printable.line(line.substring(PREFIX.length())))
            .distinct()
            .toList();
    if (names.isEmpty() || ReleaseMarker.unfinished(context, node).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(Code.NODE_PACKAGES_UNFINISHED)
            .at(Location.of(node))
            .saw("dpkg has not finished " + listed(names), "no unfinished package")
            .because(
                "A step that installs a package on this node first completes that installation. This can upgrade dependencies, and restart their services.",
                "Unless apt is still running, you can choose the moment yourself. On %s:\n  dpkg --configure --pending; apt-get install --fix-broken"
                    .formatted(node)));
  }

  private static String listed(List<String> names) {
    return names.size() <= MOST_NAMES
        ? String.join(", ", names)
        : "%s and %d more"
            .formatted(String.join(", ", names.subList(0, MOST_NAMES)), names.size() - MOST_NAMES);
  }
}
