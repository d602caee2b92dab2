package io.cairn.engine.machine;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.contract.Resizing;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The texts of {@code cairn explain} for a VM. */
record VmGuide(VirtualMachine layer, Cluster cluster) implements LayerGuide {
  private boolean hasFile() {
    return cluster.lowerLayers(layer).getFirst() instanceof FileSystem;
  }

  @Override
  public List<String> size(LayerSizes measure) {
    String file =
        layer
            .size()
            .map(size -> "with a virtual size of " + size + ", allocated as it is written")
            .orElse("as large as the image");
    return List.of(
        hasFile()
            ? "Its disk is a file on %s, %s.".formatted(measure.below(layer), file)
            : devices(measure),
        "It has %s of memory, and %s."
            .formatted(layer.memory(), Plural.of(layer.cpus(), "processor")));
  }

  private String devices(LayerSizes measure) {
    return VmDisks.further(layer, cluster).isEmpty()
        ? "Its disk is as large as " + measure.sizeBelow(layer) + "."
        : "Its disks are as large as the volumes " + measure.below(layer) + ".";
  }

  @Override
  public List<String> failure() {
    String ended =
        switch (layer.by()) {
          case KVM -> "When QEMU fails, the unit restarts the VM after 5 seconds";
          case XEN -> "When the guest's kernel crashes, Xen restarts the VM";
        };
    return List.of(
        ended
            + ". A VM that was shut down from inside or by hand stays off, and `cairn status`"
            + " shows that.");
  }

  @Override
  public List<Use> looking() {
    LayerName name = layer.name();
    return switch (layer.by()) {
      case KVM ->
          List.of(
              new Use("virsh dominfo " + name, "shows the VM's state, memory and CPUs"),
              new Use("virsh console " + name, "shows its serial console; Ctrl+] disconnects"));
      case XEN ->
          List.of(
              new Use("xl list " + name, "shows the VM's state, memory and CPUs"),
              new Use("xl console " + name, "shows its console; Ctrl+] disconnects"));
    };
  }

  @Override
  public Resizing growing() {
    List<LayerName> disks =
        cluster.lowerLayers(layer).stream()
            .map(Layer::name)
            .filter(layer.volumes()::isDisk)
            .toList();
    if (!VmDisks.further(layer, cluster).isEmpty() && disks.size() > 1) {
      return new Resizing.Never(
          disks.stream()
              .map(LayerName::text)
              .collect(Collectors.joining(", ", "has several disks: grow one of ", ".")));
    }
    return hasFile()
        ? new Resizing.Never(
            "has its disk in a file, which is as large as its 'size' says: change that, then 'cairn"
                + " apply'.")
        : new Resizing.Below();
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(
        new KeptName("is a virtual machine, whose domain and host name are the layer's name"));
  }
}
