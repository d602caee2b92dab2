package io.cairn.graph;

import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/** A container or VM, with its own network and address. */
public sealed interface Guest extends Timed permits Lxc, VirtualMachine {
  /** The network whose bridge it connects to. */
  Optional<NetworkName> network();

  /** Its address with prefix length in that network. */
  Optional<Subnet> address();

  /** A VM's memory, or a container's limit. */
  default Optional<Size> declaredMemory() {
    return switch (this) {
      case Lxc container -> container.memory();
      case VirtualMachine vm -> Optional.of(vm.memory());
    };
  }

  /** All its NICs, that one first. */
  default List<GuestNic> nics() {
    return network().map(name -> new GuestNic(name, address(), Optional.empty(), true)).stream()
        .toList();
  }

  @Override
  default Optional<String> label() {
    return address().map(Subnet::shortText);
  }
}
