package io.cairn.engine.machine;

import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.Endpoint;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The probes for a node's VMs. */
final class VmProbes {
  static final String DISKS = "machine:disks";

  private static final String UNBOOTED =
      Shell.resource(VmProbes.class, "unbooted.sh").replaceAll("(?m)^(?:#.*)?\\n", "");

  private VmProbes() {}

  static String machine(VirtualMachine layer) {
    return "machine:run:" + layer.name();
  }

  /** The name of the probe for a VM whose disk is a file. */
  static String file(VirtualMachine layer) {
    return "machine:file:" + layer.name();
  }

  static String image(String path) {
    return "machine:image:" + path;
  }

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>();
    List<VirtualMachine> layers = only(cluster.bottomUpOn(node));
    if (layers.isEmpty()) {
      return probes;
    }
    probes.add(new Probe(DISKS, disks(layers, cluster, node)));
    if (VmRestoreCheck.isOn(node, cluster)) {
      probes.add(VmRestoreCheck.file().probe());
    }
    for (VirtualMachine layer : layers) {
      VmPaths paths = new VmPaths(layer);
      Hypervisor hypervisor = Hypervisor.of(layer, cluster);
      probes.add(hypervisor.script().probe());
      String unit = VmUnit.name(layer, cluster);
      probes.add(VmUnit.file(layer, cluster).probe());
      probes.add(Probe.file(hypervisor.path()));
      probes.add(Probe.file(paths.started()));
      new CloudInitSeed(layer, cluster).files().forEach(file -> probes.add(file.probe()));
      probes.add(
          new Probe(machine(layer), script(layer, hypervisor, unit), List.of(unit))
              .withPreview(ReadyState.preview(layer.name().text(), unit)));
      if (cluster.lowerLayers(layer).getFirst() instanceof FileSystem below) {
        probes.add(new Probe(file(layer), FileDisk.probe(layer, below)));
      }
      for (String path : imageFiles(layer)) {
        probes.add(new Probe(image(path), "[ -r " + Shell.quote(path) + " ]"));
      }
    }
    return probes.stream().distinct().toList();
  }

  /** The files on the node from which the VM is created. */
  static List<String> imageFiles(VirtualMachine layer) {
    return Stream.concat(
            Stream.of(layer.image()), layer.volumes().images().values().stream().sorted())
        .flatMap(image -> VmImage.of(image).requiredFile().stream())
        .distinct()
        .toList();
  }

  // a seed image that is older than its files remains from an interrupted apply
  private static String script(VirtualMachine layer, Hypervisor hypervisor, String unit) {
    return Script.of(
            """
            unit @unit@; printf 'enabled %s\nunit %s\nresult %s\n' "$enabled" "$active" "$result"
            @hypervisor@
            [ ! -s @seed@ ] || [ @metaData@ -nt @seed@ ] || echo 'seed yes'
            [ ! -e @frozen@ ] || echo 'frozen yes'
            size=$(cat @sizeFile@ 2> /dev/null) && echo "size $size"
            @ready@exit 0""")
        .with("unit", unit)
        .with("frozen", "/run/cairn/machines/" + layer.name() + ".freeze.stuck")
        .withShell("hypervisor", hypervisor.probe() + unbooted(layer, hypervisor))
        .with("seed", new VmPaths(layer).seed())
        .with("metaData", new VmPaths(layer).metaData())
        .with("sizeFile", new VmPaths(layer).size())
        .withShell("ready", ready(layer).map(ReadyState::probe).orElse(""))
        .text();
  }

  /** Skipped for an installer, which waits for user input. */
  private static String unbooted(VirtualMachine layer, Hypervisor hypervisor) {
    return VmImage.of(layer.image()) instanceof VmImage.Installer
        ? ""
        : "\n" + UNBOOTED + hypervisor.unbooted();
  }

  /** The test for {@code ready}, run on the node; without a host it asks the VM's address. */
  static Optional<String> ready(VirtualMachine layer) {
    return layer
        .ready()
        .map(
            ready ->
                layer
                    .address()
                    .filter(_ -> ready.endpoint().flatMap(Endpoint::host).isEmpty())
                    .flatMap(own -> ReadinessProbe.remote(ready, own.address()))
                    .orElseGet(() -> ReadinessProbe.test(ready)));
  }

  // blkid(8) with --probe reads the device, not its cache. Reading a resource whose I/O is
  // suspended blocks forever. A resource's minor number is known only from its resource file, so
  // all are probed
  private static String disks(List<VirtualMachine> layers, Cluster cluster, NodeName node) {
    String devices =
        layers.stream()
            .filter(layer -> !(cluster.lowerLayers(layer).getFirst() instanceof FileSystem))
            .map(layer -> Probe.word(new VmDisks(layer, cluster).boot(node), node, cluster))
            .filter(word -> !word.equals("''"))
            .distinct()
            .collect(Collectors.joining(" "));
    return """
        for device in /dev/drbd[0-9]* %s; do
          [ -b "$device" ] || continue
          echo "device $device"
          if grep -q -s "^ *${device#/dev/drbd}: .* s.....$" /proc/drbd || ! { true < "$device"; } 2> /dev/null; then
            echo closed
          else
            if cmp --silent --bytes=512 "$device" /dev/zero; then
              echo zeros
              ! head -c 4096 "$device" | grep -q -a %s || echo begun
            fi
            blkid --probe --output export -- "$device" 2> /dev/null | grep -E '^(PTTYPE|TYPE)='
          fi
        done
        exit 0"""
        .formatted(devices, Shell.quote(DiskImages.MARK));
  }

  static List<VirtualMachine> only(List<Layer> layers) {
    return layers.stream()
        .filter(VirtualMachine.class::isInstance)
        .map(VirtualMachine.class::cast)
        .toList();
  }
}
