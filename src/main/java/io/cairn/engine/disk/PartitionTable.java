package io.cairn.engine.disk;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.Optional;

/**
 * The partition table on a disk, which may differ from the kernel's list of partitions.
 *
 * @param scheme {@code gpt} or {@code dos}; empty if there is no table, or it could not be read
 */
record PartitionTable(Optional<String> scheme, List<Entry> entries) {
  /** The GPT partition type of Cairn's partitions on a shared disk: a random GUID, as its mark. */
  static final String OWN_TYPE = "355fb239-d340-4e23-9525-319160213072";

  PartitionTable {
    entries = List.copyOf(entries);
  }

  record Entry(String number, String type, String name) {
    boolean isOwn() {
      return type.equals(OWN_TYPE);
    }
  }

  /** partx(8) reads the disk itself, and escapes blanks with {@code --raw}. */
  static Probe probe(DevicePath disk) {
    return Probe.command(
        name(disk),
        List.of(
            "partx",
            "--raw",
            "--noheadings",
            "--output",
            "SCHEME,NR,TYPE,NAME",
            "--",
            disk.text()));
  }

  private static String name(DevicePath disk) {
    return "disk:table:" + disk;
  }

  static PartitionTable of(DevicePath disk, NodeFacts facts) {
    List<String[]> rows =
        facts.reply(name(disk)).filter(Reply::ok).stream()
            .flatMap(reply -> reply.out().lines())
            .map(line -> line.split(" ", -1))
            .filter(row -> row.length == 4)
            .toList();
    return new PartitionTable(
        rows.stream().map(row -> row[0]).findFirst(),
        rows.stream().map(row -> new Entry(row[1], row[2], row[3])).toList());
  }

  /** The entries with the layer's name, Cairn's or not. */
  List<Entry> named(Partition layer) {
    return entries.stream().filter(entry -> entry.name().equals(PartitionName.of(layer))).toList();
  }

  /** The layer's partition, if Cairn created it. */
  Optional<Entry> own(Partition layer) {
    return named(layer).stream().filter(Entry::isOwn).findFirst();
  }
}
