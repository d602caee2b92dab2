package io.cairn.run;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.contract.step.Action;
import io.cairn.shell.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The journal as a file of JSON lines beside the cluster file, only ever appended to. */
public final class FileJournal implements Journal {
  private final Path file;
  private final Clock clock;

  public FileJournal(Path file, Clock clock) {
    this.file = file;
    this.clock = clock;
  }

  @Override
  public synchronized void write(RunEvent event, String script) {
    ObjectNode entry = entry(event.step().node().text(), event.step().id());
    switch (event) {
      case RunEvent.Started _ -> entry.put("event", "started").put("script", script);
      case RunEvent.Progressed(_, var text) -> entry.put("event", "progress").put("text", text);
      case RunEvent.Ended ended -> ended(entry, ended);
    }
    append(entry);
  }

  /**
   * Records the start of a command that does not run on a node.
   *
   * @param where recorded instead of the node, as in {@code cloud}
   * @param step the command's purpose
   */
  public synchronized void began(String where, String step, String command) {
    append(entry(where, step).put("event", "started").put("script", command));
  }

  /** Records the end of such a command; {@code failure} is empty on success. */
  public synchronized void ended(
      String where, String step, Duration took, Optional<String> failure) {
    ObjectNode entry = entry(where, step).put("event", "ended");
    entry.put("milliseconds", took.toMillis()).put("result", failure.isEmpty() ? "done" : "failed");
    failure.ifPresent(why -> entry.put("err", why));
    append(entry);
  }

  /**
   * Records that this checkout has applied or pulled a revision.
   *
   * @param head git's HEAD; empty without git
   */
  public synchronized void saw(String digest, String head) {
    append(entry("local", "revision").put("event", "seen").put("revision", seen(digest, head)));
  }

  /** Whether {@link #saw} has recorded that; false if the journal cannot be read. */
  public boolean hasSeen(String digest, String head) {
    String field = "\"revision\":\"" + seen(digest, head) + "\"";
    // this charset has a character for every byte of a torn line
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return lines.anyMatch(line -> line.contains(field));
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  private static String seen(String digest, String head) {
    return head.isEmpty() ? digest : digest + "@" + head;
  }

  private ObjectNode entry(String where, String step) {
    return JSON.createObjectNode()
        .put("time", clock.instant().toString())
        .put("node", where)
        .put("step", step);
  }

  private void append(ObjectNode entry) {
    try {
      Files.writeString(
          file,
          JSON.writeValueAsString(entry) + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the journal " + file, e);
    }
  }

  private static void ended(ObjectNode entry, RunEvent.Ended ended) {
    entry.put("event", "ended").put("milliseconds", ended.took().toMillis());
    boolean secret = !(ended.step().action() instanceof Action.Run);
    switch (ended.result()) {
      case StepResult.Done(var reply) -> reply(entry.put("result", "done"), reply, secret);
      case StepResult.Refused(var guard, var reply) ->
          reply(entry.put("result", "refused").put("guard", guard), reply, secret);
      case StepResult.Failed(var command, var reply) ->
          reply(entry.put("result", "failed").put("command", command), reply, secret);
      case StepResult.Unproved(var check, var reply) ->
          reply(entry.put("result", "unproved").put("check", check), reply, secret);
      case StepResult.Unknown(var why) -> entry.put("result", "unknown").put("why", why);
    }
  }

  private static void reply(ObjectNode entry, Reply reply, boolean secret) {
    entry.put("exit", reply.exit());
    if (!secret) {
      entry.put("out", reply.out()).put("err", reply.err());
    }
  }
}
