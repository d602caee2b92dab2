package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.AllEngines;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.engine.network.Leases;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.plan.Plan;
import io.cairn.proposal.DataPaths;
import io.cairn.proposal.MountInspection;
import io.cairn.proposal.PairProposal;
import io.cairn.proposal.ServerGroup;
import io.cairn.proposal.ServerPair;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.protect.LeftBehind;
import io.cairn.protect.Undo;
import io.cairn.shell.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code cairn protect}: describes a single server as one of a pair, or takes the pair apart. */
public record ProtectServer(Invocation invocation) {
  /**
   * What the operator has named on the first server, beside the first path.
   *
   * @param directories further directories to copy
   * @param metadata the device for external metadata
   * @param services units that use the data, beside those that Cairn finds
   */
  public record Choices(
      List<String> directories, Optional<String> metadata, List<String> services) {
    public Choices {
      directories = List.copyOf(directories);
      services = List.copyOf(services);
    }
  }

  /**
   * Writes the cluster file. It only reads the servers.
   *
   * @param data {@code HOST:/PATH}
   * @param name the cluster's name; in the lab, that of the lab
   */
  public void describe(String data, String second, Optional<String> name, Choices choices) {
    int colon = data.indexOf(":/");
    if (colon < 0) {
      throw new UserException(
          "name the first server with the path of its data, as in: root@db1:/var/lib/postgresql");
    }
    List<String> paths =
        Stream.concat(Stream.of(data.substring(colon + 1)), choices.directories().stream())
            .map(path -> path.replaceFirst("(?<=.)/+$", ""))
            .toList();
    refuse(paths, DataPaths.obstacles(paths));
    List<String> units = choices.services().stream().map(ProtectServer::unit).toList();
    invocation.source().requireNew();
    List<Engine> engines = new ArrayList<>(AllEngines.build().all());
    engines.addAll(List.of(new ServerGroup.Probes(), new MountInspection.Probes(paths, units)));
    List<ForeignServer> servers =
        new NamedServers(
                invocation.with(new Engines(engines)),
                List.of(data.substring(0, colon), second),
                name)
            .survey(Session::survey);
    ServerPair pair = new ServerPair(servers.getFirst(), servers.getLast());
    PairProposal proposal = PairProposal.of(pair, paths, choices.metadata());
    refuse(paths, proposal.obstacles());
    Cluster cluster =
        invocation
            .source()
            .createChecked(proposal.text(name.orElseGet(pair::clusterName)))
            .cluster();
    invocation.reporter().findings(LeftBehind.findings(cluster, servers.getFirst().facts()));
    servers.forEach(
        server -> invocation.reporter().findings(Leases.check(cluster, server.facts())));
  }

  private static String unit(String name) {
    if (!name.matches("\\w[\\w@.:-]*") || name.matches(".*\\.(socket|timer|target|mount|path)")) {
      throw new UserException(
          Printable.text(
              "--service takes one systemd service, as in nginx.service, not '" + name + "'."));
    }
    return name.endsWith(".service") ? name : name + ".service";
  }

  private static void refuse(List<String> paths, List<String> obstacles) {
    if (!obstacles.isEmpty()) {
      throw new UserException(
          Printable.text(
              String.join(", ", paths)
                  + " cannot be protected:\n  "
                  + String.join("\n  ", obstacles)));
    }
  }

  public Result undo(boolean isDryRun) {
    try (Session session = invocation.open("cairn protect --undo", isDryRun)) {
      Context context = session.survey();
      for (Layer layer : new AdminStates(context).layers()) {
        ControlLayer.requireUnmarked(layer, context);
      }
      Undo undo = Undo.of(context);
      Optional<String> obstacle = undo.obstacle();
      if (obstacle.isPresent()) {
        throw new UserException(obstacle.get() + ". Nothing was changed.");
      }
      Plan plan = Plan.of(undo.steps());
      session.show(plan);
      if (isDryRun) {
        return Result.DONE;
      }
      invocation.requireAgreement(Approval.QUESTION, "yes");
      return session.run(plan, undo.result());
    }
  }
}
