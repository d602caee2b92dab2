package io.cairn.handover;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.HandOverCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.export.DeclaredNfs;
import io.cairn.engine.lvm.plan.FilterPlanner;
import io.cairn.engine.lvm.plan.LvmConfig;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.graph.Cluster;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps that give an adopted cluster back to its foreign configuration. */
public record ReleasePlanner(Context context) {
  private static final Condition UNMANAGED = HandOverCondition.OWN_PACEMAKER_STOPPED.reached();
  private static final Condition NFS_STARTED = HandOverCondition.FOREIGN_NFS_STARTED.reached();
  private static final Condition RESTORED = HandOverCondition.FOREIGN_FILES_RESTORED.reached();
  private static final Condition ADJUSTED =
      HandOverCondition.FOREIGN_DRBD_SETTINGS_APPLIED.reached();
  private static final Condition STARTED = HandOverCondition.FOREIGN_PACEMAKER_STARTED.reached();
  private static final Condition RESUMED = HandOverCondition.FOREIGN_PACEMAKER_MANAGES.reached();
  private static final Condition REBUILT = HandOverCondition.INITRAMFS_REBUILT.reached();

  /** The reason why the foreign configuration cannot be restored; empty if it can. */
  public Optional<String> obstacle() {
    Cluster cluster = context.cluster();
    List<ForeignNode> nodes = ForeignNode.all(context);
    if (!context.observed().unreachable().isEmpty()) {
      return Optional.of("all nodes are needed: " + context.observed().unreachable());
    }
    if (!cluster.adopts() || nodes.isEmpty()) {
      return Optional.of("the file does not have 'adopt: true'");
    }
    if (isUntouched()) {
      return nodes.stream().anyMatch(node -> node.has(ForeignNode.KEPT))
          ? Optional.empty()
          : Optional.of("the hand-over has not begun");
    }
    for (ForeignNode node : nodes) {
      if (!node.has(ForeignNode.KEPT)) {
        return Optional.of(node.name() + " has no former configuration in " + ForeignNode.KEPT);
      }
      if (!node.adoptedLayers().equals(KeptConfiguration.layers(cluster))) {
        return Optional.of(
            "the former configuration fits exactly these layers: "
                + String.join(", ", node.adoptedLayers()));
      }
    }
    // the hand-over sets up alerts, the UPS, SBD and the witness only after it has removed the
    // foreign CIB
    if (cluster.firewall().isEmpty() && nodes.stream().anyMatch(node -> node.cib().isPresent())) {
      return Optional.empty();
    }
    if (cluster.notifications().isPresent()) {
      return Optional.of("remove 'notify' from the file, and apply it first");
    }
    if (cluster.ups().isPresent()) {
      return Optional.of("remove 'ups' from the file, and apply it first");
    }
    boolean hasWatchdog = cluster.nodes().values().stream().anyMatch(it -> it.fencing().watchdog());
    return hasWatchdog || cluster.policy().witness().isPresent() || cluster.firewall().isPresent()
        ? Optional.of(
            "remove 'witness', 'watchdog' and 'firewall' from the file, and apply it first")
        : Optional.empty();
  }

  /** Whether the nodes have at most a copy of their foreign configuration. */
  private boolean isUntouched() {
    return !ForeignNode.hasBegun(context)
        && ForeignNode.all(context).stream()
            .allMatch(
                node ->
                    DeclaredResources.on(context.cluster(), node.name()).stream()
                        .allMatch(node::hasForeignFile));
  }

  static boolean isOwn(Step step) {
    return step.role() == StepRole.ENDS_RELEASE;
  }

  @SuppressWarnings("DistinctVarargsChecker") // each node is adjusted twice
  public List<Step> steps() {
    List<ForeignNode> nodes = ForeignNode.all(context);
    if (isUntouched()) {
      return nodes.stream().map(node -> forget(node).mark(PlanSymbol.CHANGE).build()).toList();
    }
    List<Step.Builder> steps = new ArrayList<>();
    steps.addAll(inTurn(nodes, "stop", this::stopPacemaker));
    for (ForeignNode node : nodes) {
      DeclaredNfs.of(context.cluster())
          .filter(_ -> node.has(ForeignNode.NFS))
          .ifPresent(
              nfs ->
                  steps.add(
                      NfsHandOver.release(nfs, node.name())
                          .needs(UNMANAGED)
                          .provides(NFS_STARTED)));
      steps.add(restore(node));
    }
    // A node takes verify-alg and csums-alg from its peer (drbd_receiver.c, receive_SyncParam), so
    // the first one is adjusted again.
    List<ForeignNode> twice = Stream.concat(nodes.stream(), nodes.stream()).toList();
    steps.addAll(inTurn(twice, "adjust", this::adjust));
    List<ForeignNode> members = nodes.stream().filter(node -> node.has(ForeignNode.CIB)).toList();
    members.forEach(node -> steps.add(startPacemaker(node)));
    members.stream().limit(1).forEach(node -> steps.add(resume(node, members.size())));
    nodes.stream()
        .filter(node -> FilterPlanner.isSystemOnLvm(node.facts()))
        .forEach(node -> steps.add(rebuildInitramfs(node)));
    nodes.forEach(node -> steps.add(forget(node).needs(ADJUSTED, RESUMED, REBUILT)));
    return steps.stream().map(step -> step.mark(PlanSymbol.CHANGE).build()).toList();
  }

