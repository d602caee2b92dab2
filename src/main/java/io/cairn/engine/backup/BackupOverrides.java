package io.cairn.engine.backup;

import io.cairn.contract.Context;
import io.cairn.contract.Quiescable;
import io.cairn.contract.Workload;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The per-layer settings of a node's backups, as shell for the backup script. */
record BackupOverrides(Context context, Backup backup) {
  /**
   * Seconds that each node of a shared file system waits longer than the one before it, so that the
   * first one makes the backups while it can. A timer may be a minute late (systemd.timer(5),
   * AccuracySec=).
   */
  private static final int TURN = 90;

  /** A shell function that sets the script's variables; empty if all layers use the defaults. */
  String of(NodeName node) {
    StringBuilder cases = new StringBuilder();
    for (BackupItem item : BackupPlanner.on(node, context.cluster(), backup)) {
      String set =
          variables(item, node).entrySet().stream()
              .filter(each -> !each.getValue().isEmpty())
              .map(each -> "      " + each.getKey() + "=" + Shell.quote(each.getValue()) + "\n")
              .collect(Collectors.joining());
      if (!set.isEmpty()) {
        cases.append("    ").append(item.name()).append(")\n").append(set).append("      ;;\n");
      }
    }
    return cases.isEmpty() ? "" : "about() {\n  case $1 in\n" + cases + "  esac\n}\n";
  }

  private SequencedMap<String, String> variables(BackupItem item, NodeName node) {
    SequencedMap<String, String> variables = new LinkedHashMap<>();
    Layer layer = item.layer();
    if (item.isOnEach(context.cluster())) {
      variables.put("tag", item.name() + "," + node);
    }
    if (item.hasFiles()) {
      variables.put("without", String.join("\n", without(layer)));
      variables.put("before", before(layer));
      if (item.isShared(context.cluster())) {
        int position = context.cluster().nodesOf(layer).indexOf(node);
        variables.put("shared", "yes");
        variables.put("delay", Integer.toString(position * TURN));
      } else {
        variables.put("trial", trial(over(layer)));
      }
      variables.put("untried", item.isTriedWeekly(backup) ? "" : "yes");
    } else {
      String trial = trial(List.of(layer));
      variables.put("trial", trial);
      variables.put("encrypted", !trial.isEmpty() && isEncrypted(layer, node) ? "yes" : "");
      if (layer instanceof VirtualMachine vm && item.hasVolumes()) {
        VmDisks disks = new VmDisks(vm, context.cluster());
        variables.put("boot", disks.nameOf(context.cluster().lowerLayers(vm).getFirst()));
        vm.volumes()
            .nvram()
            .ifPresent(
                volume ->
                    variables.put("variables", disks.nameOf(context.cluster().layer(volume))));
      }
      Layer user =
          VmDisks.userOf(layer, context.cluster())
              .filter(context.cluster().bottomUpOn(node)::contains)
              .orElse(layer);
      context
          .engines()
          .of(user, Quiescable.class)
          .flatMap(engine -> engine.quiesceHooks(user, node, context))
          .filter(_ -> user instanceof VirtualMachine)
          .ifPresent(
              still -> {
                variables.put("hold", still.hold());
                variables.put("go_on", still.resumeScript());
              });
    }
    return variables;
  }

  /** Whether a luks layer is below the layer on that node, which then has cryptsetup. */
  private boolean isEncrypted(Layer layer, NodeName node) {
    return Luks.among(context.cluster().downFrom(layer)).stream()
        .anyMatch(context.cluster().bottomUpOn(node)::contains);
  }

  private List<Layer> over(Layer layer) {
    return context.cluster().above(layer);
  }

  private boolean isLeftOut(Layer layer) {
    return BackupItem.isLeftOut(layer, context.cluster(), backup);
  }

  private Optional<String> files(Layer layer) {
    return context.files(layer);
  }

  private List<String> without(Layer layer) {
    return over(layer).stream()
        .filter(this::isLeftOut)
        .flatMap(upper -> files(upper).stream())
        .toList();
  }

  /** The containers' commands come first, so that their output is in the file system by then. */
  private String before(Layer layer) {
    List<Layer> all = new ArrayList<>(over(layer));
    all.add(layer);
    return all.stream()
        .filter(each -> !isLeftOut(each))
        .flatMap(
            each ->
                Optional.ofNullable(backup.before().get(each.name()))
                    .map(
                        command ->
                            context
                                .engines()
                                .of(each, Workload.class)
                                .flatMap(engine -> engine.inside(each, command))
                                .orElseGet(() -> "sh -c " + Shell.quote(command)))
                    .stream())
        .collect(Collectors.joining("\n"));
  }

  private String trial(List<Layer> layers) {
    return layers.stream()
        .filter(upper -> !isLeftOut(upper) && !backup.untried().contains(upper.name()))
        .flatMap(
            upper ->
                context
                    .engines()
                    .of(upper, Workload.class)
                    .flatMap(engine -> engine.restoreCheck(upper, "\"$copy\"", context))
                    .stream())
        .collect(Collectors.joining("\n"));
  }
}
