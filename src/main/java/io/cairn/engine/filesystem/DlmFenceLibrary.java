package io.cairn.engine.filesystem;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.shell.Reply;
import java.util.Optional;

/**
 * The library through which DLM asks Pacemaker whether a node is fenced. dlm_stonith loads it by
 * the name in Pacemaker's crm/stonith-ng.h, {@code STONITH_LIBRARY}. In Pacemaker 3.0.0, as Debian
 * 13 has it, that name is still libstonithd.so.26, but the library is libstonithd.so.56. The two
 * functions that DLM uses are the same in both.
 */
record DlmFenceLibrary(FileSystem layer, NodeName node) {
  /** The dynamic linker searches /usr/lib last, so a package's library precedes the link. */
  private static final String STATE =
      """
      state=found
      wanted=$(grep -a -o -s -m 1 'libstonithd\\.so\\.[0-9]*' /usr/sbin/dlm_stonith) || state=uninstalled
      for library in /usr/lib/*/libstonithd.so.56; do :; done
      if [ ! -e "$library" ]; then
        command -v stonith_admin > /dev/null || state=uninstalled
      elif [ $state = found ] && [ ! -e "${library%/*}/$wanted" ] && [ ! -e "/usr/lib/$wanted" ]; then
        state=missing
      fi
      """;

  private static final Probe PROBE = new Probe("filesystem:dlm-library", STATE + "echo $state");

  private boolean isNeeded() {
    return layer.format() == FileSystemFormat.GFS2;
  }

  Optional<Probe> probe() {
    return Optional.of(PROBE).filter(_ -> isNeeded());
  }

  private boolean is(String state, NodeFacts facts) {
    return facts.reply(PROBE.name()).map(Reply::out).orElse("").strip().equals(state);
  }

  Optional<Finding> finding(NodeFacts facts) {
    return isNeeded() && is("missing", facts)
        ? Optional.of(
            Finding.warning(Code.FS_DLM_CANNOT_FENCE)
                .at(Location.on(node, layer.name()))
                .saw("dlm_stonith cannot load libstonithd", "Pacemaker's fencing library")
                .because(
                    "If the other node fails, GFS2 blocks on this node until the other one returns.",
                    "'cairn apply' links the library, while the file system stays mounted."))
        : Optional.empty();
  }

  /** dlm_stonith is started for each fencing, so a running DLM needs no restart. */
  Optional<Step> step(NodeFacts facts) {
    if (!isNeeded() || is("found", facts)) {
      return Optional.empty();
    }
    return Optional.of(
        Step.layer(layer.name(), "dlm-library", node)
            .says(
                "Link Pacemaker's fencing library under the name that DLM loads, if that is missing",
                "DLM recovers from a node failure only after Pacemaker confirms the fencing")
            .runs(
                Command.script(
                    STATE + "[ $state != missing ] || ln -s -f \"$library\" \"/usr/lib/$wanted\""))
            .check(Guard.that("DLM finds the fencing library", STATE + "[ $state = found ]"))
            .needs(NodeCondition.PACKAGES.on(node))
            .build());
  }
}
