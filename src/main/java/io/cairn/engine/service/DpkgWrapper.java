package io.cairn.engine.service;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/**
 * A dpkg wrapper that lets apt upgrade a service's packages on a node where its data is not
 * mounted; see dpkg.sh.
 */
final class DpkgWrapper {
  private static final ManagedFile SCRIPT =
      new ManagedFile(
          AptCommands.WRAPPERS + "/dpkg",
          "0755",
          new ManagedFile.Content.Whole(Shell.resource(DpkgWrapper.class, "dpkg.sh")),
          List.of("sh", "-n", ManagedFile.CANDIDATE));

  // apt.conf(5), "Directories"; applies to all users of libapt, such as unattended-upgrades
  private static final ManagedFile SETTING =
      ManagedFile.whole(
              "/etc/apt/apt.conf.d/50cairn", "Dir::Bin::dpkg \"%s\";\n".formatted(SCRIPT.path()))
          .checkedBy(
              "apt-config", "--option=quiet=1", "--config-file", ManagedFile.CANDIDATE, "shell");

  /** In the order of writing: apt does not work while the setting names a missing file. */
  static final List<ManagedFile> FILES = List.of(SCRIPT, SETTING);

  /** Shell that removes both once no service on the node needs them. */
  static final String REMOVE =
      "grep -q -s '^AssertPathIsMountPoint=' %s || rm --force -- %s %s"
          .formatted(Units.path("*.service.d/cairn.conf"), SETTING.path(), SCRIPT.path());

  private DpkgWrapper() {}

  /** Whether the node can be the standby of a service with a file system. */
  static boolean isOn(NodeName node, Cluster cluster) {
    return ServiceProbes.only(cluster.bottomUpOn(node)).stream()
        .anyMatch(layer -> ServiceUnit.hasMovingData(layer, cluster));
  }

  static Optional<Step> install(NodeName node, NodeFacts facts, Cluster cluster) {
    List<Command> missing =
        FILES.stream().filter(file -> !file.isIn(facts)).map(Command::put).toList();
    if (!isOn(node, cluster) || missing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("service", "apt", node)
            .says(
                "Let apt upgrade services while the node is a standby",
                "package scripts fail on an immutable mount point")
            .runs(missing)
            .needs(NodeCondition.PACKAGES.on(node))
            .build());
  }
}
