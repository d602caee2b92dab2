package io.cairn.engine.service;

import io.cairn.contract.RehearsalCommands;
import io.cairn.contract.RestoreCheck;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Optional;

/**
 * The restore test and the rehearsal of services: a script on the nodes that starts a service with
 * a copy of its data.
 */
final class ServiceRestoreCheck {
  static final String PATH = "/usr/local/lib/cairn/service-trial.sh";

  /** The package that provides systemd-nspawn. */
  static final String PACKAGE = "systemd-container";

  private ServiceRestoreCheck() {}

  /** Whether the service needs the script. */
  static boolean isOf(Service layer, Cluster cluster) {
    return isRestored(layer, cluster) || layer.rehearsal().isPresent();
  }

  /** A service's data on several file systems is never restored at the same time. */
  private static boolean isRestored(Service layer, Cluster cluster) {
    return cluster.backup().isPresent() && ServiceUnit.mounts(layer, cluster).size() == 1;
  }

  static boolean isOn(NodeName node, Cluster cluster) {
    return ServiceProbes.only(cluster.bottomUpOn(node)).stream()
        .anyMatch(layer -> isOf(layer, cluster));
  }

  /** The script file, syntax-checked before it is installed. */
  static ManagedFile file() {
    return ManagedFile.whole(PATH, TEXT).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  static Optional<Step> install(NodeName node, NodeFacts facts) {
    return RestoreCheck.install("service", "services", file(), node, facts);
  }

  /**
   * Shell that tests the restored data, if the service can be tested.
   *
   * @param copy shell for the root directory of the restored copy
   */
  static Optional<String> run(Service layer, String copy, Cluster cluster) {
    return isRestored(layer, cluster)
        ? Optional.of(call(layer, copy, ReadinessProbe.test(layer, cluster), cluster))
        : Optional.empty();
  }

  /** The container has a scope of its own (systemd-nspawn(1), --keep-unit). */
  static RehearsalCommands rehearse(Service layer, String copy, NodeName node, Cluster cluster) {
    return new RehearsalCommands(
        startOnStandby(layer, copy, node, cluster),
        "systemctl kill --signal=KILL -- \"cairn-trial-$pid.scope\"");
  }

  private static String startOnStandby(Service layer, String copy, NodeName node, Cluster cluster) {
    TimeLimits limits = TimeLimits.of(layer);
    return String.join(
        " ",
        call(layer, copy, ReadinessProbe.test(layer, node, cluster), cluster),
        Shell.quote(DataCheck.of(layer, place(layer, cluster))),
        // the script waits a third of this time for an answer
        Long.toString(Math.max(limits.start() + limits.firstAnswer(), 3 * limits.firstAnswer())),
        "\"$(ip -oneline address show scope global | awk '{ print $4 }') %s\""
            .formatted(cluster.floatingIp(layer, node).map(IpAddress::toString).orElse("")));
  }

  private static String call(Service layer, String copy, Optional<String> ready, Cluster cluster) {
    return String.join(
        " ",
        // a private copy of a mount would keep its DRBD device open (mount_namespaces(7))
        "unshare --mount --net --propagation slave -- sh " + PATH,
        Shell.quote(layer.unit()),
        copy,
        Shell.quote(place(layer, cluster)),
        ready.map(Shell::quote).orElse("true"));
  }

  private static String place(Service layer, Cluster cluster) {
    return ServiceUnit.mounts(layer, cluster).getFirst().mount();
  }

  // An overlay on a live root may see that root change, but cannot damage it (Linux kernel,
  // Documentation/filesystems/overlayfs.rst, "Changes to underlying filesystems").
  private static final String TEXT =
      Script.resource(ServiceRestoreCheck.class, "service-trial.sh")
          .withShell("members", MemberUnits.of("\"$unit\""))
          .withShell("membersWork", MemberUnits.work("\"$unit\""))
          .text();
}
