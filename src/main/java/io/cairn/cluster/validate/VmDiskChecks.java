package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The checks of a VM with several disks: they are volumes that are active on the same node. */
record VmDiskChecks(Draft draft, DraftStack stack, Problems problems) {
  /** vda to vdz, without vdb, which is the cloud-init seed. */
  private static final int MOST_DISKS = 25;

  /** QEMU truncates a longer serial number (linux/virtio_blk.h, VIRTIO_BLK_ID_BYTES). */
  private static final int LONGEST_SERIAL = 20;

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.MACHINE) {
                layer.value("over").ifPresent(over -> check(name, layer, over));
              }
            });
  }

  private void check(String name, Value.Fields layer, Value over) {
    if (over instanceof Value.Fields byNode) {
      byNode.byKey().values().stream()
          .filter(field -> Draft.words(field.value()).size() > 1)
          .forEach(
              field ->
                  problems.add(
                      problems
                          .at(ProblemCode.VM_DISKS, field.key())
                          .saw(
                              "a list of disks for one node of '" + name + "'",
                              "one list for all nodes, as in over: [system, data]")));
      return;
    }
    List<Value.Word> disks = Draft.words(over);
    if (disks.size() > 1
        && disks.stream().allMatch(disk -> StackChecks.fits(draft, layer, disk))
        && !stack.circular().contains(name)) {
      disks.stream()
          .filter(disk -> !resource(disk).equals(resource(disks.getFirst())))
          .findFirst()
          .ifPresentOrElse(disk -> apart(name, disks.getFirst(), disk), () -> volumes(name, disks));
    }
  }

  private Optional<String> resource(Value.Word disk) {
    return Optional.ofNullable(stack.replicas().get(disk.text()));
  }

  private void apart(String name, Value.Word first, Value.Word other) {
    problems.add(
        problems
            .at(ProblemCode.VM_DISKS_APART, other.at())
            .saw(
                "'%s' with %s, and %s".formatted(name, place(first), place(other)),
                "volumes that are all over one DRBD resource, or all local")
            .because("After a failover the disks could be on different nodes, or of different age.")
            .correct("put a volume group over one DRBD resource, with one volume for each disk"));
  }

  private String place(Value.Word disk) {
    return resource(disk)
        .map(
            name ->
                (name.equals(disk.text()) ? "the" : "'" + disk.text() + "' on the")
                    + " resource '"
                    + name
                    + "'")
        .orElse("the local '" + disk.text() + "'");
  }

  private String serial(String vm, Value.Word disk) {
    return FieldValues.isSet(draft.layer(vm), "dedicated")
        ? disk.text().replaceFirst("^" + Pattern.quote(vm + "-"), "")
        : disk.text();
  }

  private void volumes(String name, List<Value.Word> disks) {
    for (Value.Word disk : disks) {
      ProvidedKind kind = Draft.type(draft.layer(disk.text())).offers();
      if (kind != ProvidedKind.VOLUME && kind != ProvidedKind.THIN) {
        problems.add(
            problems
                .at(ProblemCode.VM_DISKS, disk.at())
                .saw(
                    "'%s', %s, among the disks of '%s'".formatted(disk.text(), kind.noun(), name),
                    "only volumes (lv, thin)")
                .because("A VM over a file system or a DRBD resource has one disk."));
      } else if (!disk.equals(disks.getFirst()) && serial(name, disk).length() > LONGEST_SERIAL) {
        problems.add(
            problems
                .at(ProblemCode.VM_DISKS, disk.at())
                .saw(
                    "a name of " + serial(name, disk).length() + " characters",
                    "at most " + LONGEST_SERIAL)
                .because("The volume's name is the serial number of the disk."));
      }
    }
    if (disks.size() > MOST_DISKS) {
      problems.add(
          problems
              .at(ProblemCode.VM_DISKS, disks.get(MOST_DISKS).at())
              .saw(disks.size() + " disks for '" + name + "'", "at most " + MOST_DISKS));
    }
  }
}
