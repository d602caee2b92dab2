package io.cairn.cli.command;

import io.cairn.app.AdoptCluster;
import io.cairn.app.Conversion;
import io.cairn.cli.option.ClusterOptions;
import io.cairn.cli.terminal.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "adopt",
    description = {
      "Checks and describes a hand-built cluster.",
      "Surveys DRBD, LVM, RAID, mounts and Pacemaker or Heartbeat on running servers, prints the risks that it finds with their"
          + " fixes, and writes a cluster file that describes the cluster. Nothing is changed on the servers until 'cairn apply' hands the cluster over."
    },
    footer = {
      "  cairn adopt --check root@db1 root@db2     only the health check",
      "  cairn adopt root@db1 root@db2             also writes cluster.yaml"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no warnings",
      "1:an error; no file was written",
      "2:warnings, or the file needs a decision"
    })
public final class AdoptCommand implements Callable<Integer> {
  private static final String NOT_CHECKED =
      "\nNot checked: whether a failover works. Only a test shows that.\n";

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Parameters(
      paramLabel = "HOST",
      arity = "0..*",
      description = "a node as ssh takes it, as in root@10.1.0.5")
  private List<String> hosts = List.of();

  @Option(names = "--check", description = "only run the health check; write no file")
  private boolean check;

  @Option(
      names = "--name",
      paramLabel = "CLUSTER",
      description = "the name of the cluster; with --lab, that of the lab")
  private @Nullable String name;

  @Option(names = "--json", description = "the same, as JSON")
  private boolean json;

  @Override
  public Integer call() {
    AdoptCluster adoption =
        new AdoptCluster(cluster.invocation(), hosts, Optional.ofNullable(name));
    Conversion conversion = check ? adoption.check() : adoption.describe();
    ConversionReport report = new ConversionReport(conversion, cluster);
    System.out.print(json ? report.json() : report.text() + NOT_CHECKED);
    return conversion.hasWarnings() || conversion.needsDecisions() ? ExitCode.CHANGES : ExitCode.OK;
  }
}
