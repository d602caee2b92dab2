package io.cairn.engine.compose;

import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Payload;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.ComposeProject;
import io.cairn.graph.Readiness;
import io.cairn.graph.Sha256;
import io.cairn.graph.net.Endpoint;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The version of an application on the workstation, in the formats of versions.sh. */
record DeclaredVersion(ComposeApp layer, ComposeProject project, Cluster cluster) {
  static Optional<DeclaredVersion> of(ComposeApp layer, Cluster cluster) {
    return layer.project().map(project -> new DeclaredVersion(layer, project, cluster));
  }

  /** Everything beside the files that needs an update when it changes. */
  List<String> settings() {
    List<String> lines = new ArrayList<>(List.of("file " + project.files().getFirst().path()));
    project.images().forEach(image -> lines.add("image " + image));
    project
        .ports()
        .forEach(
            port ->
                lines.add(
                    "port --%s-ports %s %d-%d"
                        .formatted(
                            port.isUdp() ? "udp" : "tcp",
                            port.isLoopback() ? "loopback" : "clients",
                            port.first(),
                            port.last())));
    layer.jobs().forEach(job -> lines.add("job " + job));
    layer.revision().ifPresent(revision -> lines.add("revision " + revision));
    layer
        .ready()
        .ifPresent(ready -> lines.add("ready " + ready.text().strip().replace("\n", "\\n")));
    cluster.floatingIp(layer).ifPresent(address -> lines.add("address " + address));
    return lines.stream().distinct().toList();
  }

  /** The ports in such settings. */
  static List<ComposeProject.Published> ports(List<String> settings) {
    return settings.stream()
        .map(PORT::matcher)
        .filter(Matcher::matches)
        .map(
            port ->
                new ComposeProject.Published(
                    Integer.parseInt(port.group(3)),
                    Integer.parseInt(port.group(4)),
                    port.group(1).equals("udp"),
                    port.group(2).equals("loopback")))
        .toList();
  }

  private static final Pattern PORT =
      Pattern.compile("port --(\\w+)-ports (\\w+) (\\d{1,5})-(\\d{1,5})");

  /**
   * The {@code ready} check, whose argument is dockerd's PID. It is part of the version, so that a
   * rollback restores it. pasta accepts every connection, so the port is also tried behind it.
   */
  String ready() {
    String behind =
        layer
            .ready()
            .flatMap(Readiness::endpoint)
            .map(Endpoint::port)
            .filter(
                port ->
                    project.ports().stream()
                        .anyMatch(it -> it.first() <= port && port <= it.last()))
            .map(
                """
                timeout 5 nsenter --target "$1" --net bash --norc -c ': < /dev/tcp/127.0.0.1/%1$d' 2> /dev/null ||
                  { echo 'port %1$d: no container listens' >&2; exit 1; }
                """
                    ::formatted)
            .orElse("");
    return behind + ReadinessProbe.test(layer, cluster).orElse("true");
  }

  Payload payload() {
    return new Payload(
        layer.file(),
        project.files().stream()
            .map(file -> mode(file) + ":" + file.base64() + ":" + file.path() + "\n")
            .collect(Collectors.joining()),
        project.files().stream()
            .map(
                file ->
                    "  printf '%s:%%s:%%s\\n' \"$(base64 < %2$s | tr -d '\\n')\" %2$s\n"
                        .formatted(mode(file), Shell.quote(file.path())))
            .collect(
                Collectors.joining(
                    "", "(cd \"$(dirname " + Payload.word(layer.file()) + ")\" || exit\n", ")")));
  }

  private static String mode(ComposeProject.Member file) {
    return file.isExecutable() ? "755" : "644";
  }

  boolean has(String path) {
    return project.files().stream().anyMatch(file -> file.path().equals(path));
  }

  /** The differences from the node's version, without the files' contents, which may be secret. */
  List<String> changes(ComposeFacts seen) {
    List<String> settings = settings();
    List<String> lines = new ArrayList<>();
    seen.settings().stream()
        .filter(line -> !settings.contains(line))
        .forEach(line -> lines.add("-" + line));
    settings.stream()
        .filter(line -> !seen.settings().contains(line))
        .forEach(line -> lines.add("+" + line));
    seen.files().keySet().stream()
        .filter(path -> !has(path))
        .sorted()
        .forEach(path -> lines.add("-" + path + " (stays on the node)"));
    for (ComposeProject.Member file : project.files()) {
      String wanted = Sha256.hex(Base64.getDecoder().decode(file.base64())) + " " + mode(file);
      if (!wanted.equals(seen.files().get(file.path()))) {
        lines.add("+" + file.path() + (seen.files().containsKey(file.path()) ? " (changed)" : ""));
      }
    }
    return lines;
  }
}
