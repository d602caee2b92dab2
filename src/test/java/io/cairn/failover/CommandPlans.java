package io.cairn.failover;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.operate.ClusterConnection;
import io.cairn.operate.ManualFailover;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.run.RunEvent;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plans of Cairn's real commands, from a recorded survey into which the model's state is
 * written.
 */
final class CommandPlans {
  private static final NodeName TARGET = Design.NODES.getFirst();

  enum Request {
    FAILOVER,
    FAILOVER_WITH_LOSS,
    MOVE,
    APPLY,
    REJOIN,
    UPDATE_WITNESS,
    NEW_DISK,
    NEW_SERVER,
    ADD_PEER
  }

  sealed interface PlannedStep {
    /** Whether the step is about the node that the command names. */
    boolean isOnTarget();

    /** A step of DRBD or Pacemaker, with its guards and checks. */
    record OnNode(boolean isOnTarget, String script) implements PlannedStep {}

    /** Writes a resource file that names the peer. */
    record Configure(boolean isOnTarget) implements PlannedStep {}

    /** Sets or lifts a node's block. */
    record OnWitness(boolean isOnTarget, boolean blocks) implements PlannedStep {}
  }

  private record Question(Request request, List<Map<String, String>> replies, String log) {}

  private final Cluster cluster;
  private final Drbd resource;
  private final Context recorded;
  private final Product product;
  private final Map<Question, List<PlannedStep>> plans = new HashMap<>();

  CommandPlans(Cluster cluster, Product product) throws IOException {
    this.cluster = cluster;
    this.resource = (Drbd) cluster.layer(new LayerName("r0"));
    this.recorded = PlanCasesTest.context(Design.CASE);
    this.product = product;
  }

  /** The steps of a command that names that node; none if it is refused, or has nothing to do. */
  List<PlannedStep> of(Request request, ModelWorld world, ModelNode target) {
    boolean readsLog = request == Request.FAILOVER || request == Request.FAILOVER_WITH_LOSS;
    Question question =
        new Question(
            request,
            List.of(
                switch (request) {
                  case NEW_DISK -> SurveyReplies.withBlankDisk(world, target);
                  case ADD_PEER -> SurveyReplies.withoutPeer(world, target);
                  case NEW_SERVER -> SurveyReplies.NEW_SERVER;
                  case FAILOVER, FAILOVER_WITH_LOSS, MOVE, APPLY, REJOIN, UPDATE_WITNESS ->
                      SurveyReplies.of(world, target, target);
                },
                SurveyReplies.of(world, world.peer(target), target),
                readsLog || request == Request.UPDATE_WITNESS
                    ? SurveyReplies.ofWitness(world, target)
                    : Map.of()),
            readsLog ? target.replica.log.text : "");
    return plans.computeIfAbsent(
        question,
        _ ->
            plan(question).stream()
                .filter(
                    step -> Set.of("r0", "pacemaker", "witness").contains(step.subject().word()))
                .map(CommandPlans::planned)
                .toList());
  }

  private List<Step> plan(Question question) {
    Context context = context(question.replies);
    return switch (question.request) {
      case FAILOVER -> failover(context, question.log, Set.of());
      case FAILOVER_WITH_LOSS -> failover(context, question.log, Set.of(resource));
      case MOVE ->
          Move.plan(context, resource, TARGET, Move.Mode.OFFLINE)
                  instanceof Move.Feasibility.Possible move
              ? move.plan().steps()
              : List.of();
      case APPLY -> only("promote", new DrbdEngine().plan(context));
      case ADD_PEER ->
          Plan.of(new DrbdEngine().plan(context)).steps().stream()
              .filter(step -> step.id().matches("r0/(require-peer|configure)@" + TARGET))
              .limit(1)
              .toList();
      case UPDATE_WITNESS -> new WitnessBlock(context).steps();
      case NEW_DISK, NEW_SERVER -> only("create-metadata", new DrbdEngine().plan(context));
      case REJOIN -> only("connect", new DrbdEngine().rejoin(resource, TARGET, context));
    };
  }

  private static List<Step> only(String verb, List<Step> steps) {
    return steps.stream().filter(step -> step.id().contains("/" + verb + "@")).toList();
  }

