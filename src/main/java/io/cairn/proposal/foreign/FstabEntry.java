package io.cairn.proposal.foreign;

import java.util.List;

/** A line of fstab(5). */
public record FstabEntry(String device, String directory, String format, String options) {
  public static List<FstabEntry> parse(String text) {
    return text.lines()
        .map(String::strip)
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split("\\s+"))
        .filter(fields -> fields.length >= 3)
        .map(
            fields ->
                new FstabEntry(
                    unescaped(fields[0]),
                    unescaped(fields[1]),
                    fields[2],
                    fields.length > 3 ? fields[3] : "defaults"))
        .toList();
  }

  private static String unescaped(String field) {
    return field.replace("\\040", " ").replace("\\011", "\t");
  }

  public boolean isMountedAtBoot() {
    return !List.of(options.split(",")).contains("noauto");
  }
}
