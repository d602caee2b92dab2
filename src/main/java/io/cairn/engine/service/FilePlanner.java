package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.files.FileDiff;
import io.cairn.contract.files.FileFacts;
import io.cairn.contract.files.FileStage;
import io.cairn.contract.files.SecretRecord;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.timeout.KillReport;
import io.cairn.engine.service.FileChanges.Activation;
import io.cairn.graph.Service;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Plural;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The planner for a service's {@code files} on one node.
 *
 * <p>The nodes that run the service go first, one at a time: they validate the files, and prove
 * them by a reload or a start. A standby cannot do either without the data, and gets only proven
 * files, so that a failover never meets a configuration that has already failed.
 */
record FilePlanner(Service layer, NodeName node, Context context) {
  /** The service's files are in place on the node. */
  static Condition written(Service layer, NodeName node) {
    return LayerCondition.CONFIGURED.of(layer.name(), node);
  }

  /** The service runs on the node, and works with these files. */
  private Condition proven(NodeName on) {
    return LayerCondition.FILES_VERIFIED.of(layer.name(), on);
  }

  List<Step> steps(NodeFacts facts) {
    FileChanges changes = FileChanges.of(layer, facts);
    ServiceFacts service = ServiceFacts.of(layer, facts);
    Optional<Activation> activation = activation(changes, service);
    List<Step> steps = new ArrayList<>();
    recordSecrets(changes.seen()).ifPresent(steps::add);
    if (!changes.isNothing()) {
      changes.files().stream().filter(ServiceFile::isSecret).map(this::upload).forEach(steps::add);
      steps.add(write(changes, activation, service.answers()));
    }
    if (activation.isEmpty() && active().contains(node) && changesOnAnyNode()) {
      steps.add(prove());
    }
    return steps;
  }

  /** Empty where the service is not to run, or gets its first start from another step. */
  private Optional<Activation> activation(FileChanges changes, ServiceFacts service) {
    // an interrupted apply may have stopped the service, and left its rollback undone
    boolean hasRun = service.isUp() || changes.owed().isPresent();
    if (changes.isNothing() || !hasRun || !active().contains(node)) {
      return Optional.empty();
    }
    // a service that does not answer has nothing to lose, and a reload may not reach it
    return Optional.of(
        changes.needsRestart() || !service.answers() ? Activation.RESTART : Activation.RELOAD);
  }

  private boolean changesOnAnyNode() {
    return !layer.files().isEmpty()
        && context.cluster().nodesOf(layer).stream()
            .flatMap(each -> context.facts(each).stream())
            .anyMatch(facts -> !FileChanges.of(layer, facts).isNothing());
  }

  private List<NodeName> active() {
    return context.activeOn(layer).stream()
        .filter(each -> context.facts(each).isPresent())
        .toList();
  }

  private List<Condition> prerequisites() {
    List<Condition> needs = new ArrayList<>();
    needs.add(NodeCondition.PACKAGES.on(node));
    needs.add(ServicePlanner.installed(layer, node));
    needs.add(recorded());
    active().stream()
        .takeWhile(other -> !other.equals(node))
        .forEach(other -> needs.add(proven(other)));
    if (active().contains(node)) {
      context
          .cluster()
          .lowerLayers(layer)
          .forEach(lower -> needs.add(Condition.active(lower.name(), node)));
    }
    return needs;
  }

  private FileStage stage() {
    return new FileStage(layer.unit(), layer.files());
  }

  private Condition uploaded() {
    return LayerCondition.SECRETS_UPLOADED.of(layer.name(), node);
  }

  private Condition recorded() {
    return LayerCondition.SECRETS_RECORDED.of(layer.name(), node);
  }

  private Optional<Step> recordSecrets(FileFacts seen) {
    List<ServiceFile> secrets =
        layer.files().stream()
            .filter(file -> file.isSecret() && !seen.recorded().contains(file.path()))
            .toList();
    if (secrets.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Step.layer(layer.name(), "record-secrets", node)
            .says(
                "Keep " + Plural.of(secrets.size(), "secret file") + " out of backups and plans",
                "the node has no record of the secret")
            .runs(SecretRecord.add(secrets))
            .needs(NodeCondition.PACKAGES.on(node), ServicePlanner.installed(layer, node))
            .provides(recorded(), Condition.ready(layer.name(), node))
            .build());
  }

