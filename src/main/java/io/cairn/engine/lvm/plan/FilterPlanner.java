package io.cairn.engine.lvm.plan;

import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The planner for a node's device filter, and for its copy in the initramfs if that matters. */
public record FilterPlanner(
    NodeName node,
    PvVisibility view,
    LvmFacts facts,
    List<VgLayerInsertion> lifted,
    List<ManagedFile> beside) {
  /** The condition that every group and volume on the node waits for. */
  static Condition set(NodeName node) {
    return NodeCondition.LVM.on(node);
  }

  public static Command renewal(NodeFacts node) {
    return Command.script(
        "progress 'rebuilding the initramfs'\n"
            + Distribution.orDebian(node.system()).renewingInitramfs());
  }

  private Condition reconfigured() {
    return NodeCondition.FINAL_LVM_FILTER.on(node);
  }

  /** One step, and a second one after a physical volume gets its new name or device. */
  public List<Step> steps() {
    PvVisibility during = view.during(facts.renames()).before(lifted);
    if (during.equals(view) || isSwitched()) {
      return step(view).map(step -> step.provides(set(node)).build()).stream().toList();
    }
    return Stream.of(
            step(during).map(step -> step.provides(set(node)).build()),
            Optional.of(after()),
            isSystemOnLvm(facts.node()) ? Optional.of(rebuild()) : Optional.<Step>empty())
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * The error if the steps rebuild the initramfs, and the new one does not fit beside the old
   * (update-initramfs(8)).
   */
  public Optional<Finding> lackOfSpace() {
    Mounts mounts = facts.node().mounts();
    Size needed = facts.initramfsSize().orElse(new Size(0));
    return mounts
        .at("/boot")
        .or(() -> mounts.at("/"))
        .filter(boot -> boot.hasSizes() && boot.totalBytes() - boot.usedBytes() < needed.bytes())
        .filter(_ -> isSystemOnLvm(facts.node()) && !steps().isEmpty())
        .map(
            boot ->
                Finding.error(Code.LVM_NO_SPACE_FOR_INITRAMFS)
                    .at(Location.on(node, boot.target()))
                    .saw(
                        new Size(boot.totalBytes() - boot.usedBytes()) + " free",
                        "at least " + needed)
                    .because(
                        "The initramfs needs the new LVM filter, and is written next to the old one.",
                        "Free up disk space, for example by removing old kernels:\n  apt-get autoremove"));
  }

  /** Whether an earlier attempt to insert a layer below a group has already switched the filter. */
  private boolean isSwitched() {
    return !lifted.isEmpty()
        && facts.renames().isEmpty()
        && LvmConfig.view(view).isIn(facts.node());
  }

  private Step after() {
    Step.Builder after =
        Step.node("lvm", "reconfigure", node)
            .says(
                lifted.isEmpty() ? "Remove former device names from the LVM filter" : above(),
                whyAfter())
            .mark(PlanSymbol.CHANGE)
            .runs(Command.put(LvmConfig.view(view)))
            .check(isInForce(view))
            .check(seesNothingTwice());
    view.groups().forEach(group -> after.needs(VgRepair.repaired(group.name(), node)));
    lifted.forEach(one -> one.releaseBacking(after, node));
    return after.provides(reconfigured()).build();
  }

  private String above() {
    return lifted.stream()
        .map(one -> one.layers().name() + " on " + one.above())
        .collect(Collectors.joining(", ", "Restrict the LVM filter to find ", " only"));
  }

  private String whyAfter() {
    return lifted.isEmpty()
        ? "a physical volume is renamed"
        : "the backing device exposes the same physical volume, and must no longer be"
            + " written to";
  }

  /** Rebuilds the initramfs; layers that are stopped meanwhile do not wait for it. */
  private Step rebuild() {
    Step.Builder step =
        Step.node("lvm", "rebuild", node)
            .says(
                "Rebuild the initramfs with the new LVM filter",
                "the root file system is on LVM, and the initramfs has an outdated configuration")
            .mark(PlanSymbol.CHANGE)
            .runs(renewal(facts.node()))
            .needs(reconfigured());
    lifted.forEach(one -> step.needs(one.inUseAgain()));
    return step.build();
  }

  private Optional<Step.Builder> step(PvVisibility view) {
    ManagedFile file = LvmConfig.view(view);
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    if (!file.isIn(facts.node())) {
      why.add("LVM would scan the wrong devices");
      commands.add(Command.put(file));
    }
    List<ManagedFile> missing = beside.stream().filter(one -> !one.isIn(facts.node())).toList();
    if (!missing.isEmpty()) {
      why.add("LVM could activate volume groups inside VM disks");
      missing.forEach(one -> commands.add(Command.put(one)));
    }
    if (isSystemOnLvm(facts.node()) && (!commands.isEmpty() || facts.hasOlderInitramfs())) {
      if (commands.isEmpty()) {
        why.add("the root file system is on LVM, and the initramfs has an outdated configuration");
      }
      commands.add(renewal(facts.node()));
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("lvm", "configure", node)
            .says("Configure the LVM device filter", String.join("; ", why))
            .mark(PlanSymbol.CHANGE)
            .runs(commands)
            .check(isInForce(view))
            .check(seesNothingTwice())
            .needs(NodeCondition.PACKAGES.on(node)));
  }

  /** Whether the root file system is backed by a logical volume, directly or not. */
  public static boolean isSystemOnLvm(NodeFacts node) {
    return node.mounts().at("/").flatMap(root -> node.blocks().behind(root.source())).stream()
        .flatMap(root -> node.blocks().downFrom(root).stream())
        .anyMatch(device -> device.type().equals("lvm"));
  }

  private static Guard isInForce(PvVisibility view) {
    return Guard.that(
        "the LVM filter is in effect",
        """
        seen=$(LVM_SUPPRESS_FD_WARNINGS=1 lvmconfig --typeconfig full devices/global_filter)
        [ "$seen" = %s ] || { echo "lvmconfig reports $seen"; exit 1; }"""
            .formatted(Shell.quote(LvmConfig.shown(view.filter()))));
  }

  private Guard seesNothingTwice() {
    Set<String> foreign = facts.foreignDuplicates(view.groups());
    return Guard.that(
        "LVM sees no duplicate physical volumes"
            + (foreign.isEmpty() ? "" : " except in unmanaged volume groups"),
        """
        said=$(LVM_SUPPRESS_FD_WARNINGS=1 pvs --noheadings --options pv_name,pv_duplicate%s 2>&1) || { echo "$said"; exit 1; }
        %scase $said in *'Not using device'*|*'prefers device'*|*duplicate*) echo "$said"; exit 1 ;; esac"""
            .formatted(foreign.isEmpty() ? "" : ",pv_uuid", LvmGuards.without(foreign)));
  }
}
