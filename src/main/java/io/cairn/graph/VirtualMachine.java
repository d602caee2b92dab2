package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.policy.Rehearsal;
import io.cairn.graph.unit.Plural;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A virtual machine. Its disks are the devices below ({@link VmDisks}), or a file in a file system.
 *
 * @param by the hypervisor
 * @param image {@code distribution/release}, or the absolute path of a disk image on the node
 * @param cloudInit empty if the VM gets no seed
 * @param size the virtual size of a disk file; that of the image if omitted
 * @param network the network whose bridge it connects to
 * @param address its address with prefix length in that network
 * @param ready the readiness check, run from the node
 */
public record VirtualMachine(
    LayerName name,
    Below over,
    VmType by,
    VmHardware hardware,
    String image,
    VmVolumes volumes,
    Optional<FirstBoot> cloudInit,
    Optional<Size> size,
    Size memory,
    int cpus,
    Optional<NetworkName> network,
    Optional<Subnet> address,
    List<GuestNic> furtherNics,
    Optional<Readiness> ready,
    Timeouts timeouts,
    Optional<LayerName> yields,
    Optional<Rehearsal> rehearsal)
    implements Guest {
  public VirtualMachine {
    furtherNics = List.copyOf(furtherNics);
  }

  @Override
  public List<GuestNic> nics() {
    return Stream.concat(
            network.map(name -> new GuestNic(name, address, hardware.mac(), true)).stream(),
            furtherNics.stream())
        .toList();
  }

  /** Whether that value of {@code image} is an installer's CD. */
  public static boolean isInstaller(String image) {
    return image.toLowerCase(Locale.ROOT).endsWith(".iso");
  }

  @Override
  public List<String> properties() {
    return List.of(image, memory + " of memory", Plural.of(cpus, "processor"));
  }

  @Override
  public String type() {
    return by.word();
  }
}
