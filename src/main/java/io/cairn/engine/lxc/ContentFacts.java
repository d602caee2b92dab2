package io.cairn.engine.lxc;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.files.FileFacts;
import io.cairn.graph.ContainerContents;
import io.cairn.graph.Lxc;
import io.cairn.graph.ServiceFile;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Stream;

/** The facts that a container reported about its packages and files. */
sealed interface ContentFacts {
  /** The reply of a node on which the container is stopped, frozen or absent. */
  String NOT_RUNNING = "not running";

  /** A container that does not run, and so reports nothing. */
  record NotRunning() implements ContentFacts {}

  /** A running container in which the probe failed. */
  record Unreadable(String why) implements ContentFacts {}

  /**
   * A complete reply.
   *
   * @param missing the declared packages that are not installed
   * @param owed the groups whose {@code on-change} commands an earlier apply left undone
   */
  record Read(List<String> missing, FileFacts files, List<FileGroup> owed)
      implements ContentFacts {}

  private static String name(Lxc layer) {
    return "lxc:contents:" + layer.name();
  }

  static Probe probe(Lxc layer) {
    ContainerContents contents = layer.contents();
    String script =
        Script.resource(ContentFacts.class, "read-contents.sh")
            .withShell("packages", Shell.join(contents.packages()))
            .withShell("files", FileFacts.script(contents.files()))
            .withShell(
                "markers",
                Shell.join(Stream.of(FileGroup.values()).map(FileGroup::marker).toList()))
            .text();
    // Base64 adds a third to each text; the rest is for the other words and the packages
    long bytes = 2L * ServiceFile.LARGEST * (contents.files().size() + 1);
    return new Probe(
        name(layer),
        "%s\n[ \"$state\" = RUNNING ] || { echo '%s'; exit 0; }\n%s"
            .formatted(
                LxcShell.state(layer),
                NOT_RUNNING,
                new ContainerShell(layer).probe(script, bytes)));
  }

  static ContentFacts of(Lxc layer, NodeFacts facts) {
    List<String> lines =
        facts
            .reply(name(layer))
            .map(Reply::out)
            .orElse("")
            .lines()
            .filter(line -> !line.isBlank())
            .map(Printable::line)
            .toList();
    if (lines.equals(List.of(NOT_RUNNING))) {
      return new NotRunning();
    }
    if (lines.isEmpty() || !lines.getLast().equals("exit 0")) {
      return new Unreadable(reason(lines));
    }
    return new Read(
        layer.contents().packages().stream()
            .filter(name -> !lines.contains("installed " + name))
            .toList(),
        FileFacts.parse(layer.contents().files(), lines),
        Stream.of(FileGroup.values())
            .filter(group -> lines.contains("owed " + group.marker()))
            .toList());
  }

  private static String reason(List<String> lines) {
    if (lines.size() < 2 || lines.getLast().matches("exit (124|137)")) {
      return "no answer in time";
    }
    String last = lines.get(lines.size() - 2);
    return last.substring(0, Math.min(last.length(), 160));
  }
}
