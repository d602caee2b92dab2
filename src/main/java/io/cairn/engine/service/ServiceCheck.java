package io.cairn.engine.service;

import io.cairn.contract.files.SecretRecord;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;

/** The shell that checks whether a service works with the files that it has just read. */
record ServiceCheck(Service layer, NodeName node, Cluster cluster) {
  /** The time in which a daemon is expected to reject its configuration, and exit. */
  private static final int SETTLE_SECONDS = 5;

  private static final String TEST = "answers_or_has_ended";

  /** Shell that sets {@code $unit}, and defines the functions of check-service.sh. */
  String functions() {
    return "unit="
        + Shell.quote(layer.unit())
        + "\n"
        + Script.resource(ServiceCheck.class, "check-service.sh")
            .withoutFinalNewline()
            .withShell("members", MemberUnits.of("\"$unit\""))
            .withShell("test", ReadinessProbe.test(layer, node, cluster).orElse("true"))
            .withShell(
                "awaitReload",
                layer
                    .ready()
                    .map(ready -> ReadinessProbe.await(layer, TEST, ready.timeout()))
                    .orElse(":"))
            .withShell(
                "awaitRestart",
                layer.ready().map(_ -> ReadinessProbe.await(layer, TEST)).orElse(":"))
            .withShell("settle", SETTLE_SECONDS)
            .withShell("journal", SecretRecord.journal("\"$each\""))
            .text();
  }

  /** A script that fails unless the service keeps running and answers. It changes nothing. */
  String script() {
    return functions()
        + """

        members=$(find_members)
        watched=$(invocations)
        works restart || { show_journal "$unit" $members; exit 1; }""";
  }
}
