package io.cairn.cluster.yaml;

import io.cairn.diagnostic.ProblemCode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a cluster file.
 *
 * @param text without a byte order mark
 * @param charset its encoding: UTF-8, UTF-16, or otherwise Windows-1252
 */
public record FileText(String text, Charset charset) {
  /** The maximum size in bytes: nearly twice that of 1,000 nodes with 50 layers each. */
  public static final int LARGEST = 1 << 22;

  /** A superset of Latin-1, and what old editors on Windows write. */
  private static final Charset WESTERN = Charset.forName("windows-1252");

  private static final char BYTE_ORDER_MARK = '\ufeff';

  /**
   * Decodes the bytes, detecting the encoding by byte order mark or zero bytes (YAML 1.2, section
   * 5.2).
   */
  public static FileText of(byte[] bytes) {
    int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    if (first == 0xfeff || (first != 0 && first >> 8 == 0)) {
      return decoded(bytes, StandardCharsets.UTF_16BE);
    }
    if (first == 0xfffe || (first != 0 && (first & 0xff) == 0)) {
      return decoded(bytes, StandardCharsets.UTF_16LE);
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return new FileText(unmarked(text), StandardCharsets.UTF_8);
    } catch (CharacterCodingException _) {
      return decoded(bytes, WESTERN);
    }
  }

  private static FileText decoded(byte[] bytes, Charset charset) {
    return new FileText(unmarked(new String(bytes, charset)), charset);
  }

  private static String unmarked(String text) {
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
  }

  /** Whether the bytes were neither UTF-8 nor UTF-16. */
  public boolean isGuessed() {
    return charset.equals(WESTERN);
  }

  /**
   * Reports a guessed encoding. A wrong guess changes letters, which is harmless only in comments.
   */
  public void check(Problems problems) {
    if (!isGuessed()) {
      return;
    }
    int number = 0;
    SourceSpan comment = SourceSpan.START;
    for (String line : text.lines().toList()) {
      number++;
      int odd = firstOdd(line);
      if (odd >= 0 && odd < withoutComment(line).length()) {
        problems.add(
            notUtf8(problems.at(ProblemCode.ENCODING, new SourceSpan(number, odd + 1, 1))));
        return;
      }
      if (odd >= 0 && comment.equals(SourceSpan.START)) {
        comment = new SourceSpan(number, odd + 1, 1);
      }
    }
    problems.add(notUtf8(problems.at(ProblemCode.ENCODED_COMMENT, comment)));
  }

  private static int firstOdd(String line) {
    for (int i = 0; i < line.length(); i++) {
      if (line.charAt(i) > 0x7f) {
        return i;
      }
    }
    return -1;
  }

  private Problem notUtf8(Problem problem) {
    String file = problem.position().file();
    return problem
        .saw("a byte that is not UTF-8; it looks like " + charset.name(), "")
        .correct("iconv -f " + charset.name() + " -t UTF-8 " + file + " > utf8.yaml");
  }

  /** The line up to its comment. */
  static String withoutComment(String line) {
    Matcher comment = Pattern.compile("(?:^|\\s)#").matcher(line);
    return comment.find() ? line.substring(0, comment.start()) : line;
  }
}
