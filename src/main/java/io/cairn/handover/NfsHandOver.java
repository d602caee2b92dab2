package io.cairn.handover;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.HandOverCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.engine.export.DeclaredNfs;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The switch between the NFS server of the foreign agents and Cairn's, on one node. To its clients
 * each direction is a reboot of the same server.
 */
record NfsHandOver(DeclaredNfs declared, ForeignNode node, CibPrimitive server) {
  /** The directory of nfs-utils, to which the agent binds its {@code nfs_shared_infodir}. */
  static final String RECORDS = "/var/lib/nfs";

  private static final Condition STOPPED = HandOverCondition.FOREIGN_NFS_STOPPED.reached();

  static Optional<NfsHandOver> of(Context context, ForeignNode node) {
    return DeclaredNfs.of(context.cluster())
        .flatMap(
            declared ->
                node.primitives().stream()
                    .filter(NfsHandOver::isServer)
                    .findFirst()
                    .map(server -> new NfsHandOver(declared, node, server)));
  }

  static boolean isServer(CibPrimitive agent) {
    return agent.standard().equals("ocf") && agent.type().equals("nfsserver");
  }

  boolean bindsRecords() {
    return !records().equals(RECORDS);
  }

  private String records() {
    String shared = server.parameter("nfs_shared_infodir");
    return shared.isEmpty() ? RECORDS : shared;
  }

  /** The IDs of the agents' resources, in the order of their start. */
  private List<String> resources() {
    return Stream.of("block", "nfsserver", "exportfs", "unblock", "nfsnotify")
        .flatMap(
            kind ->
                node.primitives().stream()
                    .filter(it -> it.standard().equals("ocf"))
                    .filter(
                        it ->
                            kind.equals(
                                it.type().equals("portblock")
                                    ? it.parameter("action")
                                    : it.type())))
        .map(CibPrimitive::id)
        .toList();
  }

  /** The content of {@link ForeignNode#NFS}. */
  String kept() {
    return String.join(" ", resources()) + "\n" + records();
  }

  /** Adds the stop of the foreign server, once nothing else delays the start of Cairn's. */
  List<Step> insertStop(List<Step> steps) {
    Condition configured = declared.configured(node.name());
    Set<Condition> served =
        declared.exports().stream()
            .map(it -> Condition.active(it.name(), node.name()))
            .collect(Collectors.toSet());
    List<Step> starts =
        steps.stream().filter(step -> !Collections.disjoint(step.provides(), served)).toList();
    Optional<Step> configure =
        steps.stream().filter(step -> step.provides().contains(configured)).findFirst();
    if (configure.isEmpty()
        || starts.stream().noneMatch(step -> step.role() == StepRole.STARTS_EXPORT)) {
      return steps;
    }
    Step stop =
        stop()
            .needs(configure.get().needs())
            .needs(
                starts.getFirst().needs().stream()
                    .filter(need -> !need.equals(configured))
                    .toList())
            .build();
    return steps.stream()
        .flatMap(
            step ->
                step.equals(configure.get())
                    ? Stream.of(stop, step.also(Set.of(STOPPED), Set.of()))
                    : Stream.of(step))
        .toList();
  }

  private Step.Builder stop() {
    return Step.layer(declared.exports().getFirst().name(), "stop-agents", node.name())
        .says(
            "Stop the former NFS server",
            "its clients wait for Cairn's server, and keep their mounts and locks")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .guard(
            Guard.that(
                declared.mount() + " is mounted", "mountpoint -- " + Shell.quote(declared.mount())))
        .runs(
            declared.closePorts(),
            Command.script(
                script("stop-nfs.sh", declared)
                    .with("info", records())
                    .with("scope", server.parameter("nfs_server_scope"))
                    .withShell("resources", Shell.join(resources()))
                    .text()))
        .provides(STOPPED);
  }

  /** Until the last agent has started, a client would get "stale file handle". */
  static Step.Builder release(DeclaredNfs declared, NodeName node) {
    return Step.node("release", "nfs", node)
        .says(
            "Give the NFS server back to the former agents",
            "it restarts where it runs; its clients keep their mounts, but NFSv3 locks only if the agent has nfs_ip")
        .effect(Effect.DISRUPTIVE)
        .runs(
            declared.removal(),
            declared.closePorts(),
            Command.script(
                script("resume-nfs.sh", declared)
                    .with("agents", ForeignNode.NFS)
                    .with("cib", ForeignNode.CIB)
                    .with("gate", declared.gate())
                    .text()));
  }

  private static Script script(String name, DeclaredNfs declared) {
    return Script.resource(NfsHandOver.class, name)
        .withoutFinalNewline()
        .with("mount", declared.mount());
  }
}
