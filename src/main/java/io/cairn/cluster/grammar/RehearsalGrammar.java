package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.policy.Rehearsal;
import io.cairn.shell.Shebang;
import java.util.Optional;

/** The grammar of a service's {@code rehearse}. */
public final class RehearsalGrammar {
  public static final String REHEARSE = "rehearse";

  static final Key KEY =
      Key.optional(
          REHEARSE,
          new Shape.Fields(
              Form.of(
                  Key.required(
                      "every",
                      new Shape.ListOf(TextRule.SCHEDULE),
                      "The schedule, as for a timer. `daily` is 02:00.",
                      "daily"),
                  Key.optional(
                      "check",
                      new Shape.Text(TextRule.COMMAND),
                      "only the built-in checks",
                      "A command that runs as root beside the copy, and exits with 0 if the data is usable.",
                      "test -s /srv/data/index"))),
          "no rehearsals",
          "Lets the standby [start the service on a snapshot](../rehearsal.md) of its replica, to find out whether it could take over.",
          "{ every: daily }");

  private RehearsalGrammar() {}

  static Optional<Rehearsal> read(Value.Fields layer) {
    return layer
        .fields(REHEARSE)
        .map(
            fields ->
                new Rehearsal(
                    BackupGrammar.schedule(fields),
                    fields.word("check").map(word -> Shebang.forSh(word.text()))));
  }
}
