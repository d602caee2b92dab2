package io.cairn.operate;

import io.cairn.contract.fact.AdminState;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Printable;
import io.cairn.shell.Script;

/**
 * The steps that write and remove a layer's {@link AdminState} on one node. A drop-in makes systemd
 * skip the layer's unit (systemd.unit(5), "Conditions and Asserts"), and the resource agent leave
 * it out of its checks (health.sh). An assertion would fail the package scripts that start the
 * unit.
 */
record AdminStateSteps(Layer layer, NodeName node, Cluster cluster) {
  private String marker() {
    return AdminState.MARKERS + layer.name();
  }

  private String bootMarker() {
    return AdminState.BOOT_MARKERS + layer.name();
  }

  private String dropInName() {
    return "cairn-state-" + layer.name() + ".conf";
  }

  Step.Builder stop(String who) {
    return step("set-state", "Keep " + layer.name() + " from starting")
        .runs(set(AdminState.Kind.STOPPED, who, "!" + marker()), removeBootMarker());
  }

  /** Only on the active node, and until that reboots, can the administrator start the unit. */
  Step.Builder pause(String who, boolean isActive) {
    if (!isActive) {
      return step("set-state", "Keep " + layer.name() + " from starting")
          .runs(set(AdminState.Kind.PAUSED, who, bootMarker()), removeBootMarker());
    }
    return step("set-state", "Leave " + layer.name() + " to the administrator")
        .runs(Command.exec("install", "-D", "--mode=644", "/dev/null", bootMarker()))
        .runs(set(AdminState.Kind.PAUSED, who, bootMarker()));
  }

  private Command removeBootMarker() {
    return Command.exec("rm", "--force", "--", bootMarker());
  }

  private Command set(AdminState.Kind kind, String who, String condition) {
    return Command.script(
        Script.resource(AdminStateSteps.class, "set-admin-state.sh")
            .withoutFinalNewline()
            .with("marker", marker())
            .withShell("kind", kind.word())
            .with("who", Printable.line(who))
            .with("unit", Units.active(layer, cluster).orElseThrow())
            .withShell("members", MemberUnits.of("\"$unit\""))
            .with("dropIn", ManagedFile.HEADER + "[Unit]\nConditionPathExists=" + condition)
            .with("dropInName", dropInName())
            .text());
  }

  Step.Builder clear() {
    return step("clear-state", "Allow " + layer.name() + " to start, and to be monitored")
        .runs(
            Command.script("rm --force -- /etc/systemd/system/*.d/" + dropInName()),
            UnitCommands.RELOAD,
            Command.exec("sync", "--file-system", "/etc/systemd/system"),
            Command.exec("rm", "--force", "--", bootMarker(), marker()),
            Command.exec("sync", "--file-system", "/var/lib/cairn"));
  }

  private Step.Builder step(String verb, String intent) {
    return Step.layer(layer.name(), verb, node).says(intent, "requested").mark(PlanSymbol.CHANGE);
  }
}
