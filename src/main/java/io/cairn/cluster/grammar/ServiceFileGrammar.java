package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.ServiceFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The grammar of a service's {@code files}. */
public final class ServiceFileGrammar {
  public static final String FILES = "files";
  public static final String CONTENT = "content";
  public static final String FROM = "from";

  static final Key KEY =
      Key.optional(
          FILES,
          new Shape.Named(
              TextRule.NODE_FILE,
              new Shape.Fields(
                  Form.of(
                          Key.required(
                              CONTENT,
                              new Shape.Text(TextRule.CONTENT),
                              "The text of the file, unless `from` is given.",
                              "\"port = 5432\""),
                          Key.optional(
                              FROM,
                              new Shape.Text(TextRule.LOCAL_FILE),
                              "the text is in `content`",
                              "The text file to copy, relative to the cluster file.",
                              "conf/pg_hba.conf"),
                          Key.optional(
                              "owner",
                              new Shape.Text(TextRule.ACCOUNT),
                              "root",
                              "The user that owns the file.",
                              "postgres"),
                          Key.optional(
                              "group",
                              new Shape.Text(TextRule.ACCOUNT),
                              "root",
                              "The group of the file.",
                              "postgres"),
                          Key.optional(
                              "mode",
                              new Shape.Text(TextRule.MODE),
                              "0644; 0600 for a secret",
                              "The permissions of the file.",
                              "\"0640\""),
                          Key.optional(
                              "validate",
                              new Shape.Text(TextRule.COMMAND),
                              "none",
                              "A command that must succeed before the files are put in place. It sees the new files at their final paths.",
                              "nginx -t"),
                          Key.optional(
                              "restart",
                              new Shape.Flag(),
                              "false",
                              "Whether a change restarts the service instead of reloading it.",
                              "true"),
                          Key.optional(
                              "secret",
                              new Shape.Flag(),
                              "false",
                              "Whether the text is kept out of plans, runbooks and journals. It requires `from`.",
                              "true"))
                      .instead(CONTENT, FROM))),
          "none",
          "The [configuration files](../services.md#configuration-files) of the service, the same on all its nodes.",
          "{ /etc/redis/local.conf: { from: redis.conf } }");

  private ServiceFileGrammar() {}

  /** The valid entries of the layer's {@code files}, by path. */
  public static SequencedMap<String, Value.Fields> entries(Value.Fields layer) {
    SequencedMap<String, Value.Fields> entries = new LinkedHashMap<>();
    layer
        .fields(FILES)
        .ifPresent(
            files ->
                files
                    .byKey()
                    .forEach((path, field) -> entries.put(path, (Value.Fields) field.value())));
    return entries;
  }

  public static boolean isSecret(Value.Fields file) {
    return isSet(file, "secret");
  }

  static List<ServiceFile> read(Value.Fields layer) {
    return entries(layer).entrySet().stream()
        .map(entry -> file(entry.getKey(), entry.getValue()))
        .toList();
  }

  private static ServiceFile file(String path, Value.Fields file) {
    boolean isSecret = isSecret(file);
    return new ServiceFile(
        path,
        // a password is read to the end of its file, but cron(8) ignores an unfinished line
        text(file, CONTENT).map(text -> isSecret ? text : withFinalNewline(text)),
        text(file, FROM),
        new ServiceFile.Permissions(
            text(file, "owner").orElse("root"),
            text(file, "group").orElse("root"),
            text(file, "mode").orElse(isSecret ? "0600" : "0644")),
        text(file, "validate"),
        isSecret,
        isSet(file, "restart"));
  }

  private static String withFinalNewline(String text) {
    return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
  }

  private static Optional<String> text(Value.Fields file, String key) {
    return file.word(key).map(Value.Word::text);
  }

  private static boolean isSet(Value.Fields file, String key) {
    return text(file, key).filter(FieldValues::isTrue).isPresent();
  }
}
