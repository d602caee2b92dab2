package io.cairn.cluster.compose;

import io.cairn.cluster.compose.Element.Scalar;
import io.cairn.cluster.grammar.ComposeGrammar;
import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.LocalFiles;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.ComposeProject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The reader of one Compose project. */
public final class ComposeReader {
  private static final String ENV = ".env";

  private final String name;
  private final ProjectFiles files;
  private final Set<Remark> remarks = new LinkedHashSet<>();

  private ComposeReader(String file, LocalFiles local) {
    int start = file.lastIndexOf('/') + 1;
    this.name = file.substring(start);
    this.files = new ProjectFiles(local, file.substring(0, start));
  }

  /** The projects that can be read, by layer. Problems are reported at the key {@code file}. */
  public static Map<String, ComposeFile> all(Draft draft, LocalFiles local, Problems problems) {
    Map<String, ComposeFile> all = new LinkedHashMap<>();
    for (String layer : ComposeGrammar.layers(draft)) {
      draft
          .layer(layer)
          .word(ComposeGrammar.FILE)
          .flatMap(file -> new ComposeReader(file.text(), local).read(file, problems))
          .ifPresent(read -> all.put(layer, read));
    }
    return all;
  }

  private Optional<ComposeFile> read(Value.Word file, Problems problems) {
    Optional<ComposeFile> read = Optional.empty();
    try {
      read = Optional.of(project());
    } catch (ReadFailure failure) {
      remarks.add(failure.remark());
    }
    for (Remark remark : remarks) {
      problems.addEach(
          problems
              .at(remark.code(), file.at())
              .saw(file.text() + ": " + remark.seen(), "")
              .because(remark.why())
              .correct(remark.correction()));
    }
    return read;
  }

  private ComposeFile project() {
    String text = files.addText(name, "the file");
    boolean hasEnv = files.exists(ENV) && !files.isDirectory(ENV);
    Variables variables = DotEnv.parse(hasEnv ? files.addText(ENV, ENV) : "");
    Element root = ComposeYaml.parse(text, variables);
    checkSingleFile(root, variables);
    checkVariables(variables, hasEnv);
    List<Element> services =
        List.copyOf(EnabledServices.of(root.get("services"), variables).values());
    services.forEach(new Unsupported(root, remarks::add)::service);
    List<ComposeFile.Port> ports =
        services.stream()
            .flatMap(service -> service.get("ports").items().stream())
            .flatMap(entry -> new PortSyntax(remarks::add).read(entry).stream())
            .toList();
    List<ComposeFile.NodePath> nodePaths = new ArrayList<>();
    services.forEach(
        new FileReferences(root, variables, files, nodePaths::add, remarks::add)::service);
    remarks.addAll(MissingSources.of(services, files).remarks());
    return new ComposeFile(
        new ComposeProject(
            files.startingWith(name),
            images(services),
            ports.stream().map(ComposeFile.Port::published).distinct().toList()),
        List.copyOf(root.get("services").entries().keySet()),
        ports,
        nodePaths);
  }

  /** Compose adds an override file only to a file with a default name (cli/options.go). */
  private void checkSingleFile(Element root, Variables variables) {
    if (name.matches("(docker-)?compose\\.ya?ml")) {
      Stream.of("compose", "docker-compose")
          .flatMap(base -> Stream.of(base + ".override.yaml", base + ".override.yml"))
          .filter(files::exists)
          .forEach(override -> remarks.add(Unsupported.merging(override + " is beside it")));
      if (!Set.of("", name, "./" + name).contains(variables.get("COMPOSE_FILE").orElse(""))) {
        remarks.add(Unsupported.merging("COMPOSE_FILE in .env names other files"));
      }
    }
    if (!root.get("include").items().isEmpty()) {
      throw new ReadFailure(Unsupported.merging(root.get("include").line(), "'include'"));
    }
  }

  /** Without this, a checkout that lacks .env would deploy the application with empty passwords. */
  private void checkVariables(Variables variables, boolean hasEnv) {
    String unset = Problems.names(variables.unset());
    if (!hasEnv && !unset.isEmpty() && !files.expectsSecrets()) {
      throw new ReadFailure(
          new Remark(
              ProblemCode.DOUBTFUL_VALUE,
              "there is no .env to set " + unset,
              "The rest of the Compose file is not checked.",
              "to check it, create a .env with dummy values"));
    }
    if (!hasEnv && !unset.isEmpty()) {
      throw ReadFailure.unreadable(
          "there is no .env to set " + unset, "create .env beside the Compose file");
    }
    if (!variables.required().isEmpty()) {
      throw ReadFailure.invalid(".env must set " + Problems.names(variables.required()));
    }
    if (!unset.isEmpty()) {
      remarks.add(
          new Remark(
              ProblemCode.COMPOSE_UNSET,
              ".env does not set " + unset,
              "Compose uses an empty string; the workstation's environment does not count.",
              "set each in .env, if only as NAME=; a literal $ is written $$"));
    }
  }

  private static List<String> images(List<Element> services) {
    Set<String> images = new LinkedHashSet<>();
    Set<String> built = new HashSet<>();
    for (Element service : services) {
      if (service.get("build").isPresent()) {
        built.add(service.textOf("image"));
      } else {
        Scalar image =
            service
                .word("image")
                .orElseThrow(
                    () ->
                        ReadFailure.invalid(
                            service.line(), "a service without 'image' or 'build'"));
        if (!image.text().matches("[A-Za-z0-9\\[][\\w.:/@\\]-]*(?<![:/@])")) {
          throw ReadFailure.invalid(image + " is not the name of an image");
        }
        images.add(image.text());
      }
    }
    images.removeAll(built);
    return List.copyOf(images);
  }
}
