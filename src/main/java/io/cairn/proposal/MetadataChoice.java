package io.cairn.proposal;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.Optional;
import java.util.stream.Stream;

/** The device that {@code protect --metadata} names, beside the one with the data. */
record MetadataChoice(String path, Device data, NodeFacts facts) {
  /** The device's first MiB is read later, by the plan. */
  Optional<String> obstacle() {
    BlockDevices blocks = facts.blocks();
    if (blocks.behind(path).isEmpty()) {
      return Optional.of(path + " is not a block device of the first server");
    }
    Device device = device();
    Size needed = Metadata.external(data.size());
    if (device.size().compareTo(needed) < 0) {
      return Optional.of(
          "%s has %s, and DRBD's metadata needs %s".formatted(path, device.size(), needed));
    }
    return Stream.of(
            blocks.users(device).stream(),
            facts.writers(device).stream(),
            device.signature().stream(),
            blocks.over(device).stream().map(Device::path))
        .flatMap(uses -> uses)
        .findFirst()
        .map(use -> path + " is not blank and unused: " + use)
        .or(
            () ->
                Stream.of(data, device)
                    .filter(it -> ServerDisk.lastingName(it, blocks).isEmpty())
                    .findFirst()
                    .map(it -> it.path() + " has no persistent name in /dev/disk"));
  }

  /**
   * The size of the peer's metadata volume, which cannot be resized: the data may grow fourfold.
   */
  Size onPeer() {
    return Extents.holding(Metadata.external(new Size(4 * data.size().bytes()))).size();
  }

  Size replica() {
    return Extents.holding(data.size()).size();
  }

  String dataName() {
    return name(data);
  }

  String metadataName() {
    return name(device());
  }

  private Device device() {
    return facts.blocks().behind(path).orElseThrow();
  }

  private String name(Device device) {
    return YamlScalars.text(ServerDisk.lastingName(device, facts.blocks()).orElseThrow());
  }
}