  private Step upload(ServiceFile file) {
    return Step.layer(layer.name(), "secret-" + layer.files().indexOf(file), node)
        .says("Upload the secret for " + file.path(), "the node does not have it as declared")
        .uploads(file, Command.script(stage().receive(file, "base64 --decode")))
        .needs(prerequisites())
        .provides(uploaded())
        .build();
  }

  private Step write(FileChanges changes, Optional<Activation> activation, boolean answers) {
    Step.Builder step =
        Step.layer(layer.name(), "files", node)
            .says(
                intent(changes, activation),
                changes.files().isEmpty() ? "an earlier apply was interrupted" : "not as declared")
            .mark(changes.createsAll() ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
            .effect(
                activation.equals(Optional.of(Activation.RESTART))
                    ? Effect.DISRUPTIVE
                    : Effect.SAFE)
            .diff(new FileDiff(changes.seen()).of(changes.files()))
            .runs(
                changes.files().stream()
                    .filter(file -> !file.isSecret())
                    .map(this::staging)
                    .toList())
            .runs(Command.script(script(changes, activation, answers)))
            .needs(prerequisites())
            .needs(uploaded())
            .provides(written(layer, node), Condition.ready(layer.name(), node));
    if (activation.isPresent()) {
      // a reload may end the daemon, and Pacemaker would restart it with the new files
      step.needs(Condition.unmonitored(layer.name())).provides(proven(node));
    }
    return step.build();
  }

  private Step prove() {
    return Step.layer(layer.name(), "prove", node)
        .says(
            "Check that " + layer.unit() + " works with its files",
            "other nodes get only files that work")
        .mark(PlanSymbol.CHANGE)
        .runs(Command.script(new ServiceCheck(layer, node, context.cluster()).script()))
        .needs(written(layer, node), Condition.active(layer.name(), node))
        .provides(proven(node))
        .build();
  }

  private String intent(FileChanges changes, Optional<Activation> activation) {
    String files =
        changes.files().isEmpty()
            ? "Finish the change of the files"
            : "Write " + Plural.of(changes.files().size(), "configuration file");
    return files + activation.map(kind -> ", and " + kind.word() + " " + layer.unit()).orElse("");
  }

  private Command staging(ServiceFile file) {
    return Command.put(
        ManagedFile.verbatim(stage().staged(file), file.text().orElseThrow()).withMode("0600"));
  }

  private String script(FileChanges changes, Optional<Activation> activation, boolean answers) {
    List<String> calls = new ArrayList<>();
    changes.files().forEach(file -> calls.add(stage().add(file)));
    if (active().isEmpty() || active().contains(node)) {
      calls.addAll(stage().validations());
    }
    String commit =
        Shell.join(
            List.of(
                "commit",
                activation.map(Activation::word).orElse("none"),
                answers ? "undo" : "keep"));
    calls.add(new OnChange(layer).around(commit, changes.files()));
    return Script.resource(FilePlanner.class, "write-files.sh")
        .withoutFinalNewline()
        .withShell(
            "functions",
            stage()
                .functions(
                    stage().directory() + ".previous",
                    "on the node",
                    changes.touchesUnits() || changes.owed().isPresent()))
        .with("marker", FileChanges.marker(layer))
        .with("below", ServiceUnit.below(layer, context.cluster()))
        .withShell(
            "check",
            activation
                .map(_ -> new ServiceCheck(layer, node, context.cluster()).functions())
                .orElse(""))
        .withShell(
            "restart",
            KillReport.around(
                "systemctl restart -- \"$unit\" && systemctl start -- \"$unit\" $members"))
        .withShell("onChange", OnChange.commands(changes.files()))
        .withShell("calls", String.join("\n", calls))
        .text();
  }
}
