package io.cairn.engine.lxc;

import io.cairn.contract.files.SecretRecord;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The planner for the packages and files of a container, on its active node. They are stored in its
 * root file system, so a standby needs nothing.
 *
 * @param answers whether the container runs and passes its {@code ready} check
 */
record ContentPlanner(Lxc layer, NodeName node, ContentFacts seen, boolean answers) {
  /** The reason for a step that has to find out for itself whether there is anything to do. */
  static final String NOT_KNOWN = "the container is not running, so its contents are not known yet";

  /** The container runs, but may lack the software that its {@code ready} check asks. */
  static Condition booted(Lxc layer, NodeName node) {
    return LayerCondition.BOOTED.of(layer.name(), node);
  }

  /** The container is active only after all these steps, so that Pacemaker waits for them. */
  List<Step> steps() {
    // a finding, see ContentRules
    if (seen instanceof ContentFacts.Unreadable) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>(files(FileGroup.APT));
    packages().ifPresent(steps::add);
    steps.addAll(files(FileGroup.OTHER));
    if (!steps.isEmpty()) {
      LxcShell.ready(layer).map(this::await).ifPresent(steps::add);
    }
    return inOrder(steps);
  }

  private List<Step> inOrder(List<Step> steps) {
    List<Step> ordered = new ArrayList<>();
    Condition before = booted(layer, node);
    for (Step step : steps) {
      Condition after = Condition.done(step);
      // a package or a command may restart the daemon that Pacemaker monitors
      ordered.add(
          step.also(
              Set.of(before, Condition.unmonitored(layer.name())),
              Set.of(after, Condition.active(layer.name(), node))));
      before = after;
    }
    return ordered;
  }

  private List<Step> files(FileGroup group) {
    return new ContainerFilePlanner(layer, node, group, seen, answers).steps();
  }

  private Optional<Step> packages() {
    List<String> missing =
        seen instanceof ContentFacts.Read read ? read.missing() : layer.contents().packages();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    ContainerShell shell = new ContainerShell(layer);
    String names = String.join(", ", missing);
    return Optional.of(
        Step.layer(layer.name(), "packages", node)
            .says(
                "Install " + names + " in the container",
                seen instanceof ContentFacts.Read ? "not installed" : NOT_KNOWN)
            .guard(LxcGuards.isRunning(layer))
            .runs(
                shell.definitions(),
                Command.script("progress " + Shell.quote("installing " + names)),
                shell.run(installation(missing)))
            .build());
  }

  private String installation(List<String> packages) {
    return Script.resource(ContentPlanner.class, "install-packages.sh")
        .withShell("patiently", AptCommands.PATIENTLY)
        .withShell("explain", SecretRecord.explain("/run/cairn/apt.log", ContainerShell.WHERE))
        .withShell("packages", Shell.join(packages))
        .withShell(
            "install",
            AptCommands.REPAIR
                + "\n"
                + AptCommands.installing(packages, "--no-upgrade", "--no-remove"))
        .with(
            "noApt",
            layer.name()
                + " has no apt-get: 'packages' and 'ssh-keys' need an image of Debian or a derivative")
        .with(
            "failed",
            "apt could not install " + String.join(", ", packages) + " in " + layer.name())
        .with(
            "unreachable",
            layer.name()
                + " cannot reach its package archive: "
                + (layer.network().isEmpty()
                    ? "it has no 'network'"
                    : "check the 'gateway' of its network, and its /etc/resolv.conf and apt sources"))
        .text();
  }

  private Step await(String test) {
    return Step.layer(layer.name(), "await", node)
        .says("Wait until the container answers", "it has a 'ready' check")
        .mark(PlanSymbol.CHANGE)
        .runs(Command.script(ReadinessProbe.await(layer, test)))
        .build();
  }
}
