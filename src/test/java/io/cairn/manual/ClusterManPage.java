package io.cairn.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * cairn-cluster(5): docs/cluster-file.md with the pages of all layer types, which follow from the
 * definitions in {@code io.cairn.cluster}.
 */
public final class ClusterManPage {
  private final Roff page =
      new Roff("cairn-cluster", 5, "the file that describes a cluster for cairn(1)");

  private ClusterManPage() {}

  /** The whole page. */
  public static String text() throws IOException {
    ClusterManPage all = new ClusterManPage();
    all.page.heading("Description");
    all.add(Files.readString(Path.of("docs/cluster-file.md")));
    try (Stream<Path> layers = Files.list(Path.of("docs/layers"))) {
      for (Path layer : layers.sorted().toList()) {
        all.add(Files.readString(layer).replaceAll("(?m)^#", "##"));
      }
    }
    all.page.heading("See also");
    all.page.paragraph("cairn(1), cairn-check(1)");
    return all.page.toString();
  }

  private void add(String markdown) {
    for (String block : blocks(markdown)) {
      List<String> lines = block.lines().toList();
      String first = lines.getFirst();
      if (first.startsWith("```")) {
        page.example(String.join("\n", lines.subList(1, lines.size() - 1)));
      } else if (first.startsWith("## ")) {
        page.heading(plain(first.substring(3)));
      } else if (first.startsWith("###")) {
        page.subheading(plain(first.replaceFirst("#+ ", "")));
      } else if (first.startsWith("|")) {
        table(lines);
      } else if (first.startsWith("- ")) {
        Arrays.stream(block.substring(2).split("\n- ")).forEach(point -> page.bullet(plain(point)));
      } else if (!first.startsWith("# ") && !first.startsWith("<!--")) {
        page.paragraph(plain(block));
      }
    }
  }

  /** What blank lines part, as long as they are not in an example. */
  private static List<String> blocks(String markdown) {
    List<String> blocks = new ArrayList<>();
    for (String part : markdown.strip().split("\n{2,}")) {
      boolean isWithinExample =
          !blocks.isEmpty()
              && blocks.getLast().startsWith("```")
              && !blocks.getLast().endsWith("\n```");
      if (isWithinExample) {
        blocks.add(blocks.removeLast() + "\n\n" + part);
      } else {
        blocks.add(part);
      }
    }
    return blocks;
  }

  /** Each row by what stands in its first column. */
  private void table(List<String> lines) {
    List<String> names = cells(lines.getFirst());
    for (String line : lines.subList(2, lines.size())) {
      List<String> cells = cells(line);
      StringBuilder text = new StringBuilder(cells.getLast());
      for (int i = 1; i < cells.size() - 1; i++) {
        String name = names.get(i);
        text.append('\n').append(Character.toUpperCase(name.charAt(0))).append(name.substring(1));
        text.append(": ").append(cells.get(i)).append('.');
      }
      page.item(cells.getFirst(), text.toString());
    }
  }

  private static List<String> cells(String row) {
    return Stream.of(row.substring(2, row.length() - 2).split(" \\| "))
        .map(ClusterManPage::plain)
        .toList();
  }

  /** Without the marks of code and links. */
  private static String plain(String text) {
    return text.replace("`", "")
        .replaceAll("\\[([\\w-]+\\.md)\\]\\([^)]+\\)", "docs/$1")
        .replaceAll("\\[([^\\]]+)\\]\\([^)]+\\)", "$1");
  }
}
