package io.cairn.view.plan;

import io.cairn.contract.step.Action;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.Cluster;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import io.cairn.view.FindingJson;
import io.cairn.view.format.Json;
import java.util.List;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON view of a plan: every step with its edges, guards, commands, files and checks. */
public final class PlanJson {
  private PlanJson() {}

  /**
   * The planning result with its findings. {@code refused} is true if an error prevents applying
   * it. For a partial plan, {@code chosen} is the selection, {@code along} names the steps included
   * as dependencies, and {@code leftOut} the excluded ones.
   */
  public static String of(Planner.Result planned, Cluster cluster) {
    return of(planned, cluster, List.of());
  }

  /**
   * A change in the cloud, made before any step on the nodes.
   *
   * @param mark as in the text view: {@code +}, {@code ~} or {@code -}
   */
  public record CloudTask(String mark, String intent, List<String> command) {
    public CloudTask {
      command = List.copyOf(command);
    }
  }

  /** The view when instances must be created first, so that later steps are not yet known. */
  public static String of(Cluster cluster, List<CloudTask> cloud) {
    return Json.text(
        node(Plan.of(List.of()), cluster).put("refused", false).set("cloud", tasks(cloud)));
  }

  private static JsonNode tasks(List<CloudTask> cloud) {
    return Json.array(
        cloud,
        task ->
            Json.object()
                .put("mark", task.mark())
                .put("intent", task.intent())
                .set("command", Json.texts(task.command())));
  }

  /** The view with {@code cloud}, for nodes that are cloud instances. */
  public static String of(Planner.Result planned, Cluster cluster, List<CloudTask> cloud) {
    ObjectNode json = node(planned.plan(), cluster);
    if (!cloud.isEmpty()) {
      json.set("cloud", tasks(cloud));
    }
    json.put("refused", planned.isRefused());
    if (!planned.selection().isAll()) {
      json.set("chosen", selection(planned.selection()));
      json.set("along", ids(planned.part().along()));
      json.set("leftOut", ids(planned.part().leftOut()));
    }
    return Json.text(json.set("findings", FindingJson.array(planned.findings())));
  }

  static ObjectNode selection(Selection selection) {
    ObjectNode json = Json.object();
    json.set("nodes", Json.texts(selection.nodes()));
    return json.set("layers", Json.texts(selection.layers()));
  }

  private static JsonNode ids(List<Step> steps) {
    return Json.texts(steps.stream().map(Step::id).toList());
  }

  /** The whole plan; an empty {@code steps} where there is nothing to do. */
  public static String of(Plan plan, Cluster cluster) {
    return Json.text(node(plan, cluster));
  }

  static ObjectNode node(Plan plan, Cluster cluster) {
    ObjectNode json = Json.object().put("cluster", cluster.name().text());
    json.set("summary", summary(PlanSummary.of(plan)));
    json.set("steps", Json.array(plan.steps(), step -> step(step, plan)));
    return json;
  }

  private static ObjectNode summary(PlanSummary summary) {
    return Json.object()
        .put("create", summary.create())
        .put("change", summary.change())
        .put("destroy", summary.destroy())
        .put("disruptive", summary.disruptive())
        .put("guarded", summary.guarded());
  }

  private static ObjectNode step(Step step, Plan plan) {
    ObjectNode json = Json.object().put("id", step.id());
    switch (step.subject()) {
      case Subject.OfLayer(var layer) -> json.put("layer", layer.text());
      case Subject.OfNode(var aspect) -> json.put("aspect", aspect);
    }
    json.put("node", step.node().text())
        .put("mark", Json.word(step.mark()))
        .put("effect", Json.word(step.effect()))
        .put("intent", step.intent())
        .put("why", step.why());
    if (!step.diff().isEmpty()) {
      json.set("diff", Json.texts(step.diff()));
    }
    json.set("after", Json.texts(new TreeSet<>(plan.after(step.id()))));
    json.set("needs", Json.texts(new TreeSet<>(step.needs())));
    json.set("provides", Json.texts(new TreeSet<>(step.provides())));
    json.set("guards", Json.array(step.guards(), PlanJson::guard));
    action(json, step.action());
    json.set("checks", Json.array(step.checks(), PlanJson::guard));
    return json;
  }

  private static JsonNode guard(Guard guard) {
    return Json.object().put("what", guard.what()).set("test", command(guard.test()));
  }

  private static void action(ObjectNode json, Action action) {
    switch (action) {
      case Action.Run(var commands) -> json.set("run", Json.array(commands, PlanJson::command));
      case Action.Upload upload ->
          json.putObject("upload")
              .put("from", upload.secret().from())
              .set("write", command(upload.write()));
      case Action.Carry(var from, var read, var write) -> {
        ObjectNode carry = json.putObject("carry").put("from", from.text());
        carry.set("read", command(read));
        carry.set("write", command(write));
      }
    }
  }

  private static JsonNode command(Command command) {
    return switch (command) {
      case Command.Exec(var argv) -> Json.object().set("argv", Json.texts(argv));
      case Command.Script(var text) -> Json.object().put("script", text);
      case Command.Put(var file) -> Json.object().set("file", file(file));
    };
  }

  private static JsonNode file(ManagedFile file) {
    ObjectNode json = Json.object().put("path", file.path()).put("mode", file.mode());
    switch (file.content()) {
      case ManagedFile.Content.Whole(var text) -> json.put("text", text);
      case ManagedFile.Content.Verbatim(var text) -> json.put("text", text);
      case ManagedFile.Content.Block(var id, var text) -> json.put("block", id).put("text", text);
      case ManagedFile.Content.Without(var block) -> json.put("without", block.id());
    }
    return json.set("check", Json.texts(file.check()));
  }
}
