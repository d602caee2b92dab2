package io.cairn.engine.filesystem;

import io.cairn.contract.Alerting;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mounted file system that has run out of space. A server then still accepts connections, and so
 * passes its health check.
 */
record FileSystemSpace(FileSystem layer, NodeName node) {
  /** Two of PostgreSQL's WAL segments. */
  private static final long FULL_BYTES = 32L << 20;

  /** A small file system must also be below this share of its size. */
  private static final int FULL_PERCENT = 2;

  /** The available blocks exclude root's reserve, which a service lacks (statfs(2)). */
  private static final Pattern BLOCKS =
      Pattern.compile("(?<available>\\d{1,13}) (?<total>\\d{1,13}) (?<size>\\d{1,5})");

  Optional<Finding> finding(FileSystemFacts facts) {
    Matcher blocks = BLOCKS.matcher(facts.unit(layer.name(), "blocks"));
    if (!blocks.matches() || !isWritable()) {
      return Optional.empty();
    }
    long available = Long.parseLong(blocks.group("available"));
    long bytes = available * Long.parseLong(blocks.group("size"));
    return bytes < FULL_BYTES
            && 100 * available < FULL_PERCENT * Long.parseLong(blocks.group("total"))
        ? Optional.of(full(new Size(bytes)))
        : Optional.empty();
  }

  private Finding full(Size free) {
    return Finding.warning(Code.FS_FULL)
        .at(Location.on(node, layer.mount()))
        .saw("full, with " + free + " free", "free space")
        .because(
            "Writes fail with 'No space left on device', on any node.",
            "Delete files or snapshots, or extend the file system:\n  cairn grow "
                + layer.name()
                + " +1G");
  }

  /** On GFS2, statfs(2) can wait for a cluster lock. */
  Optional<Alerting.Alert> alert() {
    if (!isWritable() || layer.format() == FileSystemFormat.GFS2) {
      return Optional.empty();
    }
    return Optional.of(
        new Alerting.Alert(
            layer.name(),
            "critical",
            new Alerting.Notice(
                "file-system-full", "the file system " + layer.name() + " is full on " + node),
            new Alerting.Notice(
                "file-system-freed", layer.name() + " is no longer full on " + node),
            condition(Shell.quote(layer.mount())),
            Duration.ofSeconds(30)));
  }

  /** Prints a sentence while the file system at that shell word is full. */
  static String condition(String mountPoint) {
    return Script.resource(FileSystemSpace.class, "full-alert.sh")
        .withoutFinalNewline()
        .withShell("mountPoint", mountPoint)
        .withShell("printSource", FileSystemGrowth.source(mountPoint))
        .withShell("bytes", FULL_BYTES)
        .withShell("percent", FULL_PERCENT)
        .text();
  }

  private boolean isWritable() {
    return !layer.options().contains("ro");
  }
}
