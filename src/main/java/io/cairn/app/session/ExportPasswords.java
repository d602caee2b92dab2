package io.cairn.app.session;

import io.cairn.app.port.UserException;
import io.cairn.contract.Context;
import io.cairn.engine.export.ExportLogin;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Password;
import io.cairn.host.ScriptOutcome;
import io.cairn.plan.Selection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives the nodes the passwords of SMB users and the CHAP secrets of iSCSI targets. */
public record ExportPasswords(Session session) {

  /** A lab is reachable only from its own host. The length suits CHAP on Windows, too. */
  private static final String OF_LAB = "cairn-lab-secret";

  /**
   * Asks for each secret that no node had at that survey, once the servers are configured. Only on
   * a terminal: piped input, such as that of yes(1), was not meant as a password.
   */
  public void askForMissing(Context before, Selection applied) {
    for (ExportLogin login : ExportLogin.withoutSecret(before)) {
      if (!applied.isAll()) {
        session.say("After the export is applied: " + login.command());
      } else if (session.invocation().isLab()) {
        give(login, OF_LAB + "\n");
        session.say("In the lab, the " + login.words() + " is " + OF_LAB + ".");
      } else if (!isInteractive() || !ask(login)) {
        session.say("The " + login.words() + " is not set: " + login.command());
      }
    }
  }

  /** Asks for the secret, and stores it on the nodes; false if none was given. */
  public boolean ask(ExportLogin login) {
    Optional<String> line = read("New " + login.words() + ": ");
    if (line.isPresent() && isInteractive() && !line.equals(read("Repeat it: "))) {
      throw new UserException(
          "the two entries differ, and neither was stored. To try again: " + login.command());
    }
    line.ifPresent(secret -> give(login, secret));
    return line.isPresent();
  }

  private Optional<String> read(String question) {
    return session
        .invocation()
        .frontend()
        .secrets()
        .ask(question)
        .filter(typed -> typed.length > 0)
        .map(typed -> new Password(typed).asInput());
  }

  private boolean isInteractive() {
    return session.invocation().frontend().approver().isInteractive();
  }

  private void give(ExportLogin login, String secret) {
    String script = login.take(Instant.now());
    List<String> refusals = new ArrayList<>();
    List<NodeName> nodes = session.cluster().nodesOf(login.export());
    for (NodeName node : nodes) {
      if (!(session.connection().tell(node, script, secret)
          instanceof ScriptOutcome.Ended(var reply))) {
        refusals.add(node + " does not answer");
      } else if (!reply.ok()) {
        refusals.add(node + ": " + reply.err().strip());
      }
    }
    if (!refusals.isEmpty()) {
      throw new UserException(
          "the %s was not set on every node:\n  %s\n%s"
              .formatted(
                  login.words(),
                  String.join("\n  ", refusals),
                  refusals.size() < nodes.size()
                      ? "'cairn apply' copies it from the nodes that have it."
                      : "To try again: " + login.command()));
    }
  }
}
