package io.cairn.app.file;

import io.cairn.app.port.Reporter;
import io.cairn.app.port.UserException;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.cluster.yaml.FileText;
import io.cairn.cluster.yaml.Problem;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Sha256;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.ProvisionedNode;
import io.cairn.provider.lab.LabPaths;
import io.cairn.run.FileJournal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cluster file on this computer, with the facts about cloud instances that complete it. */
public final class ClusterSource {
  private final Path file;
  private final Reporter reporter;
  private Map<NodeName, ProvisionedNode> provisioned = Map.of();
  private Optional<FileText> instead = Optional.empty();

  public ClusterSource(Path file, Reporter reporter) {
    this.file = file;
    this.reporter = reporter;
  }

  public Path path() {
    return file;
  }

  /** The instances that a cloud provider has created; empty until they are looked up. */
  public Map<NodeName, ProvisionedNode> provisioned() {
    return provisioned;
  }

  public void setProvisioned(Map<NodeName, ProvisionedNode> nodes) {
    provisioned = Map.copyOf(nodes);
  }

  /** The parsed file; its warnings and errors are reported. */
  public ClusterFile parse() {
    ClusterFile parsed = accepted(parsed());
    reporter.problems(
        parsed.warnings().stream()
            .filter(problem -> problem.severity() != Finding.Severity.NOTE)
            .toList());
    return parsed;
  }

  /** Parses another text as if it were in the file; only errors are reported. */
  public ClusterFile parse(String text) {
    return accepted(
        ClusterFile.parse(
            file.toString(),
            new FileText(text, StandardCharsets.UTF_8),
            provisioned,
            new NeighborFiles(file)));
  }

  private ClusterFile accepted(ParseResult result) {
    return switch (result) {
      case ParseResult.Parsed(var parsed) -> parsed;
      case ParseResult.Rejected(var problems) -> throw rejected(problems);
    };
  }

  /** The file or its errors; nothing is reported. */
  public ParseResult parsed() {
    return ClusterFile.parse(file.toString(), content(), provisioned, new NeighborFiles(file));
  }

  /** Like {@link #parsed}, without warnings about secrets that this computer lacks. */
  public ParseResult parsedWithoutSecrets() {
    return ClusterFile.parse(
        file.toString(),
        content(),
        provisioned,
        new NeighborFiles(file, /* expectsSecrets= */ false));
  }

  /**
   * The file as it is now.
   *
   * @param digest changes with its text, and with each file that is read for it
   */
  public record Version(ParseResult result, String digest) {}

  /** Like {@link #parsed}, with the digest of everything that was read for it. */
  public Version version() {
    FileText content = content();
    StringBuilder digests = new StringBuilder(Sha256.hex(content.text()));
    LocalFiles recorded = new DigestedFiles(new NeighborFiles(file), digests);
    ParseResult result = ClusterFile.parse(file.toString(), content, provisioned, recorded);
    return new Version(result, Sha256.hex(digests.toString()));
  }

  /** Reports the problems, and returns the error that ends the command. */
  public UserException rejected(List<Problem> problems) {
    reporter.problems(problems);
    return new UserException(summary(problems));
  }

  private String summary(List<Problem> problems) {
    long errors = problems.stream().filter(p -> p.severity() == Finding.Severity.ERROR).count();
    return errors + (errors == 1 ? " error in " : " errors in ") + file + "; nothing was done.";
  }

  /** The file's text. */
  public String text() {
    return content().text();
  }

  /** Uses that text in place of the file's from now on. */
  public void override(String text) {
    instead = Optional.of(new FileText(text, StandardCharsets.UTF_8));
  }

  private FileText content() {
    return instead.orElseGet(this::read);
  }

  private FileText read() {
    try (InputStream input = Files.newInputStream(file)) {
      byte[] bytes = input.readNBytes(FileText.LARGEST + 1);
      if (bytes.length > FileText.LARGEST) {
        throw new UserException(
            file
                + " is larger than a cluster file can be, which is 4 MiB. Name the right one with"
                + " -f.");
      }
      return FileText.of(bytes);
    } catch (NoSuchFileException e) {
      Path other = otherEnding();
      if (Files.exists(other)) {
        throw new UserException(
            "there is no file %s here, but there is %s. Use -f %s, or rename it."
                .formatted(file, other, other),
            e);
      }
      throw new UserException(
          "there is no file "
              + file
              + " here.\n"
              + "Name the cluster file with -f FILE. To create one: cairn init root@HOST root@HOST,\n"
              + "or, to try an example without servers: cairn init --example erp && cairn lab up",
          e);
    } catch (AccessDeniedException e) {
      throw new UserException(file + " may not be read by this user.", e);
    } catch (IOException e) {
      throw new UserException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** The path with the other extension, .yaml or .yml; only the user knows which file is meant. */
  private Path otherEnding() {
    String name = file.toString();
    return Path.of(
        name.endsWith(".yaml")
            ? name.replaceFirst("yaml$", "yml")
            : name.replaceFirst("yml$", "yaml"));
  }

  /** SHA-256 of the file's text, in hexadecimal. */
  public String digest() {
    return Sha256.hex(text());
  }

  /** Refuses a file that exists. */
  public void requireNew() {
    if (Files.exists(file)) {
      throw alreadyExists();
    }
  }

  private UserException alreadyExists() {
    return new UserException(
        file + " already exists, and was not changed. Name another file with -f.");
  }

  /** Creates the file; never overwrites one. */
  public void create(String text) {
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException _) {
      throw alreadyExists();
    } catch (IOException e) {
      throw new UserException(file + " cannot be written: " + e.getMessage(), e);
    }
  }

  /** Like {@link #create}, for a generated text, which must parse. */
  public ClusterFile createChecked(String text) {
    ClusterFile parsed = accepted(ClusterFile.parse(file.toString(), text));
    create(text);
    return parsed;
  }

  /** Replaces the file atomically, and keeps the old one as {@code FILE.before-VERB}. */
  public void replace(String verb, String text) {
    Path file = this.file.toAbsolutePath();
    Path beside = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.copy(
          file,
          file.resolveSibling(file.getFileName() + ".before-" + verb),
          StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(beside, text);
      Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UserException(
          "the change cannot be written to " + file + ": " + e.getMessage() + ". Nothing was done.",
          e);
    }
  }

  /**
   * The journal: beside the cluster file, or in the user's state directory if the file's directory
   * is read-only, like that of the installed examples.
   */
  public FileJournal journal() {
    return new FileJournal(journal(file.toAbsolutePath()), Clock.systemUTC());
  }

  private static Path journal(Path clusterFile) {
    Path beside = clusterFile.resolveSibling(clusterFile.getFileName() + ".journal");
    if (Files.isWritable(Files.exists(beside) ? beside : clusterFile.resolveSibling("."))) {
      return beside;
    }
    Path own = LabPaths.ofUser(System.getenv()).state().resolve("journals");
    try {
      Files.createDirectories(own);
    } catch (IOException e) {
      throw new UserException(
          "no journal can be written, neither %s nor in %s".formatted(beside, own), e);
    }
    return own.resolve(beside.getFileName());
  }
}
