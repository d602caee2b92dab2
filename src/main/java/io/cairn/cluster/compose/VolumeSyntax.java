package io.cairn.cluster.compose;

import io.cairn.cluster.compose.Element.Scalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An entry of a service's {@code volumes}, as in compose-go's format/volume.go. */
record VolumeSyntax(Scalar source, String target, boolean isBind, boolean isWritable) {
  /** A single letter before a colon is a Windows drive. */
  private static final Pattern SHORT =
      Pattern.compile("(?:((?:[A-Za-z]:)?+[^:]+):)?((?:[A-Za-z]:)?+[^:]+)(?::([^:]+))?");

  private static final Pattern PATH = Pattern.compile("[./~\\\\]|[A-Za-z]:");

  /** The mounts that have a source. Of those with the same target, the last one counts. */
  static List<VolumeSyntax> of(Element service) {
    Map<String, VolumeSyntax> byTarget = new LinkedHashMap<>();
    service.get("volumes").items().stream()
        .map(VolumeSyntax::read)
        .forEach(mount -> byTarget.put(mount.target(), mount));
    return byTarget.values().stream().filter(mount -> !mount.source().text().isEmpty()).toList();
  }

  private static VolumeSyntax read(Element entry) {
    if (!(entry instanceof Scalar word)) {
      return new VolumeSyntax(
          entry
              .word("source")
              .filter(_ -> !entry.textOf("type").equals("tmpfs"))
              .orElseGet(() -> new Scalar(entry.line(), "", "")),
          entry.textOf("target"),
          entry.textOf("type").equals("bind"),
          !entry.isTrue("read_only"));
    }
    Matcher parts = SHORT.matcher(word.text());
    if (!parts.matches()) {
      throw ReadFailure.invalid(word + " is not SOURCE:TARGET");
    }
    String source = Objects.requireNonNullElse(parts.group(1), "");
    String options = Objects.requireNonNullElse(parts.group(3), "");
    return new VolumeSyntax(
        new Scalar(word.line(), word.written(), source),
        parts.group(2),
        PATH.matcher(source).lookingAt(),
        !List.of(options.split(",", -1)).contains("ro"));
  }
}
