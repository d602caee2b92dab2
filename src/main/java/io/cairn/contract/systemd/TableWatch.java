package io.cairn.contract.systemd;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/**
 * A service that loads one of Cairn's nftables tables again after somebody has flushed it.
 *
 * @param name of the systemd service that loads the table, without {@code cairn-} and suffix
 * @param rules the file from which that service loads the table
 * @param table family and name, as in {@code inet cairn}
 */
public record TableWatch(String name, String rules, String table) {
  private static String unit(String name) {
    return "cairn-nft-" + name + ".service";
  }

  private static String script(String name) {
    return "/usr/local/lib/cairn/nft-" + name + ".sh";
  }

  /** The probes for the watch of that name. */
  public static List<Probe> probes(String name) {
    return List.of(
        Probe.file(script(name)),
        Probe.file(Units.path(unit(name))),
        new Probe(
            unit(name),
            "unit %s; echo \"${active:-unknown} ${enabled:-disabled}\"".formatted(unit(name)),
            List.of(unit(name))));
  }

  /** Shell that stops and removes the watch of that name; a daemon-reload has to follow. */
  public static String removal(String name) {
    return """
        systemctl disable --quiet --now -- %s 2> /dev/null || true
        rm --force -- %s %s
        """
        .formatted(unit(name), Units.path(unit(name)), script(name));
  }

  private List<ManagedFile> files() {
    return List.of(
        ManagedFile.whole(script(name), Shell.resource(TableWatch.class, "nft-restore.sh"))
            .checkedBy("sh", "-n", ManagedFile.CANDIDATE),
        ManagedFile.whole(
            Units.path(unit(name)),
            Script.of(
                    """
                    [Unit]
                    Description=Restore the nftables table @table@ after a flush (Cairn)
                    [Service]
                    ExecStart=/bin/sh @script@ cairn-@name@.service @rules@ @table@
                    Restart=always
                    RestartSec=1
                    [Install]
                    WantedBy=multi-user.target
                    """)
                .withShell("table", table)
                .withShell("script", script(name))
                .withShell("name", name)
                .withShell("rules", rules)
                .text()));
  }

  /** The step that sets up the watch; empty if it is running as declared. */
  public Optional<Step> step(NodeName node, NodeFacts facts) {
    String unit = unit(name);
    boolean runs =
        facts.reply(unit).filter(reply -> reply.out().strip().equals("active enabled")).isPresent();
    if (runs && files().stream().allMatch(file -> file.isIn(facts))) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node(name, "watch", node)
            .says(
                "Restore the nftables table " + table + " whenever it is flushed",
                "'systemctl reload nftables' deletes all tables")
            .runs(files().stream().map(Command::put).toList())
            .runs(
                UnitCommands.enable(unit),
                UnitCommands.renew(unit),
                Command.exec("systemctl", "restart", "--", unit))
            .check(Guard.that("the service runs", "systemctl is-active -- " + unit))
            .needs(NodeCondition.PACKAGES.on(node))
            .build());
  }
}
