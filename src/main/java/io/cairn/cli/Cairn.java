package io.cairn.cli;

import io.cairn.app.port.UserException;
import io.cairn.app.session.AppContext;
import io.cairn.cli.command.AdoptCommand;
import io.cairn.cli.command.ApplyCommand;
import io.cairn.cli.command.BackupCommand;
import io.cairn.cli.command.BmcPasswordCommand;
import io.cairn.cli.command.CheckCommand;
import io.cairn.cli.command.CloneCommand;
import io.cairn.cli.command.CompletionCommand;
import io.cairn.cli.command.ConsoleCommand;
import io.cairn.cli.command.DestroyCommand;
import io.cairn.cli.command.DiagramCommand;
import io.cairn.cli.command.DrillCommand;
import io.cairn.cli.command.EventsCommand;
import io.cairn.cli.command.ExplainCommand;
import io.cairn.cli.command.ExportPasswordCommand;
import io.cairn.cli.command.FailoverCommand;
import io.cairn.cli.command.GrowCommand;
import io.cairn.cli.command.HelpCommand;
import io.cairn.cli.command.HistoryCommand;
import io.cairn.cli.command.ImportCommand;
import io.cairn.cli.command.InitCommand;
import io.cairn.cli.command.LabCommand;
import io.cairn.cli.command.LoadCommand;
import io.cairn.cli.command.LogsCommand;
import io.cairn.cli.command.LuksCommand;
import io.cairn.cli.command.MaintainCommand;
import io.cairn.cli.command.MoveCommand;
import io.cairn.cli.command.NotifyCommand;
import io.cairn.cli.command.PauseCommand;
import io.cairn.cli.command.PlanCommand;
import io.cairn.cli.command.ProtectCommand;
import io.cairn.cli.command.PullCommand;
import io.cairn.cli.command.RehearseCommand;
import io.cairn.cli.command.RejoinCommand;
import io.cairn.cli.command.ReleaseCommand;
import io.cairn.cli.command.RenameCommand;
import io.cairn.cli.command.ReplaceCommand;
import io.cairn.cli.command.ResolveCommand;
import io.cairn.cli.command.RestartCommand;
import io.cairn.cli.command.ResumeCommand;
import io.cairn.cli.command.RunbookCommand;
import io.cairn.cli.command.ServeCommand;
import io.cairn.cli.command.ShrinkCommand;
import io.cairn.cli.command.ShutdownCommand;
import io.cairn.cli.command.SnapshotCommand;
import io.cairn.cli.command.StartCommand;
import io.cairn.cli.command.StatusCommand;
import io.cairn.cli.command.StopCommand;
import io.cairn.cli.command.SurveyCommand;
import io.cairn.cli.command.UpgradeCommand;
import io.cairn.cli.command.VerifyCommand;
import io.cairn.cli.command.Version;
import io.cairn.cli.command.VersionCommand;
import io.cairn.cli.option.RootCommand;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Terminal;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.openstack.CloudFailure;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The program: one command line, one exit code. */
@Command(
    name = "cairn",
    description = {
      "Highly available storage and workloads on plain Linux servers, from one file.",
      "Options such as -f FILE and --lab can stand before or after the command."
    },
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "  cairn init root@HOST root@HOST              a first cluster file",
      "  cairn init --example erp && cairn lab up    an example in lab VMs",
      "  cairn status --lab                          their state",
      "  cairn help move                             all about one command"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done, or nothing to do",
      "1:an error; the cause is on standard error",
      "2:there are pending changes or warnings",
      "130:ended by Ctrl-C while nothing was being changed"
    })
