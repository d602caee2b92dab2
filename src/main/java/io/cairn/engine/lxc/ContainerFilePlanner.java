package io.cairn.engine.lxc;

import io.cairn.contract.files.FileDiff;
import io.cairn.contract.files.FileFacts;
import io.cairn.contract.files.FileStage;
import io.cairn.contract.files.SecretRecord;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Lxc;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Plural;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The planner for one group of a container's files.
 *
 * @param answers whether the container works with its present files, so that a failed change is
 *     rolled back
 */
record ContainerFilePlanner(
    Lxc layer, NodeName node, FileGroup group, ContentFacts seen, boolean answers) {
  /** The steps, in the order in which they must run. */
  List<Step> steps() {
    List<ServiceFile> changed = declared().stream().filter(found()::differs).toList();
    List<Step> steps = new ArrayList<>();
    recordSecrets().ifPresent(steps::add);
    changed.stream().filter(ServiceFile::isSecret).map(this::upload).forEach(steps::add);
    if (!changed.isEmpty() || isOwed()) {
      steps.add(write(changed));
    }
    return steps;
  }

  private List<ServiceFile> declared() {
    return group.of(layer);
  }

  private FileFacts found() {
    return seen instanceof ContentFacts.Read read
        ? read.files()
        : FileFacts.parse(List.of(), List.of());
  }

  private boolean isOwed() {
    return seen instanceof ContentFacts.Read read && read.owed().contains(group);
  }

  private FileStage stage() {
    return new FileStage(group.word(), declared());
  }

  private ContainerShell shell() {
    return new ContainerShell(layer);
  }

  private Step.Builder step(String verb, String intent, String why) {
    return Step.layer(layer.name(), verb, node)
        .says(intent, seen instanceof ContentFacts.Read ? why : ContentPlanner.NOT_KNOWN)
        .guard(LxcGuards.isRunning(layer));
  }

  private Optional<Step> recordSecrets() {
    List<ServiceFile> secrets =
        declared().stream()
            .filter(file -> file.isSecret() && !found().recorded().contains(file.path()))
            .toList();
    if (secrets.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        step(
                "record-secret-" + group.word(),
                "Keep " + Plural.of(secrets.size(), "secret file") + " out of plans",
                "the container has no record of the secret")
            .runs(shell().definitions(), shell().run(SecretRecord.add(secrets).toShell()))
            .build());
  }

  private Step upload(ServiceFile file) {
    return step(
            "secret-" + layer.contents().files().indexOf(file),
            "Upload the secret for " + file.path(),
            "the container does not have it as declared")
        .uploads(file, shell().forward(stage().receive(file, "base64 --decode")))
        .build();
  }

  private Step write(List<ServiceFile> changed) {
    List<String> commands =
        (isOwed() ? declared() : changed)
            .stream().flatMap(file -> file.onChange().stream()).distinct().toList();
    String intent =
        changed.isEmpty()
            ? "Finish the change of the container's files"
            : "Write " + Plural.of(changed.size(), "file") + " in the container";
    boolean createsAll =
        seen instanceof ContentFacts.Read
            && !changed.isEmpty()
            && changed.stream().allMatch(file -> found().found(file).isEmpty());
    return step(
            group.word(),
            intent + (commands.isEmpty() ? "" : ", and run: " + String.join("; ", commands)),
            changed.isEmpty() ? "an earlier apply did not complete it" : "not as declared")
        .mark(createsAll ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
        // Cairn cannot tell a reload from a restart
        .effect(
            commands.isEmpty() || !(seen instanceof ContentFacts.Read)
                ? Effect.SAFE
                : Effect.DISRUPTIVE)
        .diff(new FileDiff(found()).of(changed))
        .runs(shell().definitions())
        .runs(changed.stream().filter(file -> !file.isSecret()).map(this::staging).toList())
        .runs(shell().run(script(changed)))
        .build();
  }

  private Command staging(ServiceFile file) {
    return shell().send(file.text().orElseThrow(), stage().receive(file, "cat"));
  }

  private String script(List<ServiceFile> changed) {
    List<String> calls = new ArrayList<>();
    changed.forEach(file -> calls.add("if_changed " + stage().add(file)));
    stage().validations().forEach(call -> calls.add("[ ! -s \"$stage/list\" ] || " + call));
    for (ServiceFile file : declared()) {
      file.onChange()
          .ifPresent(command -> calls.add(Shell.join(List.of("on_change", file.path(), command))));
    }
    calls.add(answers ? "commit undo" : "commit keep");
    boolean touchesUnits =
        (isOwed() ? declared() : changed).stream().anyMatch(ServiceFile::isUnitFile);
    return Script.resource(ContainerFilePlanner.class, "write-files.sh")
        .with("marker", group.marker())
        .withShell(
            "functions", stage().functions(group.previous(), ContainerShell.WHERE, touchesUnits))
        .withShell(
            "await",
            layer
                .ready()
                .filter(_ -> answers)
                .map(ready -> ReadinessProbe.await(layer, ReadinessProbe.inContainer(ready)))
                .orElse(":"))
        .withShell("calls", String.join("\n", calls))
        .text();
  }
}
