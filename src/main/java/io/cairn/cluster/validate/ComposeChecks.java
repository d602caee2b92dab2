package io.cairn.cluster.validate;

import io.cairn.cluster.compose.ComposeFile;
import io.cairn.cluster.grammar.ComposeGrammar;
import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The checks of a Compose application's {@code over}, its {@code jobs}, its floating IP and its
 * absolute paths.
 */
record ComposeChecks(Draft draft, Map<String, ComposeFile> files, Problems problems) {
  private static final Set<String> SOCKETS = Set.of("/var/run/docker.sock", "/run/docker.sock");

  void run() {
    ComposeGrammar.layers(draft).forEach(this::over);
    files.forEach(this::jobs);
    files.forEach(this::paths);
    files.forEach(this::socket);
    files.forEach(this::address);
  }

  private List<String> below(String name, ProvidedKind kind) {
    return DraftStack.lower(draft, name).stream()
        .filter(lower -> Draft.type(draft.layer(lower)).offers() == kind)
        .toList();
  }

  private void over(String name) {
    Value.Fields layer = draft.layer(name);
    List<Value.Word> over = Draft.over(layer);
    if (over.isEmpty()
        || !over.stream()
            .allMatch(
                each ->
                    draft.layers().containsKey(each.text())
                        && StackChecks.fits(draft, layer, each))) {
      return;
    }
    List<String> storage = below(name, ProvidedKind.FILE_SYSTEM);
    List<String> addresses = below(name, ProvidedKind.ADDRESS);
    Problem problem = problems.at(ProblemCode.COMPOSE_BACKING, layer.spot("over"));
    if (storage.size() != 1) {
      problems.add(
          problem
              .saw(
                  "'%s' over %s"
                      .formatted(
                          name, storage.isEmpty() ? "no file system" : Problems.names(storage)),
                  "exactly one file system, in 'over' or as 'storage'")
              .because("It holds the application's images and volumes."));
    }
    if (addresses.size() > 1) {
      problems.add(
          problem
              .saw(
                  "'%s' over %s".formatted(name, Problems.names(addresses)),
                  "at most one floating IP, in 'over' or as 'address'")
              .because("The ports are published on one address."));
    }
  }

  private void jobs(String name, ComposeFile file) {
    for (Value.Word job :
        draft.layer(name).value(ComposeGrammar.JOBS).map(Draft::words).orElse(List.of())) {
      if (!file.services().contains(job.text())) {
        problems.add(
            problems
                .at(ProblemCode.COMPOSE_UNKNOWN_JOB, job.at())
                .saw(Problems.quote(job.text()), "one of: " + Problems.names(file.services())));
      }
    }
  }

  private void paths(String name, ComposeFile file) {
    List<String> mounts =
        below(name, ProvidedKind.FILE_SYSTEM).stream()
            .flatMap(lower -> draft.layer(lower).word("mount").stream())
            .map(Value.Word::text)
            .toList();
    if (mounts.size() == 1) {
      file.nodePaths().stream()
          .filter(used -> !SOCKETS.contains(used.path()) && !used.path().equals("/etc/localtime"))
          .filter(used -> !(used.path() + "/").startsWith(mounts.getFirst() + "/"))
          .forEach(used -> outside(name, used, mounts.getFirst()));
    }
  }

  private void outside(String name, ComposeFile.NodePath used, String mount) {
    Value.Word file = fileOf(name);
    // /etc/timezone holds no data, but a newly installed Debian 13 lacks the file
    Problem problem =
        used.isWritable() && !used.path().equals("/etc/timezone")
            ? problems
                .at(ProblemCode.COMPOSE_WRITES_OUTSIDE, file.at())
                .because(
                    "Data there does not move with the application, and is not in its snapshots.")
                .correct("use a relative path or a named volume, or mount it read-only")
            : problems
                .at(ProblemCode.COMPOSE_READS_OUTSIDE, file.at())
                .because("Cairn does not copy it; it must exist on each node.");
    problems.addEach(problem.saw(file.text() + ": " + used.place() + " is outside " + mount, ""));
  }

  /** A read-only mount does not restrict the requests that pass through a socket. */
  private void socket(String name, ComposeFile project) {
    Value.Word file = fileOf(name);
    project.nodePaths().stream()
        .filter(used -> SOCKETS.contains(used.path()))
        .findFirst()
        .ifPresent(
            used ->
                problems.add(
                    problems
                        .at(ProblemCode.COMPOSE_OWN_CONTAINERS, file.at())
                        .saw(file.text() + ": " + used.place() + " mounts Docker's socket", "")
                        .because(
                            "Containers that the application creates are not monitored, get no published ports, and stay down after a failover.")
                        .correct(
                            "declare those containers in the Compose file; ':ro' does not prevent them. An application that only watches containers needs no change")));
  }

  private void address(String name, ComposeFile project) {
    if (project.ports().isEmpty() && !below(name, ProvidedKind.ADDRESS).isEmpty()) {
      Value.Word file = fileOf(name);
      problems.add(
          problems
              .at(ProblemCode.COMPOSE_NO_PORT, file.at())
              .saw(file.text() + " publishes no port on the floating IP", "")
              .correct(
                  "add 'ports' to the service that clients use; Cairn reads no second Compose file"));
    }
  }

  private Value.Word fileOf(String name) {
    return draft.layer(name).word(ComposeGrammar.FILE).orElseThrow();
  }
}
