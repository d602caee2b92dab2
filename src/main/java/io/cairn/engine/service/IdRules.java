package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that compare the owners of a service's files with the users and groups of its nodes.
 */
record IdRules(Accounts accounts, Context context) {
  // /run and /var may be file systems of their own; containers have their own users
  private static final String FIND_ON_NODE =
      "find / /run /var /var/log -xdev -regextype egrep"
          + " -regex '/var/(lib|cache)/(lxc|docker|container[ds]|machines)' -prune -o";

  /** An account, and the ID that owns its files. */
  private record Owner(IdKind kind, String name, long id) {}

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (Owner owner : owners()) {
      ids(owner)
          .forEach(
              (node, id) -> {
                if (id != owner.id()) {
                  findings.add(differs(owner, node, id));
                }
              });
    }
    return findings;
  }

  private List<NodeName> active() {
    return context.activeOn(accounts.layer());
  }

  private List<Owner> owners() {
    List<Owner> owners = new ArrayList<>();
    for (NodeName node : active()) {
      ServiceFacts facts = accounts.seen().get(node);
      if (facts != null) {
        owners.addAll(owners(facts, IdKind.USER));
        owners.addAll(owners(facts, IdKind.GROUP));
      }
    }
    return owners.stream().distinct().toList();
  }

  /** After a failover or a restore, the node may map the data's ID to another name. */
  private static List<Owner> owners(ServiceFacts facts, IdKind kind) {
    Map<String, Long> owners = new TreeMap<>(facts.ids(kind).owners());
    facts
        .ids(kind)
        .data()
        .forEach(
            (name, id) -> {
              if (!runsAsAnotherUser(facts, name)) {
                owners.values().removeIf(id::equals);
                owners.put(name, id);
              }
            });
    return owners.entrySet().stream()
        .map(owner -> new Owner(kind, owner.getKey(), owner.getValue()))
        .toList();
  }

  private static boolean runsAsAnotherUser(ServiceFacts facts, String name) {
    Long owner = facts.users().data().get(name);
    return facts.isUp()
        && facts.ready().kind() == ReadyState.Kind.ANSWERS
        && (owner == null || !owner.equals(facts.users().accounts().get(name)));
  }

  /** The account's ID on each node that has the account. */
  private Map<NodeName, Long> ids(Owner owner) {
    Map<NodeName, Long> ids = new LinkedHashMap<>();
    accounts
        .seen()
        .forEach(
            (node, facts) -> {
              Long id = facts.ids(owner.kind()).accounts().get(owner.name());
              if (id != null) {
                ids.put(node, id);
              }
            });
    return ids;
  }

  private Finding differs(Owner owner, NodeName node, long id) {
    String account = owner.kind().noun + " " + owner.name();
    return Finding.warning(Code.SERVICE_IDS_DIFFER)
        .at(Location.on(node, (owner.kind() == IdKind.USER ? owner.name() : account)))
        .saw(
            "the %s has %s %d there, and its files have %d"
                .formatted(account, owner.kind().id, id, owner.id()),
            "the same " + owner.kind().id + " on all nodes")
        .because(
            "On " + node + " the files belong to another account, so the service may not start.",
            "Give the account and its files one id that no other account has on any node.\n"
                + correction(owner));
  }

  /** Never renumbers another account: it may belong to a daemon that cannot be stopped. */
  private String correction(Owner owner) {
    boolean isFree = accounts.isFree(owner.kind(), owner.name(), owner.id());
    // IDs from 1000 are for regular users (Debian Policy, 9.2.2), and stay in that range
    long first = owner.id() < 1000 ? KnownAccount.firstId(owner.name()) : 2000;
    long wanted = isFree ? owner.id() : accounts.freeEverywhere(owner.name(), first);
    Map<NodeName, Long> ids = ids(owner);
    List<String> lines = new ArrayList<>();
    ids.forEach(
        (node, id) -> {
          if (id != wanted) {
            lines.add("On " + node + ":\n  " + renumber(owner, id, wanted));
          }
        });
    if (isFree && active().stream().allMatch(node -> ids.getOrDefault(node, wanted) == wanted)) {
      return String.join("\n", lines);
    }
    lines.add("On %s:\n  %s".formatted(active().getFirst(), changeData(owner, ids, wanted)));
    return whileStopped(String.join("\n", lines));
  }

  private static String renumber(Owner owner, long from, long to) {
    return "%s %d %s && %s %s"
        .formatted(
            owner.kind().modify,
            to,
            Shell.quote(owner.name()),
            FIND_ON_NODE,
            change(owner.kind(), from, to));
  }

  private String changeData(Owner owner, Map<NodeName, Long> ids, long wanted) {
    String mounts =
        ServiceUnit.mounts(accounts.layer(), context.cluster()).stream()
            .map(mount -> Shell.quote(mount.mount()))
            .collect(Collectors.joining(" "));
    // files written since a failover have the active node's ID
    return Stream.of(owner.id(), ids.getOrDefault(active().getFirst(), wanted))
        .distinct()
        .filter(id -> id != wanted)
        .map(id -> "find %s -xdev %s".formatted(mounts, change(owner.kind(), id, wanted)))
        .collect(Collectors.joining("\n  "));
  }

  private static String change(IdKind kind, long from, long to) {
    return "%s %d -execdir %s --no-dereference %d {} +"
        .formatted(kind.findTest, from, kind.changeOwner, to);
  }

  // Pacemaker Explained, "Cluster Options": in maintenance-mode nothing is started or monitored
  private String whileStopped(String commands) {
    String nodes = active().stream().map(NodeName::text).collect(Collectors.joining(", "));
    String unit = Shell.quote(accounts.layer().unit());
    String property = "\n  crm_attribute --name maintenance-mode ";
    boolean isWatched = context.cluster().failover() == Failover.AUTOMATIC;
    String enterMaintenance = isWatched ? property + "--update true" : "";
    String leaveMaintenance = isWatched ? property + "--delete" : "";
    return """
        Stop the service on %s:%s
          systemctl stop %s
        %s
        Start it on %s:
          systemctl start %s%s"""
        .formatted(nodes, enterMaintenance, unit, commands, nodes, unit, leaveMaintenance);
  }
}
