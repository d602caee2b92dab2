package io.cairn.cli.command;

import io.cairn.app.InitCluster;
import io.cairn.app.file.ClusterSource;
import io.cairn.app.file.Examples;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.cli.terminal.Prompts;
import io.cairn.cli.terminal.Terminal;
import io.cairn.plan.Planner;
import io.cairn.proposal.Proposal.Answers;
import io.cairn.proposal.ReplicationNetwork;
import io.cairn.view.FindingText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "init",
    description = {
      "Writes a first cluster file for plain servers.",
      "Surveys the disks and networks of one to three servers, and proposes one layout with its reasons. No"
          + " configuration is changed; to find a direct cable, unused NICs are up for a minute at most."
    },
    footer = {
      "  cairn init root@10.1.0.5 root@10.1.0.6     asks a few questions and writes cluster.yaml",
      "  cairn init --yes -f shop.yaml root@db1     asks none",
      "  cairn init --example erp                   begins with an example",
      "  cairn init --lab --name erp node1 node2    tries it on the VMs of the lab 'erp'"
    })
public final class InitCommand implements Callable<Integer> {
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(
      paramLabel = "HOST",
      arity = "0..*",
      description = "a server as ssh takes it, as in root@10.1.0.5")
  private List<String> hosts = List.of();

  @Option(names = "--yes", description = "ask nothing: take the default answers")
  private boolean yes;

  @Option(
      names = "--name",
      paramLabel = "CLUSTER",
      description = "the name of the cluster; with --lab, that of the lab")
  private @Nullable String name;

  @Option(
      names = "--rehearse",
      description = "leave a fifth of the space free, for the snapshots of 'cairn rehearse'")
  private boolean rehearse;

  @Option(
      names = "--example",
      paramLabel = Examples.NAMES,
      description = "write this example instead")
  private @Nullable String example;

  @Override
  public Integer call() {
    if (example != null) {
      ClusterSource source = cluster.source();
      source.requireNew();
      String text =
          Examples.text(example)
              .orElseThrow(
                  () ->
                      new UserException("there is no such example. There are: " + Examples.NAMES));
      Examples.writeNeighbors(example, source.path())
          .forEach(file -> System.out.println("Wrote " + file + "."));
      source.create(text);
      System.out.println("Wrote " + cluster.file + ". To try it: cairn lab up" + fileOption());
      return ExitCode.OK;
    }
    Planner.Result planned =
        new InitCluster(cluster.invocation(), hosts, Optional.ofNullable(name), rehearse)
            .run(this::answers);
    System.err.print(FindingText.of(planned.findings(), Terminal.screen()));
    System.out.println("\nWrote " + cluster.file + ".");
    if (planned.isRefused()) {
      throw new UserException(
          "correct the errors above on the servers first; then: cairn plan" + fileOption());
    }
    System.out.println(
        "Its plan has %d steps. Read the file, change it as you like, then: cairn plan%s"
            .formatted(planned.plan().steps().size(), fileOption()));
    return ExitCode.OK;
  }

  private Answers answers(InitCluster.Choices choices) {
    Answers defaults = choices.defaults();
    if (yes || !Terminal.isInteractive()) {
      return defaults;
    }
    try (Prompts questions = new Prompts()) {
      return new Answers(
          name == null ? questions.ask("Name of the cluster", defaults.cluster()) : name,
          choices.networks().size() < 2
              ? defaults.network()
              : Optional.of(chosen(choices.networks(), questions)),
          questions.ask("Mount point of the data", defaults.mount()),
          defaults.rehearse());
    }
  }

  private static ReplicationNetwork chosen(List<ReplicationNetwork> networks, Prompts questions) {
    System.out.println("Networks for replication:");
    for (int i = 0; i < networks.size(); i++) {
      System.out.println("  " + (i + 1) + "  " + networks.get(i));
    }
    while (true) {
      String answer = questions.ask("Which one", "1");
      if (answer.matches("[1-9]") && Integer.parseInt(answer) <= networks.size()) {
        return networks.get(Integer.parseInt(answer) - 1);
      }
    }
  }

  private String fileOption() {
    return (cluster.lab ? " --lab" : "") + cluster.again();
  }
}
