package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.policy.Rehearsal;
import io.cairn.shell.Shebang;
import java.util.Optional;

/** The grammar of a workload's {@code rehearse}. */
public final class RehearsalGrammar {
  public static final String REHEARSE = "rehearse";

  private static final Key EVERY =
      Key.required(
          "every",
          new Shape.ListOf(TextRule.SCHEDULE),
          "The schedule, as for a timer. `daily` is 02:00.",
          "daily");

  private RehearsalGrammar() {}

  /** {@code where} is the place at which the check runs. */
  static Key key(String where) {
    return key(
        Form.of(
            EVERY,
            Key.optional(
                "check",
                new Shape.Text(TextRule.COMMAND),
                "only the built-in checks",
                "A command that runs as root %s, and exits with 0 if the data is usable."
                    .formatted(where),
                "test -s /srv/data/index")));
  }

  /** No command can reach the copy of a VM, which has no NIC. */
  static Key keyWithoutCheck() {
    return key(Form.of(EVERY));
  }

  private static Key key(Form form) {
    return Key.optional(
        REHEARSE,
        new Shape.Fields(form),
        "no rehearsals",
        "Lets the standby [start a copy on a snapshot](../rehearsal.md) of its replica, to find out whether it could take over.",
        "{ every: daily }");
  }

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
