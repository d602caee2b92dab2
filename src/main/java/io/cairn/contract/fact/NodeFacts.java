package io.cairn.contract.fact;

import io.cairn.graph.Memoized;
import io.cairn.shell.Reply;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Everything that one node answered in one survey: the common facts, and each engine's raw replies.
 */
public final class NodeFacts {
  /** The probe for processes that have a block device open for writing: device, tab, process. */
  public static final String WRITERS = "common:writers";

  private final SystemFacts system;
  private final BlockDevices blocks;
  private final Mounts mounts;
  private final Map<String, Reply> replies;
  private final PreviousNames previousNames;
  private final SortedMap<String, String> unanswered;
  private final Memoized derived = new Memoized();

  public NodeFacts(
      SystemFacts system, BlockDevices blocks, Mounts mounts, Map<String, Reply> replies) {
    this(system, blocks, mounts, replies, PreviousNames.NONE);
  }

  /** The facts of a node on which the file renames some volumes. */
  public NodeFacts(
      SystemFacts system,
      BlockDevices blocks,
      Mounts mounts,
      Map<String, Reply> replies,
      PreviousNames previousNames) {
    this.system = system;
    this.blocks = blocks.withNewNames(previousNames);
    this.mounts = mounts;
    this.replies = Map.copyOf(replies);
    this.previousNames = previousNames;
    this.unanswered = Collections.emptySortedMap();
  }

  private NodeFacts(NodeFacts facts, Map<String, String> unanswered) {
    this.system = facts.system;
    this.blocks = facts.blocks;
    this.mounts = facts.mounts;
    this.replies = facts.replies;
    this.previousNames = facts.previousNames;
    this.unanswered = Collections.unmodifiableSortedMap(new TreeMap<>(unanswered));
  }

  /** The same facts of a survey in which those probes did not answer, each with the reason. */
  public NodeFacts withUnanswered(Map<String, String> probes) {
    return new NodeFacts(this, probes);
  }

  /**
   * The probes that did not answer, each with the reason. Such a probe has no reply, or the partial
   * one of its fallback.
   */
  public SortedMap<String, String> unanswered() {
    return unanswered;
  }

  /** The node's identity and operating system. */
  public SystemFacts system() {
    return system;
  }

  /** The node's block devices. */
  public BlockDevices blocks() {
    return blocks;
  }

  /** The node's mount table. */
  public Mounts mounts() {
    return mounts;
  }

  /** The former names that volumes may still have on the node. */
  public PreviousNames previousNames() {
    return previousNames;
  }

  /** Every probe's answer by its name. */
  public Map<String, Reply> replies() {
    return replies;
  }

  /**
   * The replies as parsed by a reader; parsed on first use and cached with the facts.
   *
   * @param type the type of the result; one reader for each type
   */
  public <T> T read(Class<T> type, Function<NodeFacts, T> reader) {
    return read(type, "", facts -> reader.apply(facts));
  }

  /** Like {@link #read(Class, Function)}, with a key for several results of the same type. */
  public <T> T read(Class<T> type, Object which, Function<NodeFacts, T> reader) {
    return derived.of(type, which, () -> reader.apply(this));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof NodeFacts facts
        && system.equals(facts.system)
        && blocks.equals(facts.blocks)
        && mounts.equals(facts.mounts)
        && replies.equals(facts.replies)
        && unanswered.equals(facts.unanswered)
        && previousNames.equals(facts.previousNames);
  }

  @Override
  public int hashCode() {
    return Objects.hash(system, blocks, mounts, replies, unanswered, previousNames);
  }

  @Override
  public String toString() {
    return "NodeFacts[system=%s, blocks=%s, mounts=%s, replies=%s]"
        .formatted(system, blocks, mounts, replies);
  }

  /**
   * The processes that have the device open for writing, which lsblk(8) does not show, such as
   * {@code qemu}.
   */
  public List<String> writers(BlockDevices.Device device) {
    String node = blocks.node(device.path());
    return reply(WRITERS)
        .map(Reply::out)
        .orElse("")
        .lines()
        .filter(line -> line.startsWith(node + "\t"))
        .map(line -> "open for writing by " + line.substring(line.indexOf('\t') + 1))
        .toList();
  }

  /** The reply to a probe; empty where it was not asked, or did not answer. */
  public Optional<Reply> reply(String probe) {
    return Optional.ofNullable(replies.get(probe));
  }

  /**
   * The other process that is changing the node now, as in {@code cairn apply by root on desk,
   * since 2026-01-05 12:00:00 UTC}; empty if there is none.
   */
  public Optional<String> atWork() {
    return reply("common:claim").map(r -> r.out().strip()).filter(who -> !who.isEmpty());
  }

  /** The text of a file that {@link Probe#file} asked for. */
  public Seen<String> file(String path) {
    Reply reply = replies.get(Probe.FILE + path);
    if (reply == null) {
      return new Seen.Unknown<>(unanswered.getOrDefault(Probe.FILE + path, "not probed"));
    }
    return switch (reply.exit()) {
      case 0 -> new Seen.Present<>(reply.out());
      case 3 -> new Seen.Missing<>();
      default -> new Seen.Unknown<>(reply.err().strip());
    };
  }
}
