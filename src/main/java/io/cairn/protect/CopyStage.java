package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.MountInspection;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.util.List;

/** How far the copy of directories has come, according to the records of both servers. */
enum CopyStage {
  /** Nothing to copy: the server is blank, was built by Cairn, or does not answer. */
  NONE,
  /** The directories have files, and there is no replica yet. */
  UNTOUCHED,
  /** The services run on the old directories. */
  BEGUN,
  /** The services may be stopped, and the old directories renamed. They have all the data. */
  SWITCHING,
  /** Ordinary file systems, but the peer or the services still have the marks of the copy. */
  SWITCHED,
  PROTECTED,
  /** A replica awaits the copy, and the source does not answer, or has no record. */
  UNKNOWN,
  /** The data is back in plain directories, perhaps under other names. */
  UNDOING,
  /** The replicas have a copy that is no longer updated. */
  UNDONE;

  private static final String PROBE = "protect:copy";

  static List<Probe> probes(CopiedStack stack, NodeName node) {
    String record = stack.record();
    String markers = "[ ! -d %1$s ] || ls %1$s".formatted(record);
    if (!node.equals(stack.source())) {
      return List.of(new Probe(PROBE, markers));
    }
    // a file system on DRBD is not touched: its I/O may be suspended
    String isBuilt = "[ -e %s ]".formatted(DrbdPaths.resource(stack.name()));
    return List.of(
        new Probe(
            PROBE,
            """
            ! command -v rsync > /dev/null || echo rsync
            %s || for each in %s; do
              mountpoint --quiet -- "$each" || [ -z "$(ls -A "$each" 2> /dev/null | head -n 1)" ] || echo files
            done
            %s"""
                .formatted(isBuilt, Shell.join(stack.mounts()), markers)),
        MountInspection.ofDirectories(
            stack.mounts(),
            "[ -e %1$s/switching ] || { %2$s && [ ! -e %1$s/directories ]; }"
                .formatted(record, isBuilt),
            record + "/links"));
  }

  private static List<String> markers(NodeName node, Context context) {
    return context.facts(node).flatMap(facts -> facts.reply(PROBE)).filter(Reply::ok).stream()
        .flatMap(reply -> reply.out().lines())
        .toList();
  }

  static CopyStage of(CopiedStack stack, Context context) {
    List<String> source = markers(stack.source(), context);
    // the source has that marker if 'prefer' was changed
    boolean isAwaited =
        source.contains("awaits-copy") || markers(stack.peer(), context).contains("awaits-copy");
    boolean isNew = context.facts(stack.source()).isPresent() && stack.isUnreplicated(context);
    // a destroyed resource leaves its records
    if (isNew && (!source.contains("directories") || source.contains("protected"))) {
      return source.contains("files") ? UNTOUCHED : NONE;
    }
    if (!source.contains("directories")) {
      return source.contains("undone") ? UNDONE : isAwaited ? UNKNOWN : NONE;
    }
    if (source.contains("undoing")) {
      return UNDOING;
    }
    if (source.contains("switched")) {
      return source.contains("protected") && !isAwaited ? PROTECTED : SWITCHED;
    }
    return source.contains("switching") ? SWITCHING : BEGUN;
  }

  static boolean hasRsync(CopiedStack stack, Context context) {
    return markers(stack.source(), context).contains("rsync");
  }

  /** Whether the replicas may lack data that the source has elsewhere. */
  boolean isPending() {
    return switch (this) {
      case UNTOUCHED, BEGUN, SWITCHING, UNKNOWN, UNDOING, UNDONE -> true;
      case NONE, SWITCHED, PROTECTED -> false;
    };
  }
}