  private static List<Step.Builder> inTurn(
      List<ForeignNode> nodes, String verb, UnaryOperator<Step.Builder> content) {
    List<Step.Builder> steps = new ArrayList<>();
    for (int turn = 1; turn <= nodes.size(); turn++) {
      steps.add(
          content.apply(
              Step.node("release", verb + "-" + turn, nodes.get(turn - 1).name())
                  .needs(Condition.turnDone(verb, turn - 1))
                  .provides(Condition.turnDone(verb, turn))));
    }
    return steps;
  }

  private static Script script(String name) {
    return Script.resource(ReleasePlanner.class, name).withoutFinalNewline();
  }

  private String resources() {
    return DeclaredResources.all(context.cluster()).stream()
        .map(resource -> resource.name().text())
        .collect(Collectors.joining(" "));
  }

  private Step.Builder stopPacemaker(Step.Builder step) {
    return step.says(
            "Stop Cairn's Pacemaker, and leave all resources running",
            "there is no automatic failover until the plan ends")
        .guard(
            Guard.that(
                "the replicas are in sync, on the disks that the former files name",
                script("same-disks.sh")
                    .withShell("resources", resources())
                    .withShell("files", KeptConfiguration.FILES)
                    .text()))
        .runs(
            // in an unfinished hand-over, Cairn's Pacemaker may run without deciding yet
            Command.script(
                "if [ -e %s ] || grep -q -s -x -F %s /etc/corosync/corosync.conf; then\n%s\nfi"
                    .formatted(
                        FencePeer.DECIDES,
                        Shell.quote(ManagedFile.HEADER.strip()),
                        FencePeer.HAND_BACK)))
        .provides(UNMANAGED);
  }

  private Step.Builder restore(ForeignNode node) {
    return Step.node("release", "restore", node.name())
        .says(
            "Remove Cairn's units, tags and labels, and restore the former files",
            "the layers keep running without units")
        .runs(
            Command.script(
                script("restore.sh")
                    .with("header", ManagedFile.HEADER.strip())
                    .withShell("files", KeptConfiguration.FILES)
                    .withShell("resources", resources())
                    .withShell("retired", KeptConfiguration.RETIRED)
                    .text()),
            Command.put(ManagedFile.without(LvmPaths.LOCAL, LvmConfig.BLOCK)),
            Command.exec("sh", KeptConfiguration.UNDO))
        .needs(UNMANAGED, NFS_STARTED)
        .provides(RESTORED);
  }

  private Step.Builder adjust(Step.Builder step) {
    return step.says("Adjust DRBD to the former files", "it runs with Cairn's settings")
        .runs(Command.script(script("adjust.sh").withShell("resources", resources()).text()))
        .needs(RESTORED)
        .provides(ADJUSTED);
  }

  private static Step.Builder startPacemaker(ForeignNode node) {
    return Step.node("release", "start", node.name())
        .says("Start Pacemaker with the former CIB, in maintenance mode", "it probes all resources")
        .runs(Command.script(script("start.sh").withShell("cib", ForeignNode.CIB).text()))
        .needs(ADJUSTED)
        .provides(STARTED);
  }

  private static Step.Builder resume(ForeignNode node, int members) {
    return Step.node("release", "resume", node.name())
        .says(
            "End maintenance mode, unless Pacemaker would stop or start a resource",
            "the former constraints may move resources back")
        .effect(Effect.DISRUPTIVE)
        .runs(
            Command.script(
                script("resume.sh")
                    .withShell("nodeCount", members)
                    .withShell("awaitIdle", FencePeer.AWAIT_IDLE)
                    .text()))
        .needs(STARTED)
        .provides(RESUMED);
  }

  private static Step.Builder rebuildInitramfs(ForeignNode node) {
    return Step.node("release", "rebuild", node.name())
        .says(
            "Rebuild the initramfs",
            "the root file system is on LVM, and Cairn's filter is removed")
        .runs(FilterPlanner.renewal(node.facts()))
        .needs(ADJUSTED, RESUMED)
        .provides(REBUILT);
  }

  private static Step.Builder forget(ForeignNode node) {
    return Step.node("release", "forget", node.name())
        .role(StepRole.ENDS_RELEASE)
        .says("Remove Cairn's markers and secrets", "the cluster is released")
        .runs(
            Command.script(
                "cd /var/lib/cairn\nrm -rf holder drbd secrets pacemaker " + ForeignNode.KEPT));
  }
}
