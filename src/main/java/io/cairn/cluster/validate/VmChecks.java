package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.VirtualMachine;
import java.util.HashSet;
import java.util.Set;

/**
 * The checks of a VM's NICs and disk size: a block device has its own, and an empty image file
 * needs one.
 */
final class VmChecks {
  private final Draft draft;
  private final Problems problems;

  VmChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.MACHINE) {
                layer
                    .word("size")
                    .ifPresentOrElse(size -> size(name, layer, size), () -> noSize(name, layer));
                nics(name, layer);
              }
            });
  }

  /** Reports the warnings; only for a file without errors. */
  void advise() {
    draft.layers().forEach(this::uefiInstaller);
  }

  private void uefiInstaller(String name, Value.Fields layer) {
    layer
        .word("firmware")
        .filter(
            firmware ->
                firmware.text().equals("uefi")
                    && layer.omits("ready")
                    && layer.omits("nvram-volume"))
        .filter(_ -> VirtualMachine.isInstaller(FieldValues.text(layer, "image")))
        .ifPresent(
            firmware ->
                problems.add(
                    problems
                        .at(ProblemCode.UEFI_INSTALLER, firmware.at())
                        .saw("'" + name + "' with UEFI and an installer ISO, and no 'ready'", "")
                        .because(
                            "The boot entry that an installer creates is lost at the next start. Without EFI/BOOT/BOOTX64.EFI on its disk the VM then boots the installer again, and still counts as healthy.")
                        .correct(
                            "let the installer use the removable media path; after the installation, add 'ready'")));
  }

  private void nics(String name, Value.Fields layer) {
    if (layer.omits("network") && !layer.several("nics").isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.IMPOSSIBLE, layer.spot("nics"))
              .saw("further NICs for '" + name + "', and no first one", "'network' beside 'nics'"));
    }
    Set<String> networks = new HashSet<>();
    Draft.withNics(layer).stream()
        .flatMap(nic -> nic.word("network").stream())
        .filter(network -> !networks.add(network.text()))
        .forEach(
            network ->
                problems.add(
                    problems
                        .at(ProblemCode.IMPOSSIBLE, network.at())
                        .saw(
                            "a second NIC of '%s' in '%s'".formatted(name, network.text()),
                            "one NIC in each network")));
  }

  private void noSize(String name, Value.Fields layer) {
    boolean isFile =
        Draft.over(layer).stream()
            .map(over -> draft.layers().get(over.text()))
            .anyMatch(
                below -> below != null && Draft.type(below).offers() == ProvidedKind.FILE_SYSTEM);
    layer
        .word("image")
        .filter(image -> isFile && VirtualMachine.isInstaller(image.text()))
        .ifPresent(
            image ->
                problems.add(
                    problems
                        .at(ProblemCode.IMPOSSIBLE, image.at())
                        .saw(
                            "an installer ISO for '" + name + "', and no size for its empty disk",
                            "'size' beside it, as in size: 20G")));
  }

  private void size(String name, Value.Fields layer, Value.Word size) {
    for (Value.Word over : Draft.over(layer)) {
      Value.Fields below = draft.layers().get(over.text());
      if (below != null && Draft.type(below).offers() != ProvidedKind.FILE_SYSTEM) {
        problems.add(
            problems
                .at(ProblemCode.IMPOSSIBLE, size.at())
                .saw(
                    "a size for '" + name + "' over '" + over.text() + "'",
                    "no size: the disk is as large as the block device"));
      }
    }
  }
}
