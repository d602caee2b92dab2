package io.cairn.engine.node;

import io.cairn.contract.MemoryBudget;
import io.cairn.contract.fact.AdminState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.XenMemory;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Admission;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Guest;
import io.cairn.graph.Priorities;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.MemoryPolicy;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The script behind {@link Admission}, with the guests of one node. */
record AdmissionScript(NodeName node, Cluster cluster) {
  /** Empty where no unit runs it. */
  static Optional<AdmissionScript> on(NodeName node, Cluster cluster) {
    return Optional.of(new AdmissionScript(node, cluster))
        .filter(script -> new Priorities(cluster).areDeclared() && !script.guests().isEmpty());
  }

  ManagedFile file() {
    MemoryPolicy policy = cluster.policy().memory();
    String text =
        Script.resource(AdmissionScript.class, "admit.sh")
            .with("guests", guests().stream().map(this::entry).collect(Collectors.joining(" ")))
            .with(
                "reserve",
                policy.reserve().map(size -> Long.toString(size.bytes() >> 20)).orElse(""))
            .with("overcommit", policy.overcommit().bytes() >> 20)
            .with("largestReserve", MemoryPolicy.LARGEST_RESERVE.bytes() >> 20)
            .with("refused", Admission.REFUSED)
            .withShell("markers", AdminState.MARKERS)
            .withShell(
                "xen", MemoryBudget.hasXen(node, cluster) ? "echo xen; " + XenMemory.PROBE : ":")
            .text();
    return ManagedFile.whole(Admission.SCRIPT, text).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  Optional<Step> step(NodeFacts facts) {
    if (file().isIn(facts)) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.node("node", "admission", node)
            .says(
                "Install the memory check for starting containers and VMs",
                "it differs from the cluster file")
            .runs(Command.put(file()));
    // no guest may be judged by its former size
    guests().forEach(guest -> step.provides(Condition.ready(guest.name(), node)));
    return Optional.of(step.build());
  }

  private String entry(Guest guest) {
    return "%s:%s:%d:%s"
        .formatted(
            Units.active(guest, cluster).orElseThrow(),
            guest.name(),
            MemoryBudget.mebibytes(List.of(guest)),
            cluster.yieldsTo(guest).flatMap(first -> Units.active(first, cluster)).orElse(""));
  }

  private List<Guest> guests() {
    return new Priorities(cluster).guestsOn(node);
  }
}
