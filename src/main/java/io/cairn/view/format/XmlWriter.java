package io.cairn.view.format;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;

/** A writer of XML with one element per line. The output is well-formed for any text. */
public final class XmlWriter {
  private final StringBuilder text = new StringBuilder();
  private final Deque<String> open = new ArrayDeque<>();

  /** Opens an element; the attributes are alternating names and values. */
  public XmlWriter open(String name, Object... attributes) {
    tag(name, attributes).append(">\n");
    open.push(name);
    return this;
  }

  /** Closes the innermost open element. */
  public XmlWriter close() {
    String name = open.pop();
    indent().append("</").append(name).append(">\n");
    return this;
  }

  /** An element without content. */
  public XmlWriter empty(String name, Object... attributes) {
    tag(name, attributes).append("/>\n");
    return this;
  }

  /** An element with text. */
  public XmlWriter text(String name, String content, Object... attributes) {
    tag(name, attributes);
    text.append('>').append(escaped(content)).append("</").append(name).append(">\n");
    return this;
  }

  /** Writes multi-line text into the open element. */
  public XmlWriter lines(String content) {
    content.lines().forEach(line -> indent().append(escaped(line)).append('\n'));
    return this;
  }

  private StringBuilder tag(String name, Object... attributes) {
    indent().append('<').append(name);
    for (int i = 0; i + 1 < attributes.length; i += 2) {
      text.append(' ')
          .append(attributes[i])
          .append("=\"")
          .append(
              attributes[i + 1] instanceof Double number
                  ? number(number)
                  : escaped(attributes[i + 1].toString()))
          .append('"');
    }
    return text;
  }

  private StringBuilder indent() {
    return text.append("  ".repeat(open.size()));
  }

  /** Formats with at most one decimal: finer differences than a tenth of a pixel are invisible. */
  public static String number(double value) {
    // never a negative zero
    String text = String.format(Locale.ROOT, "%.1f", Math.round(value * 10) / 10.0);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  /** Characters that XML 1.0 forbids, even as references, become U+FFFD. */
  static String escaped(String content) {
    StringBuilder escaped = new StringBuilder();
    content.codePoints().forEach(character -> escaped.append(escaped(character)));
    return escaped.toString();
  }

  private static String escaped(int character) {
    return switch (character) {
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '&' -> "&amp;";
      case '"' -> "&quot;";
      case '\t', '\n', '\r' -> "&#" + character + ";";
      default ->
          character < 0x20
                  || (character >= 0xd800 && character < 0xe000)
                  || character == 0xfffe
                  || character == 0xffff
              ? "\ufffd"
              : Character.toString(character);
    };
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
