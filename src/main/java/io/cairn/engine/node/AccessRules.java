package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.SystemFacts;
import io.cairn.diagnostic.AccessFailure;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The rules for whether Cairn can work on a node at all: it is reachable, grants root, and runs a
 * supported system.
 */
final class AccessRules {
  // Proxmox VE has Debian's os-release(5), so it is recognized by this package
  private static final String PROXMOX = "pve-manager";

  private static final String UNVERIFIED =
      "This may be a different server, or a man-in-the-middle attack. Cairn ran no command on it.";

  private AccessRules() {}

  /** The reasons why nodes gave no facts; one finding for all that only lack the same password. */
  static Map<NodeName, Finding> unreachable(Context context) {
    Observed observed = context.observed();
    Map<NodeName, Finding> findings = new LinkedHashMap<>();
    observed
        .nodes()
        .forEach(
            (node, survey) -> {
              if (survey instanceof Observed.NodeSurvey.Unreachable failure) {
                findings.put(
                    node,
                    observed.slow().contains(node)
                        ? slow(node, failure.why())
                        : finding(context, node, failure));
              }
            });
    return findings;
  }

  private static Finding slow(NodeName node, String why) {
    return Finding.error(Code.NODE_SLOW)
        .at(Location.of(node))
        .saw(why, "a complete survey")
        .because(
            "The node accepts logins, but is booting or overloaded. Its state is unknown until a survey ends in time.",
            "'cairn status' waits longer than the web page. If this lasts, look at the node's load.");
  }

  /** The finding for one node that gave no facts. */
  static Finding finding(Context context, NodeName node, Observed.NodeSurvey.Unreachable failure) {
    Cluster cluster = context.cluster();
    String why = failure.why();
    return switch (failure.cause()) {
      case AccessFailure.UnknownHostKey _ -> unknownHostKey(cluster.node(node).ssh(), node);
      case AccessFailure.ChangedHostKey key -> changedHostKey(cluster.node(node).ssh(), node, key);
      case AccessFailure.NoRoot cause -> RootRules.refused(node, why, cause);
      case AccessFailure.NoPassword cause ->
          RootRules.unanswered(context.observed().failedWith(cause), why, cause.user());
      case AccessFailure.Locked _ -> busy(node, why);
      case AccessFailure.NoReply _, AccessFailure.ProbeBlocked _ -> silent(cluster, node, why);
    };
  }

  static Finding silent(Cluster cluster, NodeName node, String why) {
    return Finding.error(Code.NODE_UNREACHABLE)
        .at(Location.of(node))
        .saw(why, "passwordless SSH login as " + cluster.node(node).ssh())
        .because(
            "The state of the node is unknown, and Cairn never assumes that an unreachable node is idle.",
            "Test the login manually, and continue once it works without a prompt:\n  "
                + byHand(cluster.node(node).ssh())
                + " true");
  }

  private static String byHand(SshTarget ssh) {
    return "ssh "
        + ssh.user().map(user -> "-l " + user + " ").orElse("")
        + ssh.port().map(port -> "-p " + port + " ").orElse("")
        + ssh.host();
  }

  // ssh's own warning is a page of capitals, and omits the one question that matters
  private static Finding changedHostKey(
      SshTarget ssh, NodeName node, AccessFailure.ChangedHostKey key) {
    return Finding.error(Code.NODE_HOST_KEY_CHANGED)
        .at(Location.of(node))
        .saw(
            "its host key has changed"
                + key.fingerprint().map(text -> " (now " + text + ")").orElse(""),
            "the key recorded in known_hosts")
        .because(
            UNVERIFIED,
            "Continue only if you know the cause, such as a reinstallation of "
                + node
                + " or a replaced server. Read the fingerprint on its console (ssh-keygen -lf"
                + " /etc/ssh/ssh_host_ed25519_key.pub), remove the old key, and log in once if ssh shows the same fingerprint:\n  "
                + key.removal().orElse("ssh-keygen -R " + ssh.host())
                + "\n  "
                + byHand(ssh));
  }

  private static Finding unknownHostKey(SshTarget ssh, NodeName node) {
    return Finding.error(Code.NODE_HOST_KEY_UNKNOWN)
        .at(Location.of(node))
        .saw("its host key is not known on this computer", "the key recorded in known_hosts")
        .because(
            UNVERIFIED,
            "Log in once manually, and compare the fingerprint with the one on the console:\n  "
                + byHand(ssh));
  }

  private static Finding busy(NodeName node, String why) {
    return Finding.error(Code.NODE_LOCKED)
        .at(Location.of(node))
        .saw(why, "one Cairn process per node")
        .because(
            "Two processes that change the same node would undo each other's work.",
            "Wait for the other process to finish, then run the same command again. If that process was killed, its last"
                + " step still runs to completion.");
  }

  static Optional<Finding> unsupported(NodeName node, SystemFacts system) {
    if (system.packages().containsKey(PROXMOX)) {
      return Optional.of(proxmox(node, system.packages().getOrDefault(PROXMOX, "")));
    }
    if (Distribution.of(system).isPresent()) {
      return Optional.empty();
    }
    String seen = system.osRelease().getOrDefault("PRETTY_NAME", system.system().strip());
    return Optional.of(
        Finding.error(Code.NODE_UNSUPPORTED)
            .at(Location.of(node))
            .saw(seen, "one of " + Distribution.names())
            .because(
                "Package names, versions and network configuration differ between distributions. Cairn changes only those that it supports.",
                "Install Debian 13 on " + node + "."));
  }

  /** Reported only before the first change; afterwards the decision has been made. */
  static Optional<Finding> untried(Context context, NodeNeeds needs) {
    Map<String, String> untried = new LinkedHashMap<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .filter(facts -> !needs.missing(context.cluster(), node, facts).isEmpty())
          .flatMap(facts -> Distribution.of(facts.system()))
          .filter(distribution -> !distribution.isTried())
          .ifPresent(distribution -> untried.put(node.text(), distribution.name()));
    }
    return untried.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.note(Code.NODE_UNTESTED)
                .at(Location.of(String.join(", ", untried.keySet())))
                .saw(String.join(", ", new TreeSet<>(untried.values())), "")
                .because(
                    "Support for this system is based on its documentation. Cairn has never been run on it.",
                    "Try it first on nodes without valuable data."));
  }

  private static Finding proxmox(NodeName node, String version) {
    return Finding.error(Code.NODE_UNSUPPORTED)
        .at(Location.of(node))
        .saw("Proxmox VE " + version, "one of " + Distribution.names())
        .because(
            "Proxmox VE is based on Debian, but has its own LXC and network tools, and manages storage and containers"
                + " itself. It and Cairn would undo each other's changes.",
            "Install Debian 13 on " + node + ", or manage it with Proxmox VE alone.");
  }

  static Optional<Finding> otherName(NodeName node, SystemFacts system) {
    return system.hostName().equals(node.text())
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.NODE_OTHER_HOST_NAME)
                .at(Location.of(node))
                .saw("uname -n prints " + system.hostName(), node.text())
                .because(
                    "DRBD identifies the local host by this name (drbd.conf(5), on). A mismatch may also mean that this is the wrong server.",
                    system.hostName().startsWith(node + ".") && NodeName.isValid(system.hostName())
                        ? "Use the node's own host name in the cluster file: " + system.hostName()
                        : "If this is the right server, set its host name:\n  hostnamectl set-hostname "
                            + node));
  }
}
