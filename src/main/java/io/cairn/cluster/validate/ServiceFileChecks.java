package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.ServiceFileGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The checks of the services' {@code files}: each has one writer, and can exist on every node. */
record ServiceFileChecks(Draft draft, Problems problems) {
  /** The files that Cairn's engines write (docs/files.md). */
  private static final Pattern CAIRNS =
      Pattern.compile(
          "/etc/(?:hosts|drbd\\.conf|default/sbd|(?:drbd\\.d|corosync|lvm|mdadm)/.*"
              + "|(?:.*/)?(?:\\d+-?)?cairn(?:[-.].*)?)"
              + "|/(?:var|usr/local)/lib/cairn/.*");

  private static final Pattern VOLATILE = Pattern.compile("/(?:dev|proc|sys|run|var/run|tmp)/.*");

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
                          Optional.ofNullable(owners.putIfAbsent(path, name))
                              .map(other -> "is also a file of '" + other + "'")
                              .or(() -> objection(path))
                              .ifPresent(why -> misplaced(path + " " + why, file));
                        }));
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

  private Optional<String> objection(String path) {
    if (CAIRNS.matcher(path).matches()) {
      return Optional.of("is managed by Cairn itself");
    }
    if (VOLATILE.matcher(path).matches()) {
      return Optional.of("would not survive a reboot");
    }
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
