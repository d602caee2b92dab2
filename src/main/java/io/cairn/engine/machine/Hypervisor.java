package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The hypervisor of a VM: the commands that define, start, stop and query it. */
sealed interface Hypervisor permits Libvirt, Xen {
  /** The hypervisor of that VM. */
  static Hypervisor of(VirtualMachine layer, Cluster cluster) {
    return switch (layer.by()) {
      case KVM -> new Libvirt(layer, cluster);
      case XEN -> new Xen(layer, cluster);
    };
  }

  /** The name of the toolstack, for messages. */
  String keeper();

  /**
   * The script that the VM's unit runs: start, stop, try-stop, shut-down, end, hold and let-go,
   * each with the VM's name.
   */
  ManagedFile script();

  /** The path of the VM's definition. */
  String path();

  /** The definition, for that node and its facts. */
  ManagedFile definition(NodeName node, VmFacts seen, Context context);

  /** Loads the definition, unless the hypervisor reads it at each start. */
  List<Command> define();

  /** Disables autostart, which would ignore on which node the disk is active. */
  Command startNothing();

  /** No other VM on the node has the name. */
  Guard isNoOther();

  /** Shell that undefines the stopped VM. */
  String forget();

  /** The command for the user to rename a foreign VM of the same name. */
  String renaming();

  /**
   * Shell that sets {@code state} to {@code running} or {@code paused}, and to anything else if the
   * VM is off.
   */
  String state();

  /**
   * Shell that prints what {@link VmFacts} reads: {@code defined ID}, {@code autostart yes}, {@code
   * processor yes}, {@code state WORD}; for KVM {@code cpu CHECKSUM}, and of further disks {@code
   * serial NAME} and {@code size-TARGET BYTES}; for Xen {@code hvm no}, {@code image local}.
   */
  String probe();

  /** Shell to follow {@link #probe}: if the VM runs, it calls a function of unbooted.sh. */
  String unbooted();

  /** Whether a VM can be started on a node with these facts. */
  boolean isReady(VmFacts seen);

  /** The status text for a node whose probe did not print {@code processor yes}. */
  String withoutProcessor();

  /**
   * Shell that notifies a running VM that a disk has grown; empty if it notices that itself.
   *
   * @param target the disk's name in the definition, as in {@code vda}
   * @param printSize a command that prints the new size in bytes
   */
  Optional<String> enlarge(String target, String printSize);

  /** The units that the VM's unit is ordered after, besides those of its disk. */
  List<String> after();

  /** The unit's lines that start and monitor the VM. */
  String service();
}
