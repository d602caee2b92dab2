package io.cairn.cli.command;

import io.cairn.app.PlanCluster;
import io.cairn.app.cloud.CloudInstances;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.option.SelectionOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.view.FindingText;
import io.cairn.view.LockHolderText;
import io.cairn.view.plan.PlanJson;
import io.cairn.view.plan.PlanText;
import io.cairn.view.terminal.Screen;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "plan",
    description = {
      "Shows the steps that apply would run, with their reasons.",
      "Changes nothing. --node and --target select a part; each step brings its dependencies, on any node and layer,"
          + " and the skipped steps are listed."
    },
    footer = {
      "  cairn plan                      the steps: + create, ~ change, - destroy, ! interrupts",
      "  cairn plan --commands           the exact commands, in order",
      "  cairn plan --target mysql       the part for mysql, with its dependencies",
      "  cairn plan -o monday.plan       save it; 'cairn apply monday.plan' does exactly this"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:nothing to do",
      "1:an error; nothing is planned",
      "2:there is something to do"
    })
public final class PlanCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private SelectionOptions part = new SelectionOptions();

  @Option(names = "--commands", description = "show the exact commands, in order")
  private boolean commands;

  @Option(names = "--json", description = "everything, as JSON")
  private boolean json;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "SAVED",
      description = "save the plan; 'apply SAVED' does exactly this, or refuses")
  private @Nullable Path output;

  @Override
  public Integer call() {
    Invocation invocation = cluster.invocation();
    Optional<CloudInstances> cloud = invocation.cloud();
    List<PlanJson.CloudTask> tasks = cloud.map(CloudInstances::tasks).orElse(List.of());
    if (output != null && !tasks.isEmpty()) {
      throw new UserException(
          "there is something to do in the cloud, which no saved plan holds: 'cairn apply' does"
              + " that first. Nothing was saved.");
    }
    cloud.ifPresent(CloudInstances::check);
    if (json) {
      if (cloud.filter(CloudInstances::isIncomplete).isPresent()) {
        System.out.print(PlanJson.of(invocation.source().parse().cluster(), tasks));
        return ExitCode.CHANGES;
      }
    } else if (cloud.isPresent() && !cloud.get().show(commands)) {
      return ExitCode.CHANGES;
    }
    PlanCluster planner = new PlanCluster(invocation, part.names());
    PlanCluster.Planned plan = output == null ? planner.plan() : planner.pinned();
    print(plan, tasks);
    Optional.ofNullable(output).ifPresent(path -> planner.save(plan, path));
    return tasks.isEmpty() && plan.planned().plan().isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
  }

  private void print(PlanCluster.Planned plan, List<PlanJson.CloudTask> cloud) {
    Screen screen = Terminal.screen();
    System.err.print(LockHolderText.of(plan.observed(), screen));
    System.err.print(FindingText.of(plan.planned().findings(), screen));
    if (json) {
      System.out.print(PlanJson.of(plan.planned(), plan.cluster(), cloud));
    }
    plan.requirePlan();
    if (!json) {
      System.out.print(
          commands
              ? PlanText.withCommands(plan.planned(), plan.cluster(), screen)
              : PlanText.of(plan.planned(), plan.cluster(), screen));
    }
  }
}
