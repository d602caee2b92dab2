package io.cairn.engine.pacemaker;

import io.cairn.contract.Engines;
import io.cairn.contract.FencePeer;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.MountHolders;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/** The scripts that Pacemaker and DRBD run on the nodes; they are resources next to this class. */
final class Scripts {
  private static final String LIBRARY = "/usr/local/lib/cairn/";
  private static final String AGENTS = "/usr/lib/ocf/resource.d/cairn/";

  static final String HOLD = LIBRARY + "pacemaker.sh";

  /** Run by Pacemaker when a node was fenced. */
  static final String POWER_ON = LIBRARY + "power-on.sh";

  static final String NODE_AGENT = AGENTS + "node";

  static final String STACK_AGENT = AGENTS + "stack";

  /** The part that depends on the cluster file. */
  static final String SETTINGS = LIBRARY + "cluster.sh";

  private Scripts() {}

  /** All scripts, each after those that it sources: Pacemaker may run one at any moment. */
  static List<ManagedFile> all(Members members, NodeName node, Engines engines, NodeFacts facts) {
    List<ManagedFile> all = new ArrayList<>();
    new Failback(members).script(node, engines, facts).ifPresent(all::add);
    all.add(new AgentSettings(members, node, engines, facts).file());
    all.addAll(fixed(members));
    return List.copyOf(all);
  }

  /** Those that are the same on all nodes. */
  static List<ManagedFile> fixed(Members members) {
    List<ManagedFile> all = new ArrayList<>();
    if (!members.stackedResources().isEmpty()) {
      all.add(script(StackedPairAgent.PATH, StackedPairAgent.TEXT));
    }
    all.addAll(
        List.of(
            replica(),
            script(LIBRARY + "health.sh", health()),
            nodeAgent(),
            stackAgent(members),
            program(FenceAgent.PATH, FenceAgent.TEXT),
            program(POWER_ON, text("power-on.sh")),
            fencePeer(),
            script(HOLD, text("pacemaker.sh")),
            AptHooks.RESTARTS));
    if (members.haveWatchdogs()) {
      all.add(Sbd.FALLBACK);
    }
    members.witness().ifPresent(_ -> all.addAll(List.of(AptHooks.QDEVICE, Qdevice.PRIORITY)));
    if (members.haveFinalVote()) {
      all.add(Qdevice.DROP_IN);
    }
    return all;
  }

  /** The scripts that decide whether a replica may take over. */
  static List<ManagedFile> deciding(Members members) {
    return List.of(replica(), nodeAgent(), stackAgent(members), fencePeer());
  }

  private static ManagedFile nodeAgent() {
    return program(NODE_AGENT, text("node.sh"));
  }

  private static ManagedFile stackAgent(Members members) {
    return program(
        STACK_AGENT,
        text("stack.sh")
            .replace("# PAIRS\n", StackedPairAgent.handOver(members))
            .replace("  : MOUNT HOLDERS\n", MountHolders.PIDS.indent(2)));
  }

  private static ManagedFile replica() {
    return script(LIBRARY + "replica.sh", text("replica.sh"));
  }

  private static ManagedFile fencePeer() {
    return script(FencePeer.SCRIPT, text("fence-peer.sh"));
  }

  static String health() {
    return (text("health.sh") + "\n" + text("transitions.sh"))
        .replace("  # PARTS\n", MemberUnits.of("\"$1\"").indent(2))
        .replace("  # DEAD PARTS\n", MemberUnits.dead("\"$1\"").indent(2));
  }

  /** The resource without its first line, which is only for ShellCheck. */
  static String text(String resource) {
    return Shell.resource(Scripts.class, resource).replaceFirst("#!/bin/sh\n", "");
  }

  private static ManagedFile program(String path, String text) {
    return new ManagedFile(
        path,
        "0755",
        new ManagedFile.Content.Whole("#!/bin/sh\n" + ManagedFile.HEADER + text),
        List.of("sh", "-n", ManagedFile.CANDIDATE));
  }

  static ManagedFile script(String path, String text) {
    return ManagedFile.whole(path, text).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }
}
