package io.cairn.engine.notify;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Notify;
import io.cairn.shell.Script;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The URL of {@code webhook: secret}. Each node keeps it in a file that only root reads, after a
 * line with the time at which it was set; the newest one is copied to the other nodes.
 */
public final class WebhookSecret {
  /** The command that sets the URL. */
  public static final String COMMAND = "cairn notify --set-webhook";

  static final String PATH = Watcher.HOME + "/webhook";

  private static final Pattern URL = Pattern.compile("https?://(?![/?#])[!-~]{1,2000}");

  /** Shell that stores the output of {@link #content} from standard input. */
  public static final String STORE =
      Script.of(
              """
              set -e
              mkdir -p @home@
              umask 077
              cat > @path@.new
              [ "$(wc -l < @path@.new)" -eq 2 ]
              sync @path@.new
              mv @path@.new @path@
              rm -f @path@.error
              sync @home@""")
          .withShell("home", Watcher.HOME)
          .withShell("path", PATH)
          .text();

  private WebhookSecret() {}

  /** The text of the file; empty if that is no HTTP or HTTPS URL. */
  public static Optional<String> content(String url, Instant now) {
    return Optional.of(url.strip())
        .filter(URL.asMatchPredicate())
        .map(valid -> now.toEpochMilli() + "\n" + valid + "\n");
  }

  /** Whether the file declares a secret URL, and all watching nodes answered that they lack it. */
  public static boolean isMissing(Context context) {
    List<NodeName> nodes = Watcher.nodes(context.cluster());
    return isDeclared(context)
        && !nodes.isEmpty()
        && nodes.stream().allMatch(node -> context.facts(node).isPresent())
        && newestOn(context).isEmpty();
  }

  /** The steps that copy the newest URL to the nodes that lack it. */
  static List<Step> copies(Context context) {
    return newestOn(context).filter(_ -> isDeclared(context)).stream()
        .flatMap(
            source ->
                Watcher.nodes(context.cluster()).stream()
                    .filter(node -> context.facts(node).isPresent())
                    .filter(node -> setAt(node, context) < setAt(source, context))
                    .map(node -> copy(source, node)))
        .toList();
  }

  private static Step copy(NodeName source, NodeName node) {
    return Step.node(Subject.OfNode.NOTIFY, "carry-webhook", node)
        .says("Copy the webhook URL from " + source, "the node has none, or an older one")
        .carries(source, Command.exec("cat", PATH), Command.script(STORE))
        .build();
  }

  private static boolean isDeclared(Context context) {
    return context.cluster().notifications().filter(Notify::hasSecretWebhook).isPresent();
  }

  private static Optional<NodeName> newestOn(Context context) {
    return Watcher.nodes(context.cluster()).stream()
        .filter(node -> setAt(node, context) > 0)
        .max(Comparator.comparing(node -> setAt(node, context)));
  }

  private static long setAt(NodeName node, Context context) {
    return context.facts(node).map(facts -> NotifyFacts.of(facts).secretSetAt()).orElse(0L);
  }
}
