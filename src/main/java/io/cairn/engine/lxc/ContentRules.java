package io.cairn.engine.lxc;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.files.FileFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Lxc;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The rules for the packages and files of a container. */
final class ContentRules {
  private ContentRules() {}

  static List<Finding> of(Lxc layer, NodeName node, NodeFacts facts) {
    if (layer.contents().isEmpty()) {
      return List.of();
    }
    Location where = Location.on(node, layer.name());
    return switch (ContentFacts.of(layer, facts)) {
      case ContentFacts.NotRunning _ -> List.of();
      case ContentFacts.Unreadable(var why) -> List.of(unreadable(layer, where, why));
      case ContentFacts.Read(var missing, var files, _) ->
          layer.contents().files().stream()
              .flatMap(file -> of(file, where, files, missing.isEmpty()).stream())
              .toList();
    };
  }

  /** A directory may be missing until the packages are installed. */
  private static Optional<Finding> of(
      ServiceFile file, Location where, FileFacts seen, boolean isInstalled) {
    if (file.text().isEmpty() && seen.found(file).isEmpty()) {
      return Optional.of(
          Finding.error(Code.LXC_FILE_UNKNOWN)
              .at(where)
              .saw(
                  "no " + file.path() + ", and " + file.from().orElseThrow() + " cannot be read",
                  "")
              .because(
                  "The container lacks a declared file, and Cairn cannot write it.",
                  "Provide the file that 'from' names, relative to the cluster file."));
    }
    return Optional.ofNullable(seen.unplaceable().get(file.path()))
        .filter(_ -> isInstalled)
        .map(
            why ->
                Finding.error(Code.LXC_FILE_HAS_NO_PLACE)
                    .at(where)
                    .saw(why, "one place for " + file.path())
                    .because(
                        "A * in a path must match exactly one directory of the container, and the path must not be a directory.",
                        "Write the path in full."));
  }

  // not an error: one overloaded container must not block the changes to all other layers
  private static Finding unreadable(Lxc layer, Location where, String why) {
    return Finding.warning(Code.LXC_CONTENTS_UNREADABLE)
        .at(where)
        .saw(why, "a report of its packages and files")
        .because(
            "Cairn neither compares nor changes the 'packages', 'files' and 'ssh-keys' of this container.",
            "Check that commands run in the container, and that it has GNU coreutils:\nlxc-attach --name="
                + layer.name()
                + " -- realpath --version");
  }
}
