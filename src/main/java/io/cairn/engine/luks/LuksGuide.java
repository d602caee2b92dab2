package io.cairn.engine.luks;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.contract.Resizing;
import io.cairn.graph.Luks;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record LuksGuide(Luks layer) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of(
        "The size of "
            + measure.sizeBelow(layer)
            + ", less "
            + Luks.HEADER
            + " for the LUKS header.");
  }

  @Override
  public List<String> failure() {
    return List.of(
        switch (layer.unlock()) {
          case Luks.KeyFile _ ->
              "The key file protects a data disk that leaves without a system disk.";
          case Luks.Tpm _ ->
              "The TPM protects disks that leave their server, but not a stolen server.";
          case Luks.TangAt _, Luks.TangOnNode _ ->
              "Tang protects disks and servers that cannot reach it. A node needs it at boot, but not for a failover.";
        },
        "If no node can get its key, only the recovery passphrase opens the data.");
  }

  @Override
  public List<Use> looking() {
    return List.of(
        new Use("cryptsetup status " + layer.mapping(), "shows the cipher and the backing device"));
  }

  @Override
  public Resizing shrinking() {
    return new Resizing.Never("is an encrypted device, which Cairn does not shrink.");
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(new KeptName("is an encrypted device, whose key is stored under its name"));
  }
}
