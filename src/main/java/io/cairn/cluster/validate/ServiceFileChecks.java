package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.ContainerGrammar;
import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.ServiceFileGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.ContainerContents;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The checks of {@code files}: each has one writer, and can exist on every node or in its
 * container.
 */
record ServiceFileChecks(Draft draft, Problems problems) {
  /** The files that Cairn's engines write (docs/files.md). */
  private static final Pattern CAIRNS =
      Pattern.compile(
          "/etc/(?:hosts|drbd\\.conf|default/sbd|(?:drbd\\.d|corosync|lvm|mdadm)/.*"
              + "|(?:.*/)?(?:\\d+-?)?cairn(?:[-.].*)?)"
              + "|/(?:var|usr/local)/lib/cairn/.*");

  private static final Pattern VOLATILE = Pattern.compile("/(?:dev|proc|sys|run|var/run|tmp)/.*");

  /** The files that Cairn writes in a container: see settle.sh. */
  private static final Pattern CAIRNS_IN_CONTAINER =
      Pattern.compile("/etc/host(?:s|name)|/var/lib/cairn/.*");

  void run() {
    Map<String, String> owners = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) ->
                ServiceFileGrammar.entries(layer)
                    .forEach(
                        (path, file) -> {
                          secret(file);
                          if (ContainerGrammar.isContainer(layer)) {
                            inContainer(path, file, layer);
                            return;
                          }
                          Optional.ofNullable(owners.putIfAbsent(path, name))
                              .map(other -> "is also a file of '" + other + "'")
                              .or(() -> reserved(path, CAIRNS))
                              .or(() -> inData(path))
                              .ifPresent(why -> misplaced(path + " " + why, file));
                        }));
  }

  private void inContainer(String path, Value.Fields file, Value.Fields layer) {
    boolean hasKeys =
        layer.words(ContainerGrammar.SSH_KEYS).filter(keys -> !keys.all().isEmpty()).isPresent();
    Optional<String> objection =
        hasKeys && path.equals(ContainerContents.AUTHORIZED_KEYS)
            ? Optional.of("is also written by 'ssh-keys'")
            : reserved(path, CAIRNS_IN_CONTAINER);
    objection.ifPresent(
        why ->
            problems.add(
                problems
                    .at(ProblemCode.CONTAINER_FILE_PLACE, file.at())
                    .saw(
                        path + " " + why,
                        "a path of its own in the container's root file system")));
  }

  private void secret(Value.Fields file) {
    if (ServiceFileGrammar.isSecret(file) && file.omits(ServiceFileGrammar.FROM)) {
      problems.add(
          problems
              .at(ProblemCode.SECRET_IN_FILE, file.spot("secret"))
              .saw("'secret' with 'content'", "'from'")
              .because("The cluster file is copied to the nodes and into backups.")
              .correct("put the text into a file of its own, and name that with 'from'"));
    }
  }

  private void misplaced(String seen, Value.Fields file) {
    problems.add(
        problems
            .at(ProblemCode.FILE_PLACE, file.at())
            .saw(seen, "a path of its own on the system disk"));
  }

  private static Optional<String> reserved(String path, Pattern cairns) {
    if (cairns.matcher(path).matches()) {
      return Optional.of("is managed by Cairn itself");
    }
    if (VOLATILE.matcher(path).matches()) {
      return Optional.of("would not survive a reboot");
    }
    return Optional.empty();
  }

  private Optional<String> inData(String path) {
    return draft.layers().entrySet().stream()
        .filter(
            layer ->
                layer
                    .getValue()
                    .word("mount")
                    .filter(mount -> (path + "/").startsWith(mount.text() + "/"))
                    .isPresent())
        .map(layer -> "is in the file system '" + layer.getKey() + "', which holds data")
        .findFirst();
  }
}
