package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.session.ExportPasswords;
import io.cairn.app.session.FenceCredentials;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.RecordedApply;
import io.cairn.app.session.Session;
import io.cairn.app.session.StaleCheck;
import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Context;
import io.cairn.contract.fact.Distribution;
import io.cairn.engine.node.NodeNeeds;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Tunnel;
import io.cairn.host.SshOptions;
import io.cairn.operate.Apply;
import io.cairn.operate.ReleaseUpgrade;
import io.cairn.plan.Selection;
import io.cairn.provider.lab.Lab;
import io.cairn.provider.lab.NodePackages;
import io.cairn.provider.lab.Release;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code cairn lab up}: boots a VM for each node, and applies the cluster file without asking. */
public record StartLab(Invocation invocation) {
  public StartLab {
    if (!invocation.isLab()) {
      throw new IllegalArgumentException("This is a bug in Cairn: lab up on real servers");
    }
  }

  /** Boots plain servers, on which a later apply installs the missing packages. */
  public void boot() {
    Cluster cluster = invocation.parse().cluster();
    invocation.lab(cluster).up(cluster, Map.of());
  }

  public Result bootAndApply() {
    ClusterFile file = invocation.parse();
    invocation.lab(file.cluster()).up(file.cluster(), packages(invocation.cluster(file)));
    return apply();
  }

  /** Gives each lab VM those packages; without any, the packages of a release upgrade. */
  public void fetch(String suite, List<String> packages) {
    Cluster cluster = invocation.cluster(invocation.parse());
    invocation
        .lab(cluster)
        .fetch(
            suite,
            node -> {
              List<String> arguments =
                  new ArrayList<>(List.of(packages.isEmpty() ? "full-upgrade" : "install", "--"));
              arguments.addAll(
                  packages.isEmpty()
                      ? ReleaseUpgrade.packages(cluster, node, invocation.context().engines())
                      : packages);
              return arguments;
            });
  }

  private Map<NodeName, NodePackages> packages(Cluster cluster) {
    NodeNeeds needs = new NodeNeeds(invocation.context().engines().all());
    Distribution debian = new Distribution.Debian(Release.of(cluster.lab().system()).version());
    Map<NodeName, NodePackages> packages = new LinkedHashMap<>();
    for (NodeName node : cluster.nodes().keySet()) {
      packages.put(
          node,
          new NodePackages(
              // the lab fetches this one itself
              needs.packages(cluster, node, debian).stream()
                  .filter(name -> !name.equals(Tunnel.PACKAGE))
                  .toList(),
              NodeNeeds.servicePackages(cluster, node)));
    }
    return packages;
  }

  private Result apply() {
    try (Session session = invocation.changing("cairn lab up")) {
      Context before = session.survey();
      StaleCheck check = StaleCheck.of(session, invocation.source().text());
      // lab VMs are for trying files out
      RecordedApply apply =
          RecordedApply.of(
              session, check, Selection.ALL, check.last().highest(), /* isApproved= */ true);
      Apply.Outcome outcome = apply.run(before, new FenceCredentials(session, before, _ -> true));
      Result result = apply.finish(outcome, before);
      if (result == Result.DONE) {
        new ExportPasswords(session).askForMissing(before, Selection.ALL);
        session.showStatus();
      } else if (outcome instanceof Apply.Outcome.Refused
          && session.cluster().bottomUp().stream().anyMatch(Layer::isExisting)) {
        session.say(
            "The disks of new lab VMs are blank. Create the objects that have 'existing: true' there with 'cairn lab ssh', then run 'cairn apply --lab'.");
      }
      return result;
    }
  }

  /** The ssh(1) command that logs in to a lab VM. */
  public static List<String> login(Lab lab, NodeName node) {
    SshOptions login = lab.login(node);
    List<String> argv = new ArrayList<>(List.of("ssh"));
    argv.addAll(login.arguments());
    argv.add(login.target().host());
    return argv;
  }
}