public final class Cairn implements Callable<Integer>, RootCommand {
  private static final List<Class<?>> COMMANDS =
      List.of(
          InitCommand.class,
          AdoptCommand.class,
          ImportCommand.class,
          CheckCommand.class,
          PlanCommand.class,
          ApplyCommand.class,
          StatusCommand.class,
          ServeCommand.class,
          EventsCommand.class,
          HistoryCommand.class,
          LogsCommand.class,
          ConsoleCommand.class,
          NotifyCommand.class,
          SurveyCommand.class,
          MoveCommand.class,
          StopCommand.class,
          StartCommand.class,
          RestartCommand.class,
          PauseCommand.class,
          ResumeCommand.class,
          MaintainCommand.class,
          UpgradeCommand.class,
          ShutdownCommand.class,
          RehearseCommand.class,
          DrillCommand.class,
          BmcPasswordCommand.class,
          ExportPasswordCommand.class,
          LoadCommand.class,
          GrowCommand.class,
          ShrinkCommand.class,
          RenameCommand.class,
          SnapshotCommand.class,
          CloneCommand.class,
          BackupCommand.class,
          LuksCommand.class,
          PullCommand.class,
          FailoverCommand.class,
          RejoinCommand.class,
          ReplaceCommand.class,
          ResolveCommand.class,
          VerifyCommand.class,
          DestroyCommand.class,
          ReleaseCommand.class,
          ProtectCommand.class,
          RunbookCommand.class,
          DiagramCommand.class,
          ExplainCommand.class,
          LabCommand.class,
          CompletionCommand.class,
          VersionCommand.class,
          HelpCommand.class);

  private final AppContext context;

  @Spec private @Nullable CommandSpec spec;

  private Cairn(AppContext context) {
    this.context = context;
  }

  @Override
  public AppContext context() {
    return context;
  }

  /** Runs one command and ends the process with its exit code. */
  public static void main(String[] args) {
    // loading picocli would take most of the time
    if (args.length == 1 && args[0].equals("--version")) {
      System.out.println(Version.line());
      return;
    }
    Thread.setDefaultUncaughtExceptionHandler(
        new HeapExhaustion(List.of(args).contains(StatusCommand.MONITORING)));
    System.exit(run(AppContext.real(Terminal::secret), args));
  }

  static int run(AppContext context, String... args) {
    CommandLine program = commandLine(context, needed(args));
    return program.execute(ArgumentOrder.arranged(program, args));
  }

  /**
   * The commands needed to parse that command line. Building picocli's model of all commands takes
   * longer than most of them take to run.
   */
  private static List<Class<?>> needed(String... args) {
    return COMMANDS.stream()
        .filter(
            type -> args.length > 0 && type.getSimpleName().equalsIgnoreCase(args[0] + "Command"))
        .filter(type -> type != HelpCommand.class && type != CompletionCommand.class)
        .findFirst()
        .<List<Class<?>>>map(List::of)
        .orElse(COMMANDS);
  }

  static CommandLine commandLine(AppContext context) {
    return commandLine(context, COMMANDS);
  }

  private static CommandLine commandLine(AppContext context, List<Class<?>> commands) {
    CommandLine program = new CommandLine(new Cairn(context));
    commands.forEach(program::addSubcommand);
    program.getSubcommands().values().stream().distinct().forEach(HelpStyle::apply);
    HelpStyle.headings(program);
    return program
        .setExecutionExceptionHandler(Cairn::explain)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExitCodeExceptionMapper(_ -> ExitCode.ERROR)
        .setParameterExceptionHandler(Cairn::misused);
  }

  @Override
  public Integer call() {
    Objects.requireNonNull(spec).commandLine().usage(System.out);
    return ExitCode.OK;
  }

  private static int misused(CommandLine.ParameterException e, String[] args) {
    if (StatusCommand.isMonitoring(e.getCommandLine(), List.of(args))) {
      return StatusCommand.unknown(UsageErrors.words(e));
    }
    System.err.println("cairn: " + UsageErrors.words(e));
    UsageErrors.nearestCommand(e)
        .ifPresentOrElse(
            command -> System.err.println("Did you mean: " + command + "?"),
            () -> CommandLine.UnmatchedArgumentException.printSuggestions(e, System.err));
    System.err.println("See '" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help'.");
    return ExitCode.ERROR;
  }

  private static boolean isExpected(Exception e) {
    return e instanceof UserException || e instanceof LabFailure || e instanceof CloudFailure;
  }

  private static int explain(Exception e, CommandLine command, CommandLine.ParseResult parsed) {
    if (e.getCause() instanceof OutOfMemoryError inWorker) {
      throw inWorker;
    }
    if (StatusCommand.isMonitoring(command, parsed.originalArgs())) {
      return StatusCommand.unknown(
          isExpected(e) ? String.valueOf(e.getMessage()) : "This is a bug in Cairn: " + e);
    }
    if (isExpected(e)) {
      System.err.println("cairn: " + e.getMessage());
    } else {
      System.err.println("cairn: This is a bug in Cairn, please report it with these lines:");
      e.printStackTrace(System.err);
    }
    return ExitCode.ERROR;
  }
}
