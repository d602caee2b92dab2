package io.cairn.engine.notify;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Notify;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The findings about a node that cannot report events. */
record NotifyRules(Notify receivers, NodeName node, NodeFacts facts) {
  /** The declared ones of {@code webhook} and {@code mail}. */
  static List<String> channels(Notify receivers) {
    return Stream.of(receivers.webhook().map(_ -> "webhook"), receivers.mail().map(_ -> "mail"))
        .flatMap(Optional::stream)
        .toList();
  }

  NodeState state() {
    if (facts.file(WatcherSettings.PATH).isMissing()) {
      return new NodeState(node, "alerts", Health.ABSENT, "not installed", List.of());
    }
    List<Finding> findings = new ArrayList<>();
    NotifyFacts.of(facts).watcherFault().map(this::notWatching).ifPresent(findings::add);
    channels(receivers).forEach(channel -> obstacle(channel).ifPresent(findings::add));
    return findings.isEmpty()
        ? new NodeState(node, "alerts", Health.OK, means(receivers), findings)
        : new NodeState(node, "alerts", Health.DEGRADED, findings.getFirst().seen(), findings);
  }

  /** As in {@code by webhook and mail}. */
  static String means(Notify receivers) {
    return "by " + String.join(" and ", channels(receivers));
  }

  private Optional<Finding> obstacle(String channel) {
    NotifyFacts seen = NotifyFacts.of(facts);
    if (channel.equals("mail")) {
      if (!seen.hasSendmail()) {
        return missingMailer();
      }
    } else if (receivers.hasSecretWebhook() && seen.secretSetAt() == 0) {
      return Optional.of(noUrl());
    }
    return seen.error(channel).map(error -> undelivered(channel, error, seen.waiting(channel)));
  }

  private Finding notWatching(String fault) {
    return Finding.warning(Code.NOTIFY_NOT_WATCHING)
        .at(Location.of(node))
        .saw(fault, "a watcher that runs, and starts at boot")
        .because(
            "Failures on this node, and a failover to it, are not reported.",
            "Look at 'journalctl --unit cairn-notify' on the node. To start the watcher:\n  cairn apply");
  }

  private Finding undelivered(String channel, String error, long waiting) {
    return Finding.warning(Code.NOTIFY_UNDELIVERED)
        .at(Location.of(node))
        .saw(
            channel + ": " + error + (waiting == 0 ? "" : "; messages waiting: " + waiting),
            "a receiver that accepts the messages")
        .because(
            "Nobody hears of a failure. The node retries every minute, and keeps the latest 100 messages.",
            "Repair the receiver or the route to it, and then:\n  cairn notify --test");
  }

  private Finding noUrl() {
    return Finding.warning(Code.NOTIFY_NO_URL)
        .at(Location.of(node))
        .saw("the webhook URL is not set", "the URL for 'webhook: secret'")
        .because(
            "The node keeps its messages until it has the URL.",
            "'cairn apply' copies it from another node, or asks for it. To set it now:\n  cairn notify --set-webhook");
  }

  /** Also shown before the first {@code apply}, since no step installs a mailer. */
  Optional<Finding> missingMailer() {
    if (receivers.mail().isEmpty()
        || facts.reply(NotifyFacts.NAME).isEmpty()
        || NotifyFacts.of(facts).hasSendmail()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(Code.NOTIFY_NO_SENDMAIL)
            .at(Location.of(node))
            .saw("there is no /usr/sbin/sendmail", "a mail transfer agent")
            .because(
                "Cairn does not configure mail. The node keeps its messages until it can send them.",
                "Install one that relays to your mail server, such as dma, msmtp-mta or postfix, and then:\n  cairn notify --test"));
  }
}
