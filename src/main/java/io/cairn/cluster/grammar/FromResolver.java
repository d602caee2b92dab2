package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.FileText;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.ServiceFile;
import io.cairn.shell.Shell;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The resolver of {@code from}: it reads each named file, and adds its text as {@code content}. The
 * text is converted to UTF-8 with LF line ends, since daemons read a byte order mark or a carriage
 * return as part of a setting.
 */
public record FromResolver(LocalFiles local, Problems problems) {
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\n\\f]]");

  /** The parsed file with the text of each readable {@code from}. */
  public Value.Fields in(Value.Fields file) {
    return new DefaultsResolver(file)
        .each(
            "layers",
            layer -> new DefaultsResolver(layer).each(ServiceFileGrammar.FILES, this::file));
  }

  private Value.Fields file(Value.Fields file) {
    Optional<Value.Word> from = file.word(ServiceFileGrammar.FROM);
    if (!file.omits(ServiceFileGrammar.CONTENT)) {
      from.ifPresent(this::both);
      return file;
    }
    return from.flatMap(word -> read(word, ServiceFileGrammar.isSecret(file)))
        .map(text -> DefaultsResolver.with(file, ServiceFileGrammar.CONTENT, text))
        .orElse(file);
  }

  private void both(Value.Word from) {
    problems.add(
        problems
            .at(ProblemCode.CONTENT_TWICE, from.at())
            .saw("both 'content' and 'from'", "one of them"));
  }

  private Optional<Value.Word> read(Value.Word from, boolean isSecret) {
    return switch (local.read(from.text())) {
      case LocalFiles.Unreadable _ when isSecret && !local.expectsSecrets() -> Optional.empty();
      case LocalFiles.Unreadable(var why) -> {
        // not an error: a failover must work from a workstation that lacks the file
        problems.add(
            problems
                .at(ProblemCode.FROM_UNREADABLE, from.at())
                .saw(
                    Problems.quote(from.text()) + ": " + why,
                    "a file, relative to the cluster file")
                .because(
                    "Cairn leaves the file on the nodes as it is, and cannot set up a new node."));
        yield Optional.empty();
      }
      case LocalFiles.Bytes(var buffer) -> {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        yield decoded(from, bytes, isSecret).map(text -> new Value.Word(from.at(), text));
      }
    };
  }

  private Optional<String> decoded(Value.Word from, byte[] bytes, boolean isSecret) {
    FileText file = FileText.of(bytes);
    String text = file.text().replace("\r\n", "\n").replace('\r', '\n');
    Matcher control = CONTROL.matcher(text);
    if (Math.max(bytes.length, text.getBytes(StandardCharsets.UTF_8).length)
        > ServiceFile.LARGEST) {
      return refuse(from, "is larger than " + ServiceFile.LARGEST / 1024 + " KiB", "");
    }
    if (control.find()) {
      long line = text.chars().limit(control.start()).filter(c -> c == '\n').count() + 1;
      return refuse(from, "has a control character in line " + line, "");
    }
    if (file.isGuessed() || (!file.charset().equals(StandardCharsets.UTF_8) && isGarbled(text))) {
      return refuse(
          from,
          "is not UTF-8",
          "iconv -f windows-1252 -t UTF-8 " + Shell.quote(from.text()) + " > utf8.txt");
    }
    // what a failed decryption leaves behind
    return isSecret && text.isBlank() ? refuse(from, "is an empty secret", "") : Optional.of(text);
  }

  /** The decoder of UTF-16 replaces what it cannot read. */
  private static boolean isGarbled(String text) {
    return text.indexOf('\ufffd') >= 0;
  }

  private Optional<String> refuse(Value.Word from, String what, String correction) {
    problems.add(
        problems
            .at(ProblemCode.FROM_NOT_TEXT, from.at())
            .saw(Problems.quote(from.text()) + " " + what, "a text file in UTF-8 or UTF-16")
            .correct(correction));
    return Optional.empty();
  }
}
