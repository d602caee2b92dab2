package io.cairn.cluster.yaml;

/**
 * The normalization of whitespace: every character that looks like a space becomes one.
 *
 * <p>Word processors, chat programs and web pages write other blanks, above all the no-break space.
 * YAML reads them as letters, so that a key followed by one has no value. YAML also allows tabs
 * between words (1.2, section 6.2), which the scanner refuses. Characters are replaced one for one,
 * so positions do not change.
 */
public final class Whitespace {
  private Whitespace() {}

  /** Replaces each such character with a space, except for tabs in indentation. */
  public static String plain(String text) {
    StringBuilder plain = new StringBuilder(text);
    int line = 0;
    while (line < text.length()) {
      int first = line;
      while (first < text.length() && isBlank(text.charAt(first))) {
        first++;
      }
      boolean indents = first < text.length() && "\r\n#".indexOf(text.charAt(first)) < 0;
      int end = first;
      while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
        end++;
      }
      for (int i = line; i < end; i++) {
        if (isBlank(text.charAt(i)) && !(text.charAt(i) == '\t' && i < first && indents)) {
          plain.setCharAt(i, ' ');
        }
      }
      line = end + 1;
    }
    return plain.toString();
  }

  /** A tab, or one of Unicode's space separators (category Zs). */
  static boolean isBlank(char c) {
    return c == '\t' || Character.getType(c) == Character.SPACE_SEPARATOR;
  }
}
