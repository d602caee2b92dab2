package io.cairn.engine.machine;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmType;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The state of a VM on each of its nodes. */
record VmStates(VirtualMachine layer, Context context) {
  List<LayerState> all() {
    List<Finding> findings = VmRules.of(layer, context);
    return context.cluster().nodesOf(layer).stream()
        .map(node -> on(node, findings.stream().filter(finding -> isAt(node, finding)).toList()))
        .toList();
  }

  private boolean isAt(NodeName node, Finding finding) {
    // a missing hypervisor is no state of the VM
    return !finding.location().excludes(node) && !finding.is(Code.KVM_BOOTED_WITHOUT_XEN);
  }

  private LayerState on(NodeName node, List<Finding> findings) {
    Optional<NodeFacts> facts = context.facts(node);
    if (facts.isEmpty()) {
      return state(node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer", findings);
    }
    VmFacts seen = VmFacts.of(layer, facts.get());
    boolean isWanted = context.activeOn(layer).contains(node);
    if (!findings.isEmpty()) {
      return state(node, Health.FAILED, activity(seen), detail(seen), findings);
    }
    if (seen.isUp()) {
      if (!isWanted) {
        return state(
            node,
            Health.FAILED,
            Activity.inUse("running"),
            resting(node).orElse("but its disk is active on another node"),
            findings);
      }
      return seen.isRunning()
          ? running(node, seen)
          : state(node, Health.FAILED, activity(seen), detail(seen), findings);
    }
    if (seen.id().isEmpty()) {
      return state(
          node,
          Health.ABSENT,
          Activity.idle("not prepared"),
          "not defined in " + hypervisor().keeper(),
          findings);
    }
    if (!isWanted) {
      return state(node, Health.OK, Activity.STANDBY, resting(node).orElse(""), findings);
    }
    if (new MemoryBudget(node, context).keepsOff(layer)) {
      return state(
          node, Health.FAILED, Activity.idle("stopped"), "too little memory is left", findings);
    }
    return switch (seen.unitState()) {
      case "activating" -> state(node, Health.BUSY, Activity.inUse("starting"), "", findings);
      case "failed" ->
          state(
              node,
              Health.FAILED,
              Activity.idle("failed"),
              "its unit failed: " + seen.result(),
              findings);
      default ->
          state(
              node,
              Health.FAILED,
              Activity.idle("stopped"),
              hypervisor().isReady(seen)
                  ? "the VM is not running"
                  : hypervisor().withoutProcessor(),
              findings);
    };
  }

  private LayerState running(NodeName node, VmFacts seen) {
    if (seen.staysFrozen()) {
      String detail = "its guest agent does not confirm the thaw after a snapshot";
      return state(node, Health.FAILED, Activity.inUse("frozen"), detail, List.of());
    }
    if (seen.hasFailedToBoot()) {
      String detail =
          "the VM has neither written to its disk nor sent a packet for %d min; see its console with 'cairn console %s%s'"
              .formatted(
                  seen.unbooted().orElseThrow().toMinutes(),
                  layer.name(),
                  layer.by() == VmType.XEN ? " --serial" : "");
      return state(node, Health.FAILED, Activity.inUse("not booted"), detail, List.of());
    }
    List<String> detached =
        FurtherDisk.detached(layer, node, seen, context).stream()
            .map(disk -> disk.volume().text())
            .toList();
    if (!detached.isEmpty() && seen.ready().kind() != ReadyState.Kind.NO_ANSWER) {
      String detail = "without " + String.join(", ", detached) + " among its disks";
      return state(node, Health.DEGRADED, Activity.inUse("running"), detail, List.of());
    }
    if (seen.unbooted().isPresent()) {
      return state(node, Health.BUSY, Activity.inUse("booting"), detail(seen), List.of());
    }
    return switch (seen.ready().kind()) {
      case ANSWERS -> state(node, Health.OK, Activity.inUse("running"), detail(seen), List.of());
      case STARTING ->
          state(
              node,
              Health.BUSY,
              Activity.inUse("starting"),
              seen.ready().withReason("the VM is running"),
              List.of());
      case NO_ANSWER ->
          state(
              node,
              Health.FAILED,
              Activity.inUse("silent"),
              seen.ready().withReason("the VM is running but does not answer"),
              List.of());
    };
  }

  private static Activity activity(VmFacts seen) {
    String word = seen.state().orElse("stopped");
    return seen.isUp() ? Activity.inUse(word) : Activity.idle(word);
  }

  private String detail(VmFacts seen) {
    String address = layer.address().map(own -> own.address().toString()).orElse("");
    return seen.hasProcessor()
        ? address
        : address + (address.isEmpty() ? "" : ", ") + hypervisor().withoutProcessor();
  }

  private Hypervisor hypervisor() {
    return Hypervisor.of(layer, context.cluster());
  }

  private Optional<String> resting(NodeName node) {
    return context.yieldsTo(layer, node).map(first -> "yields to " + first);
  }

  private LayerState state(
      NodeName node, Health health, Activity activity, String detail, List<Finding> findings) {
    return new LayerState(layer.name(), node, health, activity, detail, Optional.empty(), findings);
  }
}
