package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Bashism;
import io.cairn.shell.ShellSource;
import java.util.List;
import java.util.stream.Stream;

/** The checks of all keys that take a command. A proved fault is a warning, a suspicion a note. */
public record CommandChecks(Draft draft, Cluster cluster, Problems problems) {
  /** As route.sh exports them. */
  private static final List<String> OF_ROUTE =
      List.of("CAIRN_ADDRESS", "CAIRN_NODE", "CAIRN_SSH_HOST");

  /**
   * Set by the shell, or by systemd (systemd.exec(5), "Environment variables in spawned
   * processes").
   */
  private static final String USUAL =
      "PATH|HOME|USER|LOGNAME|SHELL|LANG|LC_\\w+|(?:OLD)?PWD|PPID|IFS|OPT(?:ARG|IND)|LINENO|REPLY|FUNCNAME|MAPFILE|INVOCATION_ID|RUNTIME_DIRECTORY|TRIGGER_\\w+";

  private static final String DOCKER =
      ShellSource.COMMAND
          + "(?:(?:sudo|exec|timeout|nice|ionice|flock|chronic|env)(?: [-/\\d]\\S*){0,9} ){0,3}(?:/usr(?:/local)?/bin/)?docker";
  private static final String SCRIPT = "write a literal block (|) whose first line is #!/bin/bash";

  public void run() {
    for (DeclaredCommand command : DeclaredCommand.all(draft)) {
      if (command.shell().isPresent()) {
        ShellSource source = ShellSource.of(command.word().text());
        if (command.shell().get().matches("sh|dash")) {
          Bashism.in(source).forEach(bashism -> bash(command, bashism));
        }
        result(command, source);
        source.inherited().forEach(name -> variable(command, name));
        crontab(command, source);
        docker(command, source);
      }
    }
  }

  private void bash(DeclaredCommand command, Bashism bashism) {
    problems.addEach(
        problem(
                ProblemCode.BASH_SYNTAX,
                bashism.isCertain() && hasDash(command),
                command,
                "uses bash's syntax: " + bashism.syntax())
            .because(
                bashism == Bashism.REDIRECT_BOTH
                    ? "Debian's sh would put the command before &> in the background, so Cairn runs it in bash, where that is installed."
                    : "The command runs in sh, which on Debian is dash.")
            .correct(
                bashism.portable().isEmpty()
                    ? SCRIPT
                    : "use " + bashism.portable() + ", or " + SCRIPT));
  }

  /** A container's commands run in the sh of its image. */
  private boolean hasDash(DeclaredCommand command) {
    Value.Fields layer = draft.layer(command.layer());
    return !Draft.type(layer).spellings().contains("lxc")
        || layer
            .word("image")
            .filter(image -> image.text().matches("(?:debian|ubuntu)/.*"))
            .isPresent();
  }

  private void result(DeclaredCommand command, ShellSource source) {
    if (source.code().isEmpty()) {
      problems.addEach(
          problem(ProblemCode.COMMAND_ALWAYS_SUCCEEDS, true, command, "is only a comment")
              .because("It does nothing, and always succeeds.")
              .correct("write a literal block (|), with the commands on lines of their own"));
    } else if (!command.mayDetach() && source.has("(?<!&)&(?: disown)?$")) {
      problems.addEach(
          problem(
                  ProblemCode.COMMAND_ALWAYS_SUCCEEDS,
                  true,
                  command,
                  "ends with a command in the background")
              .because(command.inBackground())
              .correct("remove the last &"));
    }
  }

  private void variable(DeclaredCommand command, String name) {
    boolean isOfCairn = name.startsWith("CAIRN_");
    boolean isSet =
        name.matches(USUAL)
            || Bashism.isVariable(name)
            || (command.isRoute() && OF_ROUTE.contains(name));
    if (!isSet && (isOfCairn || command.isRoute() || command.isJob())) {
      problems.addEach(
          problem(
                  ProblemCode.UNSET_VARIABLE,
                  isOfCairn,
                  command,
                  "uses $" + name + ", and does not set it")
              .because("The shell replaces an unset variable with nothing.")
              .correct(
                  command.isRoute()
                      ? "use " + Problems.anyOf(OF_ROUTE) + ", or set it in the command"
                      : "set it in the command, or put a literal $ in single quotes"));
    }
  }

  /** Only for date is the backslash certainly wrong: SQL or a second shell may need it. */
  private void crontab(DeclaredCommand command, ShellSource source) {
    boolean isInDate = source.has(ShellSource.COMMAND + "(?:(?:/usr)?/bin/)?date [^\\n;&|)]*\\\\%");
    if (isInDate || (command.isJob() && source.code().contains("\\%"))) {
      problems.addEach(
          problem(ProblemCode.CRONTAB_PERCENT, isInDate, command, "has \\% in quotes")
              .because("Cron removes the backslash. Here it stays, for example in a file name.")
              .correct("write % without the backslash"));
    }
    if (command.isJob()
        && source.has(
            "^(?:(?:root|www-data|nobody|postgres) [\\w/\\[]|(?:[\\d*]\\S* ){4}|@[a-z]+ )")) {
      problems.addEach(
          problem(
                  ProblemCode.DOUBTFUL_VALUE,
                  false,
                  command,
                  "seems to begin with the time or the user of a crontab line")
              .because("Its first word is run as a program.")
              .correct("put the time in 'every', and the user in 'user'"));
    }
  }

  private void docker(DeclaredCommand command, ShellSource source) {
    if (!source.has(DOCKER + "(?:-compose | [a-z])") || source.has("DOCKER_(?:HOST|CONTEXT)")) {
      return;
    }
    Layer layer = cluster.layer(new LayerName(command.layer()));
    // a timer is over the application or its file system, and 'before-backup' is on the latter
    Stream.concat(
            cluster.downFrom(layer).stream(),
            (command.isJob() ? cluster.lowerLayers(layer) : List.of(layer))
                .stream().flatMap(each -> cluster.upFrom(each).stream()))
        .filter(ComposeApp.class::isInstance)
        .findFirst()
        .ifPresent(
            app ->
                problems.addEach(
                    problem(
                            ProblemCode.PLAIN_DOCKER,
                            source.has(DOCKER + "(?:[- ]compose| exec) "),
                            command,
                            "calls docker directly")
                        .because("'" + app.name() + "' has a Docker daemon of its own.")
                        .correct(
                            "cairn-compose-%1$s compose ..., or cairn-compose-%1$s docker ..."
                                .formatted(app.name()))));
  }

  private Problem problem(
      ProblemCode code, boolean isProved, DeclaredCommand command, String seen) {
    return problems
        .at(isProved ? code : ProblemCode.DOUBTFUL_VALUE, command.word().at())
        .saw("'%s' of '%s' %s".formatted(command.key(), command.layer(), seen), "");
  }
}
