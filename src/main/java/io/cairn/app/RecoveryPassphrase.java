package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.engine.luks.LuksRecovery;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import io.cairn.host.ScriptOutcome;
import io.cairn.shell.Reply;
import java.util.Map;

/** {@code cairn luks key} and {@code unlock}: the recovery passphrase of an encrypted layer. */
public record RecoveryPassphrase(Invocation invocation, String layer) {
  public void show() {
    try (Session session = invocation.reading()) {
      LuksRecovery recovery = recovery(session);
      Reply reply =
          session.cluster().nodesOf(recovery.layer()).stream()
              .flatMap(node -> session.connection().ask(node, recovery.show()).stream())
              .filter(Reply::ok)
              .findFirst()
              .orElseThrow(
                  () ->
                      new UserException(
                          "no node that answers has the key of "
                              + layer
                              + ". See 'cairn status'."));
      session.say("Recovery passphrase of " + layer + ":");
      session.say(reply.out().strip());
    }
  }

  /** Gives the passphrase to the nodes that wait for their key. */
  public void unlock() {
    try (Session session = invocation.changing("cairn luks unlock")) {
      Map<NodeName, String> scripts = recovery(session).unlocking(session.survey());
      if (scripts.isEmpty()) {
        session.say("No node that answers waits for the key of " + layer + ".");
        return;
      }
      String passphrase =
          invocation.frontend().secretLine("Recovery passphrase of " + layer + ": ");
      scripts.forEach(
          (node, script) -> {
            switch (session.connection().tell(node, script, passphrase)) {
              case ScriptOutcome.Ended(var reply) when reply.ok() ->
                  session.say(node + " has its key.");
              case ScriptOutcome.Ended(var reply) ->
                  throw new UserException(node + ": " + reply.err().strip());
              case ScriptOutcome.Lost(var why, _) ->
                  throw new UserException(node + " does not answer: " + why);
            }
          });
      session.say("If the TPM or the key server is new, seal the key again: cairn apply");
    }
  }

  private LuksRecovery recovery(Session session) {
    if (session.layer(layer) instanceof Luks luks) {
      return new LuksRecovery(luks);
    }
    throw new UserException(layer + " has no passphrase: name a layer of type luks.");
  }
}
