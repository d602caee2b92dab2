package io.cairn.app.revision;

import io.cairn.cluster.edit.FromEdit;
import io.cairn.cluster.yaml.FileText;
import io.cairn.contract.files.LineDiff;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.Layer;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.Sha256;
import io.cairn.shell.Printable;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A cluster file with the files that it names, except for secrets.
 *
 * @param files by their paths, as the cluster file has them
 */
public record Inputs(String text, SortedMap<String, Input> files) {
  /** In characters, of all named files together. Of further files, only the digest is kept. */
  private static final int LARGEST = 1 << 20;

  public Inputs {
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
  }

  /** A named file; without its text if that may contain a secret, or is too large. */
  public record Input(String digest, Optional<String> text) {}

  /**
   * The inputs of that text. Any file of a Compose project may contain a secret, so only the digest
   * of the Compose file is among them.
   *
   * @param applied supplies the files that this computer lacks, since an apply leaves them alone
   */
  public static Inputs of(String text, Cluster cluster, Map<String, Input> applied) {
    SortedMap<String, Input> files = new TreeMap<>();
    for (Layer layer : cluster.layers().values()) {
      if (layer instanceof ComposeApp app) {
        app.project()
            .map(project -> Base64.getDecoder().decode(project.files().getFirst().base64()))
            .map(bytes -> new Input(digest(FileText.of(bytes).text()), Optional.empty()))
            .or(() -> Optional.ofNullable(applied.get(app.file())))
            .ifPresent(input -> files.put(app.file(), input));
      }
    }
    List<ServiceFile> named =
        cluster.layers().values().stream()
            .flatMap(layer -> FromEdit.files(layer).stream())
            .filter(file -> file.from().isPresent())
            .toList();
    for (ServiceFile file : named) {
      String path = file.from().orElseThrow();
      if (named.stream().noneMatch(other -> other.isSecret() && isSame(other, file))) {
        file.text()
            .map(content -> new Input(digest(content), Optional.of(content)))
            .or(() -> Optional.ofNullable(applied.get(path)))
            .ifPresent(input -> files.put(path, input));
      }
    }
    return new Inputs(text, bounded(files));
  }

  private static boolean isSame(ServiceFile one, ServiceFile other) {
    return one.from().equals(other.from())
        || (one.text().isPresent()
            && one.text().map(Inputs::digest).equals(other.text().map(Inputs::digest)));
  }

  private static SortedMap<String, Input> bounded(SortedMap<String, Input> files) {
    SortedMap<String, Input> kept = new TreeMap<>();
    long size = 0;
    for (Map.Entry<String, Input> file : files.entrySet()) {
      Input input = file.getValue();
      size += input.text().orElse("").length();
      kept.put(file.getKey(), size > LARGEST ? new Input(input.digest(), Optional.empty()) : input);
    }
    return kept;
  }

  /** The digest of a text, whatever its line ends: git may convert them. */
  public static String digest(String text) {
    return Sha256.hex(text.lines().collect(Collectors.joining("\n")));
  }

  /** Whether a checkout with that cluster file, and files with those digests, has these inputs. */
  boolean areIn(String clusterFile, Function<String, Optional<String>> digestOf) {
    return digest(text).equals(digest(clusterFile))
        && files.entrySet().stream()
            .allMatch(
                file ->
                    digestOf.apply(file.getKey()).equals(Optional.of(file.getValue().digest())));
  }

  Optional<String> digestOf(String path) {
    return Optional.ofNullable(files.get(path)).map(Input::digest);
  }

  /**
   * The changed lines from these inputs to the others. A file that either lacks may be a secret.
   */
  public List<String> changesTo(Inputs others) {
    List<String> lines = new ArrayList<>(LineDiff.of(text, others.text));
    files.forEach(
        (path, old) -> {
          Input now = others.files.getOrDefault(path, old);
          if (!now.digest().equals(old.digest())) {
            lines.add(path + " differs");
            if (old.text().isPresent() && now.text().isPresent()) {
              lines.addAll(LineDiff.of(old.text().get(), now.text().get()));
            }
          }
        });
    return lines.stream().map(Printable::line).toList();
  }

  /** The digest of all inputs. */
  public String digest() {
    return Sha256.hex(
        files.entrySet().stream()
            .map(file -> "\n" + file.getValue().digest() + " " + file.getKey())
            .collect(Collectors.joining("", digest(text), "")));
  }
}
