package io.cairn.engine.network.change;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.ManagedFile;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All simultaneous changes to the networks of one node.
 *
 * @param configuration the configuration afterwards
 * @param files the files afterwards; Cairn's own first
 * @param down the interfaces to take down first, with their current configuration
 * @param up the interfaces to bring up afterwards; a bridge after its port
 * @param made the new bonds, VLANs and bridges
 */
public record NodeChange(
    List<Decision.Change> parts,
    Configuration configuration,
    List<ManagedFile> files,
    List<String> down,
    List<String> up,
    List<String> made) {
  public NodeChange {
    parts = List.copyOf(parts);
    files = List.copyOf(files);
    down = List.copyOf(down);
    up = List.copyOf(up);
    made = List.copyOf(made);
  }

  /** Joins the changes for single networks; {@code before} is the configuration as surveyed. */
  public static NodeChange of(
      List<Decision.Change> parts, Configuration before, Configuration after) {
    return new NodeChange(
        parts,
        after,
        files(before, after),
        parts.stream().flatMap(part -> part.down().stream()).distinct().toList(),
        parts.stream().flatMap(part -> part.up().stream()).distinct().toList(),
        parts.stream().flatMap(part -> part.made().stream()).distinct().toList());
  }

  /** The files that differ, Cairn's own before those that include them. */
  public static List<ManagedFile> files(Configuration before, Configuration after) {
    List<ManagedFile> own = new ArrayList<>();
    List<ManagedFile> others = new ArrayList<>();
    after
        .files()
        .forEach(
            (path, text) -> {
              if (!text.equals(before.files().get(path))) {
                (after.isOwn(path) ? own : others).add(after.file(path, text));
              }
            });
    // netplan's check of a file needs the definitions that the file refers to
    own.sort(Comparator.comparing(file -> !LinkFiles.isOne(file.path())));
    return Stream.concat(own.stream(), others.stream()).toList();
  }

  /** The rollback commands that delete the new interfaces. */
  public Stream<String> deletions() {
    return made.stream()
        .map(
            name ->
                "  ip link delete dev %s type %s 2> /dev/null".formatted(name, kindOfNew(name)));
  }

  /** The kind of an interface in {@link #made}, as ip-link(8) names it. */
  public String kindOfNew(String name) {
    for (Decision.Change part : parts) {
      if (part.wanted().nic().text().equals(name)) {
        return "bond";
      }
      if (part.wanted().device().text().equals(name)) {
        return "vlan";
      }
    }
    return "bridge";
  }

  public Effect effect() {
    return parts.stream().anyMatch(part -> part.effect() == Effect.DISRUPTIVE)
        ? Effect.DISRUPTIVE
        : Effect.SAFE;
  }

  /**
   * The script that makes the change, detached from every connection. Each completed part restarts
   * the rollback timer: the rollback is meant for an unreachable node, not for a slow one.
   */
  public ManagedFile script() {
    return ManagedFile.whole(
            NetworkRollback.DIRECTORY + "/change",
            Script.of(
                    """
                    # shellcheck disable=SC2046 # a date has no blanks
                    set -eu
                    export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
                    trap '[ $? -eq 0 ] || { echo failed > @result@; systemctl --no-block start @rollbackService@; }' EXIT
                    goes_on() { systemctl restart -- @timer@; }
                    @before@
                    @writeFiles@
                    goes_on
                    @after@
                    echo 'done' > @result@
                    """)
                .withShell("result", NetworkRollback.RESULT)
                .withShell("rollbackService", NetworkRollback.SERVICE)
                .withShell("timer", NetworkRollback.TIMER)
                .withShell("before", before())
                .withShell(
                    "writeFiles", lines(files.stream().map(file -> Command.put(file).toShell())))
                .withShell("after", after())
                .text())
        .withMode("0700");
  }

  private Stream<Adjustment> adjustments() {
    return parts.stream().flatMap(part -> part.adjustments().stream()).distinct();
  }

  private String before() {
    return lines(
        Stream.concat(adjustments().map(Adjustment::apply), configuration.before(this).lines()));
  }

  // after adjustments alone nothing is reconfigured: the interfaces already match the new files
  private String after() {
    return up.isEmpty() ? configuration.afterAdjustments() : configuration.after(this);
  }

  /** Rollback shell that runs before the former files are restored. */
  String takeDown() {
    return lines(
        Stream.concat(
            Stream.of(up.isEmpty() ? "  :" : configuration.takeDown(this)),
            adjustments().map(one -> "  " + one.undo())));
  }

  /** Rollback shell that runs after the former files are restored. */
  String bringBack() {
    return up.isEmpty() ? configuration.afterAdjustments() : configuration.bringBack(this);
  }

  private static String lines(Stream<String> lines) {
    return lines.collect(Collectors.joining("\n"));
  }
}
