package io.cairn.contract.step;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A file on a node that Cairn writes: whole, or one marked block of it.
 *
 * <p>It is written to a temporary file, checked with the engine's own parser, moved into place, and
 * its predecessor is kept below {@value #BACKUPS}.
 *
 * @param path absolute path
 * @param mode octal permissions, as in {@code 0644}
 * @param check the parser's command, {@value #CANDIDATE} standing for the temporary file; empty if
 *     there is none
 */
public record ManagedFile(String path, String mode, Content content, List<String> check) {
  /** The directory on the node that keeps previous versions. */
  public static final String BACKUPS = "/var/lib/cairn/replaced";

  /** The placeholder for the temporary file in {@code check}. */
  public static final String CANDIDATE = "{}";

  /** First line of every whole file, so that a reader knows who writes it. */
  public static final String HEADER =
      "# Managed by Cairn. Changes here are overwritten; change the cluster file.\n";

  /** The prefix of a secret's placeholder; see {@link #secretIn}. */
  static final String SECRET = "@CAIRN_SECRET:";

  private static final Pattern MODE = Pattern.compile("0[0-7]{3}");

  public ManagedFile {
    check = List.copyOf(check);
    if (!path.startsWith("/") || !MODE.matcher(mode).matches()) {
      throw new IllegalArgumentException("not a managed file: " + path + " " + mode);
    }
  }

  /** The part of the file that Cairn manages. */
  public sealed interface Content {
    /** The whole file. */
    record Whole(String text) implements Content {}

    /** The whole file, byte for byte: a text of the user's, in which nothing is substituted. */
    record Verbatim(String text) implements Content {}

    /** The lines between two markers; the rest of the file is left unchanged. */
    record Block(String id, String text) implements Content {
      /** The line before the block. */
      public String begin() {
        return "# BEGIN Cairn " + id;
      }

      /** The line after the block. */
      public String end() {
        return "# END Cairn " + id;
      }
    }

    /** Everything but that block, the text of which does not matter. */
    record Without(Block block) implements Content {}
  }

  /** A whole file with Cairn's header, mode 0644, without a parser to check it. */
  public static ManagedFile whole(String path, String text) {
    return new ManagedFile(path, "0644", new Content.Whole(HEADER + text), List.of());
  }

  /** A whole file with exactly that text, mode 0644. */
  public static ManagedFile verbatim(String path, String text) {
    return new ManagedFile(path, "0644", new Content.Verbatim(text), List.of());
  }

  /** A marked block of a file, mode 0644. */
  public static ManagedFile block(String path, String id, String text) {
    return new ManagedFile(path, "0644", new Content.Block(id, text), List.of());
  }

  /** A file without its marked block, mode 0644; a missing file is not created. */
  public static ManagedFile without(String path, String id) {
    return new ManagedFile(path, "0644", new Content.Without(new Content.Block(id, "")), List.of());
  }

  /** The same file, checked by this command before it is moved into place. */
  public ManagedFile checkedBy(String... argv) {
    return new ManagedFile(path, mode, content, List.of(argv));
  }

  /** The same file with other permissions. */
  public ManagedFile withMode(String octal) {
    return new ManagedFile(path, octal, content, check);
  }

  /**
   * A placeholder for a secret: the first line of that file on the node. It is substituted on the
   * node, so the secret is in no plan, journal or argument list. At most one per line. A survey
   * compares the text with the placeholder, so its probe must replace the secret with it.
   */
  public static String secretIn(String file) {
    return SECRET + file + "@";
  }

  /** The probe that reads the file. */
  public Probe probe() {
    return Probe.file(path);
  }

  /**
   * Whether the node's file already has this content. Unknown counts as different, since rewriting
   * the file is safe.
   */
  public boolean isIn(NodeFacts facts) {
    return facts.file(path).found().filter(this::isIn).isPresent();
  }

  private boolean isIn(String existing) {
    return switch (content) {
      case Content.Whole(var text) -> existing.equals(text);
      case Content.Verbatim(var text) -> existing.equals(text);
      case Content.Block block ->
          existing.contains(block.begin() + "\n" + block.text() + block.end() + "\n");
      case Content.Without(var block) -> !existing.contains(block.begin() + "\n");
    };
  }

  String toShell() {
    return FileScript.of(this);
  }

  String shown() {
    return switch (content) {
      case Content.Whole _, Content.Verbatim _ -> "write " + path + " (mode " + mode + ")";
      case Content.Block block -> "write the block '" + block.id() + "' in " + path;
      case Content.Without(var block) -> "remove the block '" + block.id() + "' from " + path;
    };
  }

  /** The text that Cairn manages. */
  public String text() {
    return switch (content) {
      case Content.Whole(var text) -> text;
      case Content.Verbatim(var text) -> text;
      case Content.Block(_, var text) -> text;
      case Content.Without _ -> "";
    };
  }
}
