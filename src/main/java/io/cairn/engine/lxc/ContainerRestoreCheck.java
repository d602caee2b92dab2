package io.cairn.engine.lxc;

import io.cairn.contract.RehearsalCommands;
import io.cairn.contract.RestoreCheck;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Rehearsal;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Optional;

/**
 * The restore test and the rehearsal of containers: a script on the nodes that starts a copy. The
 * copy has no network, so it disturbs nothing.
 */
final class ContainerRestoreCheck {
  static final String PATH = "/usr/local/lib/cairn/container-trial.sh";

  private ContainerRestoreCheck() {}

  /** The script file, syntax-checked before it is installed. */
  static ManagedFile file() {
    return ManagedFile.whole(PATH, TEXT).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  static Optional<Step> install(NodeName node, NodeFacts facts) {
    return RestoreCheck.install("lxc", "containers", file(), node, facts);
  }

  /**
   * Shell that tests the restored container.
   *
   * @param copy shell for its directory
   */
  static String run(Lxc layer, String copy) {
    return "sh %s %s %s%s"
        .formatted(
            PATH,
            layer.name(),
            copy,
            layer
                .ready()
                .map(ready -> " " + Shell.quote(ReadinessProbe.inContainer(ready)))
                .orElse(""));
  }

  /** The copy has another name, or the real container could not get its usual control group. */
  static RehearsalCommands rehearse(Lxc layer, String copy) {
    String name = "rehearsal-" + layer.name();
    return new RehearsalCommands(
        "sh %s %s %s %s %s %d"
            .formatted(
                PATH,
                name,
                copy,
                Shell.quote(layer.ready().map(ReadinessProbe::inContainer).orElse("true")),
                Shell.quote(layer.rehearsal().flatMap(Rehearsal::check).orElse("true")),
                TimeLimits.of(layer).firstAnswer()),
        "lxc-stop --kill --lxcpath=/run/cairn/trial --name=" + name);
  }

  // Below /run the restored container's root can reach its files, which are kept in a directory
  // that only root may enter. Its processes are not in their parent's process group, so killing the
  // parent does not end them.
  private static final String TEXT =
      Script.resource(ContainerRestoreCheck.class, "container-trial.sh").text();
}
