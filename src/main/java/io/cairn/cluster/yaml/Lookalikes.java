package io.cairn.cluster.yaml;

import java.text.Normalizer;
import java.util.Optional;

/**
 * The detector of invisible and lookalike characters, which no value can contain. Word processors
 * and web pages introduce them.
 */
final class Lookalikes {
  private static final String DOUBLE_QUOTES = "\u201c\u201d\u201e\u201f\u00ab\u00bb";
  private static final String SINGLE_QUOTES = "\u2018\u2019\u201a\u201b\u2039\u203a\u00b4`";
  private static final String HYPHENS = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\ufe63\uff0d";

  /**
   * A suspicious character in a word.
   *
   * @param seen the character, in words
   * @param correction the word as it was probably meant
   */
  record Found(String seen, String correction) {}

  private Lookalikes() {}

  /** The first such character of a word; empty if it has none. */
  static Optional<Found> in(String word) {
    for (int i = 0; i < word.length(); i++) {
      char c = word.charAt(i);
      if (c > 0x7f && (isInvisible(c) || !plain(c).equals(String.valueOf(c)))) {
        return Optional.of(new Found(name(word, i), isInvisible(c) ? "delete it" : plain(word)));
      }
    }
    return Optional.empty();
  }

  private static String name(String word, int at) {
    char c = word.charAt(at);
    String code = "U+%04X".formatted((int) c);
    if (isInvisible(c)) {
      String rest = plain(word.substring(at));
      return "invisible character %s %s"
          .formatted(
              code,
              rest.isEmpty()
                  ? "after " + Problems.quote(plain(word))
                  : "before " + Problems.quote(rest));
    }
    return (DOUBLE_QUOTES + SINGLE_QUOTES).indexOf(c) >= 0
        ? "typographic quotes (%s) in %s".formatted(code, Problems.quote(word))
        : "%s (%s) instead of '%s' in %s".formatted(c, code, plain(c), Problems.quote(word));
  }

  /** The word without typographic quotes and invisible characters, and with lookalikes replaced. */
  private static String plain(String word) {
    StringBuilder plain = new StringBuilder();
    word.chars().filter(c -> !isInvisible((char) c)).forEach(c -> plain.append(plain((char) c)));
    String text = plain.toString();
    String bare = text.replaceAll("^[\"']+|[\"']+$", "");
    return bare.isEmpty() ? text : bare;
  }

  private static String plain(char c) {
    if (DOUBLE_QUOTES.indexOf(c) >= 0) {
      return "\"";
    }
    if (SINGLE_QUOTES.indexOf(c) >= 0) {
      return "'";
    }
    if (HYPHENS.indexOf(c) >= 0) {
      return "-";
    }
    // full-width letters, digits and signs, as East Asian keyboards write them
    String normal = Normalizer.normalize(String.valueOf(c), Normalizer.Form.NFKC);
    return normal.chars().allMatch(n -> n <= 0x7f) ? normal : String.valueOf(c);
  }

  /** Unicode's format characters (category Cf): zero-width, joining, direction, soft hyphen. */
  private static boolean isInvisible(char c) {
    return Character.getType(c) == Character.FORMAT;
  }
}
