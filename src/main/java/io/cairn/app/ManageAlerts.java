package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.app.session.WebhookUrl;
import io.cairn.contract.ClusterEvent;
import io.cairn.engine.notify.NotifyOperations;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Notify;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code cairn notify} and {@code cairn events}. */
public record ManageAlerts(Invocation invocation) {

  /**
   * The events of all nodes, oldest first.
   *
   * @param unread the nodes whose history is missing from them
   */
  public record Timeline(List<ClusterEvent> events, List<NodeName> unread) {
    /** Merges the histories; that of a node is empty if it could not be read. */
    static Timeline of(List<NodeName> nodes, Function<NodeName, Optional<Reply>> history) {
      List<ClusterEvent> events = new ArrayList<>();
      List<NodeName> unread = new ArrayList<>();
      for (NodeName node : nodes) {
        history
            .apply(node)
            .ifPresentOrElse(
                reply -> events.addAll(NotifyOperations.events(node, reply)),
                () -> unread.add(node));
      }
      events.sort(Comparator.comparing(ClusterEvent::time));
      return new Timeline(List.copyOf(events), List.copyOf(unread));
    }

    Timeline latest(int count) {
      return new Timeline(
          events.subList(Math.max(0, events.size() - count), events.size()), unread);
    }
  }

  /** Asks for the secret URL, and stores it on the nodes. */
  public void setWebhook() {
    try (Session session = invocation.changing("cairn notify --set-webhook")) {
      if (!receivers(session).hasSecretWebhook()) {
        throw new UserException(
            "the cluster file does not have 'webhook: secret' in 'notify'; nothing was changed.");
      }
      if (!new WebhookUrl(session).ask()) {
        throw new UserException("no URL was given; nothing was changed.");
      }
    }
  }

  /** Has each node send a test message, since each needs its own route to the receivers. */
  public Result test() {
    try (Session session = invocation.reading()) {
      receivers(session);
      boolean isDelivered = true;
      for (NodeName node : NotifyOperations.nodes(session.cluster())) {
        isDelivered &= test(node, session);
      }
      return Result.of(isDelivered);
    }
  }

  private static boolean test(NodeName node, Session session) {
    List<NotifyOperations.Delivery> deliveries =
        successful(node, session.connection().ask(node, NotifyOperations.TEST), session)
            .map(NotifyOperations::deliveries)
            .orElse(List.of());
    for (NotifyOperations.Delivery delivery : deliveries) {
      String place = node + ": " + delivery.channel() + ": ";
      delivery
          .error()
          .ifPresentOrElse(
              error -> session.reporter().warn(place + error),
              () -> session.say(place + "the test message was accepted"));
    }
    return !deliveries.isEmpty() && deliveries.stream().allMatch(each -> each.error().isEmpty());
  }

  /** Reads the history of each node that answers. */
  public Timeline events() {
    try (Session session = invocation.reading()) {
      receivers(session);
      List<NodeName> nodes = NotifyOperations.nodes(session.cluster());
      Timeline timeline =
          Timeline.of(
              nodes,
              node ->
                  successful(
                      node, session.connection().ask(node, NotifyOperations.HISTORY), session));
      if (timeline.unread().equals(nodes)) {
        throw new UserException("no node's history could be read.");
      }
      return timeline;
    }
  }

  /** The reply of a script that succeeded; otherwise the reason is reported. */
  private static Optional<Reply> successful(NodeName node, Optional<Reply> reply, Session session) {
    if (reply.filter(Reply::ok).isEmpty()) {
      session
          .reporter()
          .warn(
              node
                  + reply
                      .map(it -> ": " + Printable.line(it.err().strip()))
                      .orElse(" does not answer"));
    }
    return reply.filter(Reply::ok);
  }

  private static Notify receivers(Session session) {
    return session
        .cluster()
        .notifications()
        .filter(_ -> !NotifyOperations.nodes(session.cluster()).isEmpty())
        .orElseThrow(
            () ->
                new UserException(
                    "no node reports events: that needs layers, and 'notify' in the cluster file, as in"
                        + " 'notify: { webhook: secret }'."));
  }
}
