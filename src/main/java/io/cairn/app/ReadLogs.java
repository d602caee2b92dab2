package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.AppContext;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.contract.LogEntry;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.NodeLock;
import io.cairn.host.ScriptOutcome;
import io.cairn.operate.JournalQuery;
import io.cairn.operate.JournalQuery.Page;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import io.cairn.survey.Recording;
import io.cairn.view.LogsView;
import io.cairn.view.status.Status;
import io.cairn.view.status.StatusText;
import io.cairn.view.terminal.Screen;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** {@code cairn logs}: one timeline from the journals of all nodes. */
public record ReadLogs(
    Invocation invocation, Optional<String> layer, Instant since, Optional<Instant> until) {
  private static final Duration POLL = Duration.ofSeconds(2);
  private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

  /** Passes on the entries of the period, the oldest first. */
  public Result print(Consumer<LogEntry> output) {
    try (Session session = invocation.watching(invocation.parse())) {
      Map<NodeName, Page> pages = pages(session, query(session, true));
      merged(pages).forEach(output);
      return result(session, pages);
    }
  }

  /** Like {@link #print}, and then passes on new entries as they arrive, until Ctrl-C. */
  public void follow(Consumer<LogEntry> output) {
    try (Session session = invocation.watching(invocation.parse())) {
      session.onInterruption(() -> {});
      JournalQuery query = query(session, true);
      Map<NodeName, Page> pages = pages(session, query);
      merged(pages).forEach(output);
      // a thread for each node: one that is down must not delay the others
      CompletableFuture.anyOf(
              session.cluster().nodes().keySet().stream()
                  .map(
                      node ->
                          CompletableFuture.runAsync(
                              () ->
                                  follow(
                                      session,
                                      query,
                                      node,
                                      Optional.ofNullable(pages.get(node)),
                                      output),
                              THREADS))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
    }
  }

  private void follow(
      Session session,
      JournalQuery query,
      NodeName node,
      Optional<Page> first,
      Consumer<LogEntry> output) {
    Optional<String> cursor = first.flatMap(Page::cursor);
    boolean wasRead = first.isPresent();
    while (pause()) {
      Probe probe =
          cursor
              .map(last -> query.after(last, node))
              .orElseGet(() -> query.between(since, until, node));
      Optional<Reply> reply = session.connection().ask(node, probe);
      Optional<Page> page = reply.filter(Reply::ok).map(it -> query.parse(node, it.out()));
      if (page.isPresent()) {
        page.get().entries().forEach(output);
        cursor = page.get().cursor().isPresent() ? page.get().cursor() : cursor;
      } else if (wasRead) {
        invocation.reporter().warn(unread(node, reply));
      }
      wasRead = page.isPresent();
    }
  }

  private static boolean pause() {
    try {
      Thread.sleep(POLL);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Writes a ZIP file with the timeline, the status and the survey. */
  public Result bundle(Path file) {
    try (Session session = invocation.reading()) {
      Map<NodeName, Page> pages = pages(session, query(session, false));
      Context context = session.connection().quickSurvey();
      Screen plain = Screen.plain(160);
      Map<String, String> files = new LinkedHashMap<>();
      files.put(
          "logs.txt",
          merged(pages).stream()
              .map(entry -> LogsView.text(entry, plain))
              .collect(Collectors.joining()));
      files.put("status.txt", StatusText.of(Status.of(context), plain));
      Recording.toShare(context.observed().nodes())
          .forEach((node, text) -> files.put("survey/" + node + ".txt", text));
      write(file, files);
      session.say(file + " has the logs, the status and the survey. It names hosts and addresses.");
      return result(session, pages);
    }
  }

  private static void write(Path file, Map<String, String> files) {
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
      for (Map.Entry<String, String> each : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(each.getKey()));
        zip.write(each.getValue().getBytes(StandardCharsets.UTF_8));
      }
    } catch (FileAlreadyExistsException e) {
      throw new UserException(file + " exists already.", e);
    } catch (IOException e) {
      throw new UserException("the bundle cannot be written to " + file + ": " + e, e);
    }
  }

  private JournalQuery query(Session session, boolean withOutput) {
    return new JournalQuery(session.cluster(), layer.map(session::layer), withOutput);
  }

  /**
   * The newest entries for the web page, the newest first, without the workloads' own output. Not
   * in a session, which would take over the server's handling of Ctrl-C.
   */
  String latest(Cluster cluster, int count) {
    AppContext.Connector connector =
        invocation.context().transport().in(invocation.place(), cluster);
    StringBuilder text = new StringBuilder();
    Map<NodeName, Page> pages =
        pages(
            new JournalQuery(cluster, Optional.empty(), false),
            (node, probe) -> {
              try (Host host = connector.to(cluster.node(node), new NodeLock.Reading())) {
                return host.query(probe.script(), Duration.ofMinutes(1), _ -> {})
                        instanceof ScriptOutcome.Ended(Reply reply)
                    ? Optional.of(reply)
                    : Optional.empty();
              }
            },
            warning -> text.append(warning).append('\n'));
    merged(pages).reversed().stream()
        .limit(count)
        .forEach(entry -> text.append(LogsView.text(entry, Screen.plain(160))));
    return text.toString();
  }

  private Map<NodeName, Page> pages(Session session, JournalQuery query) {
    return pages(query, session.connection()::ask, invocation.reporter()::warn);
  }

  /** The answers of the nodes, which are asked at the same time. */
  private Map<NodeName, Page> pages(
      JournalQuery query, BiFunction<NodeName, Probe, Optional<Reply>> ask, Consumer<String> warn) {
    Map<NodeName, CompletableFuture<Optional<Reply>>> replies = new LinkedHashMap<>();
    for (NodeName node : query.cluster().nodes().keySet()) {
      replies.put(
          node,
          CompletableFuture.supplyAsync(
              () -> ask.apply(node, query.between(since, until, node)), THREADS));
    }
    Map<NodeName, Page> pages = new LinkedHashMap<>();
    replies.forEach(
        (node, reply) ->
            reply
                .join()
                .filter(Reply::ok)
                .ifPresentOrElse(
                    answer -> pages.put(node, query.parse(node, answer.out())),
                    () -> warn.accept(unread(node, reply.join()))));
    pages.forEach(
        (node, page) -> {
          if (page.isCut()) {
            warn.accept(
                "%s has over %d entries; only the newest are shown. Use --until for older ones."
                    .formatted(node, JournalQuery.LIMIT));
          }
        });
    return pages;
  }

  private static String unread(NodeName node, Optional<Reply> reply) {
    return node
        + reply.map(it -> ": " + Printable.line(it.err().strip())).orElse(" does not answer");
  }

  private static List<LogEntry> merged(Map<NodeName, Page> pages) {
    return pages.values().stream()
        .flatMap(page -> page.entries().stream())
        .sorted(Comparator.comparing(LogEntry::time))
        .toList();
  }

  private static Result result(Session session, Map<NodeName, Page> pages) {
    if (pages.isEmpty()) {
      return Result.FAILED;
    }
    return pages.size() == session.cluster().nodes().size()
            && pages.values().stream().noneMatch(Page::isCut)
        ? Result.DONE
        : Result.ATTENTION;
  }
}