  private List<Step> failover(Context context, String log, Set<Drbd> loss) {
    ClusterConnection site =
        new ClusterConnection(
            cluster,
            context.engines(),
            List.of(new Survivor(product.survey().apply(log))),
            new Unwatched());
    return switch (ManualFailover.plan(
        site, context, resource, TARGET, new ManualFailover.Word(Set.of(), loss))) {
      case ManualFailover.Feasibility.Possible takeover ->
          Stream.concat(
                  new WitnessBlock(context).block(takeover.toBlock()).stream(),
                  takeover.plan().steps().stream())
              .toList();
      // as a refusal, this would silently remove every failover from the search
      case ManualFailover.Feasibility.NoProof doubt ->
          throw new AssertionError("the model's peer is off: " + doubt);
      case ManualFailover.Feasibility.AlreadyThere _, Refusal _ -> List.of();
    };
  }

  private Context context(List<Map<String, String>> replies) {
    SequencedMap<NodeName, Observed.NodeSurvey> nodes =
        new LinkedHashMap<>(recorded.observed().nodes());
    for (int i = 0; i < replies.size(); i++) {
      NodeName name = i < Design.NODES.size() ? Design.NODES.get(i) : Design.WITNESS;
      NodeFacts facts = recorded.facts(name).orElseThrow();
      Map<String, Reply> all = new HashMap<>(facts.replies());
      replies
          .get(i)
          .forEach((probe, text) -> all.put(probe, new Reply(0, product.survey().apply(text), "")));
      // the witness has no DRBD device, which would hold a blank disk
      NodeName like = SurveyReplies.isBlank(replies.get(i)) ? Design.WITNESS : name;
      BlockDevices blocks = recorded.facts(like).orElseThrow().blocks();
      nodes.put(
          name,
          replies.get(i).isEmpty()
              ? new Observed.NodeSurvey.Unreachable("No route to host")
              : new Observed.NodeSurvey.Answered(
                  new NodeFacts(facts.system(), blocks, facts.mounts(), all)));
    }
    return product.context().apply(Context.of(cluster, new Observed(nodes), recorded.engines()));
  }

  private static PlannedStep planned(Step step) {
    if (step.node().equals(Design.WITNESS)) {
      return new PlannedStep.OnWitness(
          step.id().contains("-" + TARGET + "@"), step.id().contains("/block-"));
    }
    if (step.id().startsWith("r0/configure@")) {
      return new PlannedStep.Configure(step.node().equals(TARGET));
    }
    if (step.id().contains("/create-metadata@")) {
      // the other guards test that the disk is blank
      List<Guard> ofState =
          step.guards().stream()
              .filter(guard -> guard.test().toShell().contains("/proc/drbd"))
              .toList();
      return new PlannedStep.OnNode(true, "set -eu\n" + tests(ofState));
    }
    String commands =
        step.commands().stream()
            .map(command -> command.toShell() + "\n")
            .collect(Collectors.joining());
    return new PlannedStep.OnNode(
        step.node().equals(TARGET),
        ("set -eu\n" + tests(step.guards()) + commands + tests(step.checks())).intern());
  }

  private static String tests(List<Guard> guards) {
    return guards.stream()
        .map(guard -> "(\n" + guard.test().toShell() + "\n)\n")
        .collect(Collectors.joining());
  }

  /** It gets no reply to a ping, and has that kernel log. */
  private record Survivor(String log) implements Host {
    @Override
    public NodeName node() {
      return TARGET;
    }

    @Override
    public ScriptOutcome run(String script, String input, Consumer<String> progress) {
      return new ScriptOutcome.Ended(
          new Reply(0, script.contains(" ping ") ? "10.0.254.2 1\n10.1.0.6 1\n" : log, ""));
    }

    @Override
    public void renew() {}

    @Override
    public void close() {}
  }

  private record Unwatched() implements ClusterConnection.Watcher {
    @Override
    public Journal journal() {
      throw new AssertionError("planning runs no step");
    }

    @Override
    public void begins(Plan plan) {}

    @Override
    public void saw(RunEvent event) {}

    @Override
    public boolean isStopped() {
      return false;
    }
  }
}
