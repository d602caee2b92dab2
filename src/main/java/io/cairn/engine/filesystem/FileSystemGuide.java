package io.cairn.engine.filesystem;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.LayerName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

record FileSystemGuide(FileSystem layer) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of("The size is that of " + measure.sizeBelow(layer) + ".");
  }

  @Override
  public List<String> failure() {
    return List.of(
        "If the kernel detects corruption or a failing device, it remounts the file"
            + " system read-only, which `cairn status` reports. Accidental deletions and bad"
            + " writes reach every replica: only a backup protects against them.");
  }

  @Override
  public List<Use> looking() {
    String mount = Shell.join(List.of(layer.mount()));
    return List.of(
        new Use("findmnt " + mount, "shows what is mounted there"),
        new Use("df " + mount, "shows the space used"));
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(
        new KeptName(
            "is a file system, which is identified by its label, and the label is its name"));
  }
}
