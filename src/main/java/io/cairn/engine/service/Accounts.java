package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The users and groups of a service on its nodes. Files are owned by id, so each needs the same id
 * on all of them.
 *
 * @param seen the nodes' replies, those of active nodes first
 */
record Accounts(Service layer, Map<NodeName, ServiceFacts> seen) {
  /** Larger than the number of known accounts, so that no two of them ever try the same ID. */
  private static final int STRIDE = 20;

  static Accounts of(Service layer, Context context) {
    Map<NodeName, ServiceFacts> seen = new LinkedHashMap<>();
    Stream.concat(context.activeOn(layer).stream(), context.cluster().nodesOf(layer).stream())
        .distinct()
        .forEach(
            node ->
                context
                    .facts(node)
                    .ifPresent(facts -> seen.put(node, ServiceFacts.of(layer, facts))));
    return new Accounts(layer, seen);
  }

  /** Creates the accounts that the packages which are missing on the node would create. */
  List<Step> steps(NodeName node) {
    return Stream.ofNullable(seen.get(node))
        .flatMap(
            here ->
                KnownAccount.of(layer).stream()
                    .filter(account -> account.isCreatedByAny(here.missing()))
                    .filter(account -> isMissing(account.name(), here))
                    .map(account -> create(account, node, here)))
        .toList();
  }

  // a node that reports no user at all has not been read
  private static boolean isMissing(String name, ServiceFacts here) {
    return !here.users().accounts().isEmpty() && !here.users().accounts().containsKey(name);
  }

  private Step create(KnownAccount account, NodeName node, ServiceFacts here) {
    String name = account.name();
    long uid = idOn(here, IdKind.USER, name);
    long gid = idOn(here, IdKind.GROUP, name);
    // both tools refuse an ID that another account has taken since the survey
    String script =
        Script.of(
                """
                getent group @name@ > /dev/null || groupadd --system --gid @gid@ @name@
                getent passwd @name@ > /dev/null ||
                  useradd --system --uid @uid@ --gid @name@ --no-create-home --home-dir @home@ --shell @shell@ @name@""")
            .withShell("name", name)
            .withShell("uid", uid)
            .withShell("gid", gid)
            .withShell("home", account.home())
            .withShell("shell", account.shell())
            .text();
    return Step.node("accounts", name, node)
        .says(
            "Create the user %s with UID %d and GID %d".formatted(name, uid, gid),
            "its package would choose the ids on each node separately")
        .runs(Command.script(script))
        .check(
            Guard.that(
                name + " has these ids",
                "[ \"$(id -u %1$s):$(id -g %1$s)\" = %2$d:%3$d ] || { id %1$s; exit 1; }"
                    .formatted(name, uid, gid)))
        .provides(NodeCondition.ACCOUNTS.on(node))
        .build();
  }

  /** The ID that the account already uses; a free one if the node has given that to another. */
  private long idOn(ServiceFacts here, IdKind kind, String name) {
    Ids ids = here.ids(kind);
    return Optional.ofNullable(ids.accounts().get(name))
        .or(() -> inUse(kind, name).filter(id -> ids.isFreeFor(name, id)))
        .orElseGet(() -> freeEverywhere(name, KnownAccount.firstId(name)));
  }

  private Optional<Long> inUse(IdKind kind, String name) {
    return seen.values().stream()
        .map(facts -> facts.ids(kind))
        .flatMap(ids -> Stream.of(ids.accounts(), ids.data()))
        .flatMap(ids -> Stream.ofNullable(ids.get(name)))
        .findFirst();
  }

  /** An ID that no other user or group has on any node. */
  long freeEverywhere(String name, long first) {
    return LongStream.iterate(first, id -> id + STRIDE)
        .filter(id -> isFree(IdKind.USER, name, id) && isFree(IdKind.GROUP, name, id))
        .findFirst()
        .orElseThrow();
  }

  boolean isFree(IdKind kind, String name, long id) {
    return seen.values().stream().allMatch(facts -> facts.ids(kind).isFreeFor(name, id));
  }
}
