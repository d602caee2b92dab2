package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.storage.SystemDirectories;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The checks of mount points: no system directories, duplicates or nesting. */
final class MountChecks {
  /** Cairn writes the mount unit; these options would change who mounts, or what is mounted. */
  private static final List<String> MANAGED =
      List.of(
          "auto", "bind", "loop", "move", "noauto", "nofail", "owner", "rbind", "remount", "user",
          "users");

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  MountChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  private record Mount(String layer, Value.Word path) {}

  void run() {
    List<Mount> earlier = new ArrayList<>();
    Map<String, NavigableMap<String, List<Integer>>> byNode = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              ProvidedKind offer = Draft.type(layer).offers();
              if (offer == ProvidedKind.FILE_SYSTEM || offer == ProvidedKind.SHARED) {
                layer.words("options").ifPresent(words -> words.all().forEach(this::option));
                layer
                    .word("mount")
                    .map(path -> new Mount(name, path))
                    .ifPresent(m -> mount(m, earlier, byNode));
              }
            });
  }

  private void mount(
      Mount mount, List<Mount> earlier, Map<String, NavigableMap<String, List<Integer>>> byNode) {
    String path = mount.path().text();
    Optional<String> system = SystemDirectories.hiddenBy(path);
    if (system.isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.SYSTEM_PATH, mount.path().at())
              .saw("'" + path + "'", "a dedicated directory, as in /srv/" + mount.layer())
              .because("The mount would hide the system's files in " + system.get() + "."));
    }
    NavigableSet<Integer> meet = new TreeSet<>();
    for (String node : Set.copyOf(stack.nodesOf(mount.layer()).orElse(List.of()))) {
      NavigableMap<String, List<Integer>> there =
          byNode.computeIfAbsent(node, _ -> new TreeMap<>());
      around(path, there).forEach(meet::addAll);
      there.computeIfAbsent(path, _ -> new ArrayList<>()).add(earlier.size());
    }
    meet.forEach(other -> apart(mount, earlier.get(other)));
    earlier.add(mount);
  }

  /** The mounts at, above or below that path. A node can have thousands of unrelated ones. */
  private static List<List<Integer>> around(
      String path, NavigableMap<String, List<Integer>> there) {
    // all that begin with "path/" sort before "path0", the character after the slash
    List<List<Integer>> around = new ArrayList<>(there.subMap(path + "/", path + "0").values());
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      around.add(there.getOrDefault(path.substring(0, end), List.of()));
    }
    return around;
  }

  /** Checks two mounts that share a node. */
  private void apart(Mount mount, Mount other) {
    String path = mount.path().text();
    String otherPath = other.path().text();
    String shown =
        "also '" + other.layer() + "' (line " + other.path().at().line() + "): " + otherPath;
    if (path.equals(otherPath)) {
      problems.add(
          problems
              .at(ProblemCode.MOUNT_TWICE, mount.path().at())
              .saw(shown, "a separate mount point for each layer")
              .because("One mount would hide the other on any node where both are active."));
    } else if (path.startsWith(otherPath + "/") || otherPath.startsWith(path + "/")) {
      problems.add(
          problems
              .at(ProblemCode.MOUNT_NESTED, mount.path().at())
              .saw(shown, "mount points that are not nested")
              .because(
                  "The outer mount hides the inner one if it is mounted later, and cannot be unmounted before it."));
    }
  }

  private void option(Value.Word option) {
    String name = option.text().replaceFirst("=.*", "");
    if (MANAGED.contains(name) || name.startsWith("x-systemd.")) {
      problems.add(
          problems
              .at(ProblemCode.MANAGED_OPTION, option.at())
              .saw("'" + option.text() + "'", "file system options, as in noatime")
              .because("Cairn controls when and by whom the file system is mounted."));
    }
  }
}
