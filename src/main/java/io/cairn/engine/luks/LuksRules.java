package io.cairn.engine.luks;

import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Below;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** The findings about an encrypted layer on one node. */
record LuksRules(LuksView view) {
  static Finding keyFile(Luks layer) {
    return Finding.note(Code.LUKS_KEY_FILE)
        .at(Location.of(layer.name()))
        .saw("a key file", "'unlock: tpm' or 'unlock: tang', if the system disk may leave too")
        .because(
            "A key file protects a data disk that is returned, discarded or stolen alone. Whoever also has a node's system disk can read the data.",
            "Set 'unlock' before the first apply: a deleted key file may remain readable on its disk.");
  }

  static Finding unknown(Luks layer, NodeName node) {
    return Finding.error(Code.LUKS_UNREADABLE)
        .at(Location.on(node, layer.name()))
        .saw("a missing or unreadable device", "a readable device")
        .because(
            "Cairn does not assume that such a device is blank.",
            "Check the path in the file, and look for disk errors, on "
                + node
                + ":\n  journalctl --dmesg --priority=err");
  }

  /** The first problem; the others would follow from it. */
  Optional<Finding> finding() {
    return device().or(this::otherKey).or(this::locked).or(this::noTpm).or(this::nextBoot);
  }

  private Location place() {
    return Location.on(view.node(), view.layer().name());
  }

  private Optional<Finding> device() {
    LuksFacts facts = view.facts();
    if (facts.isStale()) {
      return Optional.of(stale());
    }
    boolean isLost =
        switch (facts.header()) {
          case ABSENT ->
              view.context().cluster().below(view.layer(), view.node()) instanceof Below.OnDisk;
          case UNREADABLE -> !view.moves();
          case BLANK, FOREIGN, UNFINISHED, LUKS -> false;
        };
    if (isLost) {
      return Optional.of(unknown(view.layer(), view.node()));
    }
    if (facts.header() == LuksFacts.Header.FOREIGN) {
      return Optional.of(notBlank(facts.detail()));
    }
    return facts
        .headerId()
        .filter(id -> view.layerKeyId().filter(own -> !own.equals(id)).isPresent())
        .map(_ -> notBlank("a LUKS header with another key"));
  }

  private Finding stale() {
    return Finding.error(Code.LUKS_STALE_MAPPING)
        .at(place())
        .saw(
            "an open mapping that does not belong to " + view.script().backing(),
            "a mapping of the declared device")
        .because(
            "The disk was removed, replaced or overwritten, or 'over' has changed.",
            "If the mapping still has data that you need, copy it first. After replacing a disk, run this on "
                + view.node()
                + " or reboot it, and then apply:\n  cryptsetup close "
                + view.layer().mapping());
  }

  private Finding notBlank(String what) {
    return Finding.error(Code.LUKS_NOT_BLANK)
        .at(place())
        .saw(what + " on " + view.script().backing(), "a blank device")
        .because(
            "Cairn neither encrypts existing data nor takes over a LUKS device.",
            BlankDevice.advice(view.node(), view.script().backing()));
  }

  private Optional<Finding> otherKey() {
    return view.facts()
        .keyId()
        .filter(id -> !view.layerKeyId().equals(Optional.of(id)))
        .map(
            _ ->
                Finding.error(Code.LUKS_KEYS_DIFFER)
                    .at(place())
                    .saw("another key than on the first node", "one key for all nodes")
                    .because(
                        "Cairn never overwrites a key, since it may be the only one for some disk.",
                        "On the node that came from another cluster, move the layer's files out of /var/lib/cairn/luks and /run/cairn/luks."));
  }

  private Optional<Finding> locked() {
    LuksFacts facts = view.facts();
    boolean isAnywhere =
        LuksView.all(view.layer(), view.context()).stream().anyMatch(each -> each.facts().hasKey());
    if (view.hidesData() || (facts.waitsForKey() && (view.isWanted() || !isAnywhere))) {
      return Optional.of(
          Finding.error(Code.LUKS_LOCKED)
              .at(place())
              .saw(facts.waitsForKey() ? waits() : "a locked LUKS device", "an unlocked device")
              .because(
                  "The layers above cannot be read, so they only seem to be missing. A node with a sealed key keeps trying.",
                  "Bring the key server or the TPM back, or give the recovery passphrase:\n  cairn luks unlock "
                      + view.layer().name()));
    }
    return withoutKey();
  }

  private String waits() {
    return view.node() + " waits for its key (" + view.method() + ")";
  }

  Optional<Finding> withoutKey() {
    return view.facts().waitsForKey()
        ? Optional.of(
            Finding.warning(Code.LUKS_STANDBY_WAITS)
                .at(place())
                .saw(waits(), "the key in its memory")
                .because(
                    "The node replicates, but cannot take over. It keeps trying.",
                    "Bring the key server or the TPM back, or give the recovery passphrase:\n  cairn luks unlock "
                        + view.layer().name()))
        : Optional.empty();
  }

  private Optional<Finding> noTpm() {
    return view.layer().unlock() instanceof Luks.Tpm && !view.facts().hasTpm()
        ? Optional.of(
            Finding.error(Code.LUKS_NO_TPM)
                .at(place())
                .saw("no /dev/tpmrm0", "a TPM 2.0")
                .because(
                    "The node could not unlock the device at boot.",
                    "Enable the TPM in the firmware, or choose another 'unlock'."))
        : Optional.empty();
  }

  private Optional<Finding> nextBoot() {
    return view.sealDoubt()
        .or(
            () ->
                view.keyServer()
                    .filter(server -> view.facts().isSealedBy(view.method()) && server.isDown())
                    .map(server -> "Tang does not run on " + server.node()))
        .map(
            why ->
                Finding.warning(Code.LUKS_NEXT_BOOT)
                    .at(place())
                    .saw(why, "a key that the node can unseal")
                    .because(
                        "After a reboot the node would wait for the recovery passphrase.",
                        "Before any reboot:\n  cairn apply\nIf another problem stops that, on the node:\n  "
                            + view.script().run("seal", view.method().split(" ", 2)).toShell()));
  }
}
