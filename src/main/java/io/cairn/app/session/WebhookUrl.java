package io.cairn.app.session;

import io.cairn.app.port.UserException;
import io.cairn.contract.Context;
import io.cairn.engine.notify.NotifyOperations;
import io.cairn.engine.notify.WebhookSecret;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Password;
import io.cairn.host.ScriptOutcome;
import io.cairn.plan.Selection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Gives the nodes the URL of {@code webhook: secret}. */
public record WebhookUrl(Session session) {

  /** Asks for the URL if no node had it at that survey. */
  public void askIfMissing(Context before, Selection applied) {
    if (WebhookSecret.isMissing(before) && !(applied.isAll() && ask())) {
      session.say("The webhook URL is not set: " + WebhookSecret.COMMAND);
    }
  }

  /** Asks for the URL, and stores it on the nodes; false if none was given. */
  public boolean ask() {
    Optional<String> url =
        session
            .invocation()
            .frontend()
            .secrets()
            .ask("Webhook URL for alerts: ")
            .filter(typed -> typed.length > 0)
            .map(typed -> new Password(typed).asInput());
    url.ifPresent(this::give);
    return url.isPresent();
  }

  private void give(String url) {
    String content =
        WebhookSecret.content(url, Instant.now())
            .orElseThrow(
                () ->
                    new UserException(
                        "the webhook URL must begin with https:// or http://, and have only ASCII characters and no"
                            + " spaces. It was not stored. To try again: "
                            + WebhookSecret.COMMAND));
    List<NodeName> nodes = NotifyOperations.nodes(session.cluster());
    List<String> without =
        nodes.stream().filter(node -> !store(node, content)).map(NodeName::text).toList();
    if (!without.isEmpty()) {
      throw new UserException(
          "%s did not receive the webhook URL. %s"
              .formatted(
                  String.join(", ", without),
                  without.size() < nodes.size()
                      ? "'cairn apply' copies it from the nodes that have it."
                      : "To try again: " + WebhookSecret.COMMAND));
    }
    session.say("The nodes have the webhook URL. To send a test message: cairn notify --test");
  }

  private boolean store(NodeName node, String content) {
    return session.connection().tell(node, WebhookSecret.STORE, content)
            instanceof ScriptOutcome.Ended(var reply)
        && reply.ok();
  }
}
