package io.cairn.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.yaml.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's lists of files and of size limits agree with the source. */
class ManualListsTest {
  /** A persistent path with Cairn's name in it, as far as it is a literal. */
  private static final Pattern OWN_PATH =
      Pattern.compile("/(?:etc|var|usr/(?:lib|local|sbin))/[\\w./-]*cairn(?:[\\w./-]*\\w)?");

  private static final Pattern LISTED_PATH = Pattern.compile("`(/[^`]+)`");

  private static final Set<String> UNLISTED =
      Set.of(
          // messages advise the user to write these
          "/etc/sudoers.d/cairn",
          "/etc/cloud/cloud.cfg.d/99-cairn.cfg",
          // only older versions wrote it
          "/etc/modules-load.d/cairn-softdog.conf",
          // only in the lab
          "/etc/tmpfiles.d/cairn-drill.conf",
          // renamed at once
          "/etc/fstab.cairn-new");

  @Test
  void everyPathOfCairnIsListed() throws IOException {
    List<String> listed =
        LISTED_PATH
            .matcher(read("docs/files.md") + read("docs/dev/internals.md"))
            .results()
            .map(path -> path.group(1))
            .toList();

    assertThat(pathsInSource())
        .filteredOn(path -> listed.stream().noneMatch(entry -> covers(entry, path)))
        .as("paths that docs/files.md lacks")
        .containsExactlyInAnyOrderElementsOf(UNLISTED);
  }

  /** Capitals and stars in an entry are placeholders, and a directory stands for its contents. */
  private static boolean covers(String entry, String path) {
    String pattern = entry.replace(".", "\\.").replaceAll("[A-Z]+|\\*", "[^/]*");
    return entry.startsWith(path) || path.matches(entry.endsWith("/") ? pattern + ".*" : pattern);
  }

  private static Set<String> pathsInSource() throws IOException {
    Set<String> paths = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      for (Path file : files.filter(each -> each.toString().matches(".*\\.(java|sh)")).toList()) {
        OWN_PATH
            .matcher(Files.readString(file))
            .results()
            .map(MatchResult::group)
            .forEach(paths::add);
      }
    }
    return paths;
  }

  @Test
  void sizeLimitsAreThoseOfTheCode() throws IOException {
    String checks = "src/main/java/io/cairn/cluster/validate/";
    assertThat(read("docs/limits.md"))
        .contains(
            "| replicas of a DRBD resource | 2 or %s;"
                .formatted(number(checks + "DrbdChecks.java", "MOST_NODES =")),
            "| cluster file | %d MiB |".formatted(FileText.LARGEST >> 20),
            "| Java heap of a command | %s GiB |".formatted(number("packaging/cairn", "-Xmx")),
            "| scheduled snapshots per volume group | %s |"
                .formatted(number(checks + "SnapshotChecks.java", "MOST_IN_GROUP =")),
            "| XFS file system | at least %s MiB |"
                .formatted(number(checks + "SizeChecks.java", "LEAST_XFS = Size.mebibytes")));
  }

  /** The first number after that text in the file. */
  private static String number(String file, String text) throws IOException {
    return Pattern.compile(Pattern.quote(text) + "\\D*(\\d+)")
        .matcher(read(file))
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(file + " lacks " + text))
        .group(1);
  }

  private static String read(String path) throws IOException {
    return Files.readString(Path.of(path));
  }
}
