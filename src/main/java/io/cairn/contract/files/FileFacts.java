package io.cairn.contract.files;

import io.cairn.graph.ServiceFile;
import io.cairn.graph.Sha256;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The facts that one node reported about a layer's {@code files}.
 *
 * @param files by declared path; a missing file has no entry
 * @param unplaceable by declared path, the reason why the node has no place for the file
 * @param recorded the declared paths that the node's {@link SecretRecord} has as secrets
 */
public record FileFacts(
    Map<String, Found> files, Map<String, String> unplaceable, Set<String> recorded) {
  /** The shell function that expands the {@code *} of a declared path. */
  static final String RESOLVE = Script.resource(FileFacts.class, "resolve.sh").text();

  private static final String TEXT = "text:";

  /**
   * A file on the node.
   *
   * @param text empty if it is withheld or too large
   * @param isWithheld whether the text may contain a secret
   */
  public record Found(
      ServiceFile.Permissions permissions,
      String digest,
      Optional<String> text,
      boolean isWithheld) {}

  /** The shell that reports these files. */
  public static String script(List<ServiceFile> declared) {
    return Script.resource(FileFacts.class, "read-files.sh")
        .withShell("resolve", RESOLVE)
        .with("record", SecretRecord.PATH)
        .withShell("largest", ServiceFile.LARGEST)
        .withShell(
            "files",
            declared.stream()
                .map(
                    file ->
                        Shell.join(
                            List.of("report", file.path(), file.isSecret() ? "secret" : "text")))
                .collect(Collectors.joining("\n")))
        .text();
  }

  /** Reads the output of {@link #script}, and skips all other lines. */
  public static FileFacts parse(List<ServiceFile> declared, List<String> lines) {
    Map<String, Found> files = new HashMap<>();
    Map<String, String> unplaceable = new HashMap<>();
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      if (words[0].equals("file") && words.length == 7) {
        files.put(words[1], found(words));
      } else if (words[0].equals("unplaceable") && words.length > 2) {
        unplaceable.put(words[1], line.split(" ", 3)[2]);
      }
    }
    return new FileFacts(
        files,
        unplaceable,
        declared.stream()
            .map(ServiceFile::path)
            .filter(path -> lines.contains("recorded " + path))
            .collect(Collectors.toSet()));
  }

  private static Found found(String[] words) {
    return new Found(
        new ServiceFile.Permissions(words[2], words[3], words[4]),
        words[5],
        Optional.of(words[6])
            .filter(word -> word.startsWith(TEXT))
            .map(word -> word.substring(TEXT.length()))
            .flatMap(FileFacts::decoded),
        words[6].equals("withheld:"));
  }

  /** Empty for a malformed or oversized text: a container controls its own reply. */
  private static Optional<String> decoded(String encoded) {
    try {
      return Optional.of(Base64.getMimeDecoder().decode(encoded))
          .filter(bytes -> bytes.length <= ServiceFile.LARGEST)
          .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  public Optional<Found> found(ServiceFile file) {
    return Optional.ofNullable(files.get(file.path()));
  }

  /**
   * Whether the node lacks the declared text or permissions. A file of unknown text is left alone.
   */
  public boolean differs(ServiceFile file) {
    return file.text().isPresent()
        && !(hasText(file) && found(file).orElseThrow().permissions().equals(file.permissions()));
  }

  boolean hasText(ServiceFile file) {
    return found(file).isPresent()
        && found(file).map(Found::digest).equals(file.text().map(Sha256::hex));
  }
}
