package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.VmHardwareGrammar;
import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The checks of a VM's virtual hardware and of its keys for cloud-init. */
record VmHardwareChecks(Draft draft, Problems problems) {
  /** An AHCI controller has six ports. */
  private static final int MOST_CDROMS = 5;

  void run() {
    Map<String, String> owners = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.MACHINE) {
                dependencies(layer);
                cloudInit(layer);
                cdroms(layer);
                identities(name, layer, owners);
              }
            });
  }

  private void dependencies(Value.Fields layer) {
    boolean isUefi = layer.word("firmware").filter(word -> word.text().equals("uefi")).isPresent();
    if (FieldValues.isSet(layer, "secure-boot")
        && !isUefi
        && !layer.broken().contains("firmware")) {
      problems.add(needs(layer, "secure-boot", "'firmware: uefi'"));
    }
    if (FieldValues.isSet(layer, "tpm")
        && layer.omits("tpm-volume")
        && layer.value("over").isPresent()) {
      problems.add(
          needs(layer, "tpm", "a volume for its state")
              .because("The TPM's keys must fail over, and be backed up, with the disks.")
              .correct("for a new VM, use storage: { over: vg, disks: { system: 80G } }"));
    }
    if (!layer.omits("mac") && layer.omits("network")) {
      problems.add(needs(layer, "mac", "'network'"));
    }
  }

  private void cloudInit(Value.Fields layer) {
    Stream.of("ssh-keys", "user-data")
        .filter(key -> layer.value(key).isPresent() && !VmHardwareGrammar.hasCloudInit(layer))
        .forEach(key -> problems.add(needs(layer, key, "'cloud-init: true'")));
    // cloud-init, "User-data formats": anything else is ignored with a warning in the guest's log
    layer
        .word("user-data")
        .filter(data -> !data.text().matches("(?is)\\s*(#|content-type:).*"))
        .ifPresent(
            data ->
                problems.add(
                    problems
                        .at(ProblemCode.IMPOSSIBLE, data.at())
                        .saw("user data without a header", "#cloud-config or #! in its first line")
                        .correct("write the text itself, as a block after 'user-data: |'")));
  }

  private void cdroms(Value.Fields layer) {
    layer
        .words("cdroms")
        .filter(all -> all.all().size() > MOST_CDROMS)
        .ifPresent(
            all ->
                problems.add(
                    problems
                        .at(ProblemCode.IMPOSSIBLE, all.at())
                        .saw(all.all().size() + " CDs", "at most " + MOST_CDROMS)));
  }

  private void identities(String name, Value.Fields layer, Map<String, String> owners) {
    List<Value.Word> identities =
        Stream.concat(
                layer.word("uuid").stream(),
                Draft.withNics(layer).stream().flatMap(nic -> nic.word("mac").stream()))
            .toList();
    for (Value.Word identity : identities) {
      String owner = owners.putIfAbsent(identity.text(), name);
      if (owner != null) {
        problems.add(
            problems
                .at(ProblemCode.VM_IDENTITY_TWICE, identity.at())
                .saw(
                    "%s in '%s', which '%s' has already".formatted(identity.text(), name, owner),
                    "")
                .correct("in a copy of a VM, leave 'mac' and 'uuid' out"));
      }
    }
  }

  private Problem needs(Value.Fields layer, String key, String other) {
    return problems
        .at(ProblemCode.VM_KEY_NEEDS_ANOTHER, layer.spot(key))
        .saw("'" + key + "' without " + other, "");
  }
}
