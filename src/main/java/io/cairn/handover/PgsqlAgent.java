package io.cairn.handover;

import io.cairn.contract.step.Guard;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.shell.Script;
import java.util.Optional;

/**
 * A resource of the agent ocf:heartbeat:pgsql that Debian's postgresql.service can replace.
 *
 * @param config the cluster's directory below /etc/postgresql
 */
record PgsqlAgent(String config, String data, int port) {
  /** The parameters that do not change how the server runs (resource-agents, heartbeat/pgsql). */
  private static final String HARMLESS =
      "pgctl|psql|pgdata|pgport|config|socketdir|logfile|pgdba|pgdb|pglibs|monitor_.*|stop_escalate";

  /** Empty unless the agent starts a Debian cluster with nothing but its configuration file. */
  static Optional<PgsqlAgent> of(CibPrimitive primitive) {
    String file = primitive.parameter("config");
    String data = primitive.parameter("pgdata").replaceFirst("/+$", "");
    boolean isPlain =
        file.matches("/etc/postgresql/[^/]+/[^/]+/postgresql\\.conf")
            && !data.isEmpty()
            && primitive.parameters().keySet().stream().allMatch(name -> name.matches(HARMLESS));
    return primitive
        .port()
        .filter(_ -> isPlain)
        .map(port -> new PgsqlAgent(file.substring(0, file.lastIndexOf('/')), data, port));
  }

  /** For every node: a standby could otherwise serve a local database after a failover. */
  Guard isStartedByUnit() {
    return Guard.that(
        "postgresql.service would start the database in " + data,
        Script.resource(PgsqlAgent.class, "same-database.sh")
            .withoutFinalNewline()
            .with("config", config)
            .with("data", data)
            .with("port", port)
            .text());
  }

  /** postgresql.service succeeds even if its clusters fail to start. */
  String isOnline() {
    return "pg_isready --host /var/run/postgresql --port %d --timeout 60".formatted(port);
  }
}
