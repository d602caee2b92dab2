package io.cairn.cli.option;

import io.cairn.app.MovePreview;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.view.plan.FeasibilityJson;
import io.cairn.view.plan.PlanText;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The dry-run options of {@code move} and {@code failover}. */
public final class FeasibilityOptions {
  @Option(
      names = "--dry-run",
      description = "change nothing; show whether it is possible, and the steps")
  private boolean dry;

  @Option(names = "--json", description = "with --dry-run: the same, as JSON")
  private boolean json;

  /** Runs the command, or prints the answer of its dry run. */
  public int run(Supplier<MovePreview> dryRun, Supplier<Result> command) {
    if (json && !dry) {
      throw new UserException("--json shows the result of a dry run: add --dry-run.");
    }
    return dry ? print(dryRun.get()) : ExitCode.of(command.get());
  }

  private int print(MovePreview answer) {
    return switch (answer) {
      case MovePreview.Possible(var cluster, var base, var to, var grounds, var plan) -> {
        if (json) {
          System.out.print(
              FeasibilityJson.possible(cluster, new FeasibilityJson.Way(base, to, grounds), plan));
        } else {
          grounds.forEach(ground -> System.out.println("  - " + ground));
          System.out.print(PlanText.of(plan, cluster, Terminal.screen()));
        }
        yield ExitCode.CHANGES;
      }
      case MovePreview.AlreadyThere there -> {
        System.out.print(
            json
                ? FeasibilityJson.there(there.cluster(), there.base(), there.node())
                : there.text() + "\n");
        yield ExitCode.OK;
      }
      case MovePreview.Impossible(var cluster, var why, var correction) -> {
        if (json) {
          System.out.print(FeasibilityJson.impossible(cluster, why, correction));
        }
        throw UserException.refused(why, correction);
      }
    };
  }
}
