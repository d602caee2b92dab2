package io.cairn.cluster.compose;

import io.cairn.cluster.compose.Element.Scalar;
import io.cairn.diagnostic.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The paths that services refer to: relative ones are copied, absolute ones are on the node. */
record FileReferences(
    Element root,
    Variables variables,
    ProjectFiles files,
    Consumer<ComposeFile.NodePath> nodePaths,
    Consumer<Remark> remarks) {
  /** As in isRemoteContext of compose-go's paths/context.go. */
  private static final Pattern REMOTE = Pattern.compile("[a-z-]+://|github\\.com/|git@");

  private static final Pattern ELSEWHERE = Pattern.compile("~|[A-Za-z]:");

  void service(Element service) {
    EnvFiles envFiles = new EnvFiles(service, variables, remarks);
    service.get("env_file").items().forEach(entry -> envFile(entry.longForm("path"), envFiles));
    service.get("configs").items().forEach(entry -> declaredFile("config", entry));
    service.get("secrets").items().forEach(entry -> declaredFile("secret", entry));
    for (VolumeSyntax mount : VolumeSyntax.of(service)) {
      if (mount.isBind()) {
        // a missing source is data, which Docker creates on the node
        member(mount.source(), mount.isWritable())
            .filter(files::exists)
            .ifPresent(path -> files.add(path, mount.source().toString()));
      } else {
        volume(mount);
      }
    }
    if (service.get("build").isPresent()) {
      build(service.get("build").longForm("context"));
    }
  }

  private void envFile(Element entry, EnvFiles envFiles) {
    Scalar name = entry.get("path").scalar();
    boolean isRequired = entry.word("required").isEmpty() || entry.isTrue("required");
    member(name, false)
        .filter(path -> (isRequired && files.expectsSecrets()) || files.exists(path))
        .ifPresent(path -> envFiles.check(entry, files.addText(path, name.toString())));
  }

  private void declaredFile(String kind, Element entry) {
    Element declared = declared(kind + "s", entry.longForm("source").get("source").scalar());
    new Unsupported(root, remarks).external(declared, kind, "replace 'external' with 'file'");
    boolean isRequired = !kind.equals("secret") || files.expectsSecrets();
    declared
        .word("file")
        .filter(name -> isRequired || inProject(name).map(files::exists).orElse(true))
        .ifPresent(this::require);
  }

  private void volume(VolumeSyntax mount) {
    Element volume = declared("volumes", mount.source());
    new Unsupported(root, remarks)
        .external(
            volume,
            "volume",
            "remove 'external': Compose then creates the volume on the layer's storage");
    Element options = volume.get("driver_opts");
    if (!volume.textOf("driver").matches("|local") || !options.entries().isEmpty()) {
      remarks.accept(
          new Remark(
              mount.isWritable()
                  ? ProblemCode.COMPOSE_WRITES_OUTSIDE
                  : ProblemCode.COMPOSE_READS_OUTSIDE,
              mount.source() + " is a volume with 'driver' or 'driver_opts'",
              "Cairn replicates and backs up only the data on the layer's file system.",
              "remove these keys, unless the data is temporary or on a file server"));
    }
  }

  private Element declared(String section, Scalar name) {
    if (!root.get(section).entries().containsKey(name.text())) {
      throw ReadFailure.invalid(name + " is not declared in the top-level '" + section + "'");
    }
    return root.get(section).get(name.text());
  }

  private void build(Element build) {
    Scalar context = build.word("context").orElseGet(() -> new Scalar(build.line(), ".", "."));
    if (isLocal(context)) {
      require(context);
      build
          .word("dockerfile")
          .map(
              file ->
                  file.text().startsWith("/")
                      ? file
                      : new Scalar(file.line(), file.written(), context.text() + "/" + file.text()))
          .ifPresent(this::require);
    }
    build.get("secrets").items().forEach(entry -> declaredFile("secret", entry));
    build.get("additional_contexts").items().stream()
        .flatMap(FileReferences::contexts)
        .filter(FileReferences::isLocal)
        .forEach(this::require);
  }

  private static Stream<Scalar> contexts(Element entry) {
    return entry instanceof Scalar(var line, var written, var text)
        ? Stream.of(new Scalar(line, written, text.substring(text.indexOf('=') + 1)))
        : entry.entries().values().stream().map(Element::scalar);
  }

  private static boolean isLocal(Scalar context) {
    return !REMOTE.matcher(context.text()).lookingAt();
  }

  private void require(Scalar name) {
    member(name, false).ifPresent(path -> files.add(path, name.toString()));
  }

  /** Empty for a path outside the project. */
  static Optional<String> inProject(Scalar name) {
    return normalized(name.text())
        .filter(path -> !name.text().startsWith("/") && !ELSEWHERE.matcher(path).lookingAt());
  }

  /** The path within the project; any other path is reported. */
  private Optional<String> member(Scalar name, boolean isWritable) {
    Optional<String> path =
        normalized(name.text()).filter(normal -> !ELSEWHERE.matcher(normal).lookingAt());
    if (name.text().startsWith("/")) {
      nodePaths.accept(
          new ComposeFile.NodePath(name.toString(), "/" + path.orElse(""), isWritable));
      return Optional.empty();
    }
    if (path.isEmpty()) {
      remarks.accept(
          new Remark(
              ProblemCode.COMPOSE_PATH_OUTSIDE,
              name + " leaves the Compose file's directory",
              "Only that directory is copied to the layer's storage.",
              "use a path below it, as in ./data, or a named volume"));
    }
    return path;
  }

  /** Empty if the path climbs above its start. */
  private static Optional<String> normalized(String path) {
    List<String> parts = new ArrayList<>();
    for (String part : path.split("/", -1)) {
      if (part.equals("..")) {
        if (parts.isEmpty() || parts.removeLast().startsWith("~")) {
          return Optional.empty();
        }
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return Optional.of(String.join("/", parts));
  }
}
