package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import io.cairn.proposal.Server;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.shell.Printable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The servers that a command names in place of a cluster file.
 *
 * @param hosts as ssh(1) takes them
 * @param name the cluster's name; in the lab, that of the lab
 */
record NamedServers(Invocation invocation, List<String> hosts, Optional<String> name) {
  /** Surveys them in that way; each must answer, and have its own host name. */
  List<ForeignServer> survey(Function<Session, Context> surveyor) {
    List<SshTarget> targets = hosts.stream().map(NamedServers::target).toList();
    try (Session session = open()) {
      Observed observed = surveyor.apply(session).observed();
      List<ForeignServer> servers = new ArrayList<>();
      List<NodeName> names = List.copyOf(session.cluster().nodes().keySet());
      for (int i = 0; i < targets.size(); i++) {
        String why = hosts.get(i) + ": " + observed.unreachable().get(names.get(i));
        NodeFacts facts = observed.facts(names.get(i)).orElseThrow(() -> new UserException(why));
        servers.add(new ForeignServer(login(targets.get(i), facts), facts));
      }
      requireNames(servers);
      return servers;
    }
  }

  /** A session whose nodes are the servers, in their order. */
  Session open() {
    if (invocation.isLab() && name.isEmpty()) {
      throw new UserException(
          "which lab? Add --name LAB: the name of the cluster that it was made for.");
    }
    return invocation.reading(bare(hosts.stream().map(NamedServers::target).toList()));
  }

  private static SshTarget target(String host) {
    return SshTarget.parse(host)
        .orElseThrow(
            () -> new UserException("'" + host + "' is no server. Expected: " + SshTarget.RULE));
  }

  /** A file with only the typed servers, whose host names are not known yet. */
  private ClusterFile bare(List<SshTarget> targets) {
    String nodes =
        IntStream.range(0, targets.size())
            .mapToObj(
                i ->
                    "  %s: { ssh: \"%s\" }\n"
                        .formatted(
                            invocation.isLab() ? hosts.get(i) : "server" + (i + 1), targets.get(i)))
            .collect(Collectors.joining());
    String text = "cluster: \"%s\"\nnodes:\n%s".formatted(name.orElse("new"), nodes);
    return switch (ClusterFile.parse("the command line", text)) {
      case ParseResult.Parsed(var file) -> file;
      case ParseResult.Rejected(var problems) ->
          throw new UserException(problems.getFirst().render().strip());
    };
  }

  /** A lab VM is reached through the lab; the file gets the address that a server would have. */
  private SshTarget login(SshTarget target, NodeFacts facts) {
    return invocation.isLab()
        ? new SshTarget(
            Optional.of("root"),
            Server.of(target, facts).mainAddress().map(IpAddress::toString).orElse(target.host()),
            Optional.empty())
        : target;
  }

  private static void requireNames(List<ForeignServer> servers) {
    Set<NodeName> names = new HashSet<>();
    for (ForeignServer server : servers) {
      String host = server.facts().system().hostName();
      if (!NodeName.isValid(host)) {
        throw new UserException(
            Printable.line(
                "'" + host + "' cannot be the name of a node. Expected: " + NodeName.RULE));
      }
      if (!names.add(server.name())) {
        throw new UserException(
            "two of the servers have the host name "
                + server.name()
                + ". Either they are the same server, or one needs another name: hostnamectl hostname NAME");
      }
    }
  }
}
