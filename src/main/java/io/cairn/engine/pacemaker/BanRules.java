package io.cairn.engine.pacemaker;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ScriptGeneration;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of what a node needs to keep a stale replica from taking over. */
record BanRules(Members members, NodeName node, NodeFacts facts) {
  List<Finding> all() {
    return Stream.of(outdated(), unsaved()).flatMap(Optional::stream).toList();
  }

  private Optional<Finding> outdated() {
    List<String> outdated = new ArrayList<>();
    if (Scripts.deciding(members).stream().anyMatch(file -> !file.isIn(facts))) {
      outdated.add("resource agents of another version");
    }
    if (members.haveFinalVote() && !Qdevice.DROP_IN.isIn(facts)) {
      outdated.add(Qdevice.DROP_IN.path() + " is not as declared");
    }
    PacemakerFacts.of(facts)
        .option("no-quorum-policy")
        .filter(
            policy ->
                members.haveWatchdogs() && !Cib.noQuorumPolicy(members).equals(Optional.of(policy)))
        .ifPresent(policy -> outdated.add("no-quorum-policy=" + policy));
    return outdated.isEmpty() || ScriptGeneration.newerOn(facts).isPresent()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.HA_OUTDATED_SETUP)
                .at(Location.of(node))
                .saw(String.join("; ", outdated), "the agents and options of this version of Cairn")
                .because(
                    "After several failures in a row, a stale replica may take over.",
                    "'cairn apply' updates them while the services keep running."));
  }

  private Optional<Finding> unsaved() {
    return PacemakerFacts.of(facts).hasUnsavedCib()
        ? Optional.of(
            Finding.warning(Code.HA_CIB_UNSAVED)
                .at(Location.of(node))
                .saw("cib.xml is older than the running CIB", "a saved CIB")
                .because(
                    "Pacemaker stops saving after one failed write, as on a full file system. A power cut would lose bans and other changes.",
                    "Make /var/lib/pacemaker writable, then on "
                        + node
                        + ":\n  "
                        + PacemakerOperations.SAVE_CIB))
        : Optional.empty();
  }
}
