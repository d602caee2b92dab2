package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.unit.Size;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The reasons why a VM cannot be migrated live; each is a clause that follows "because". */
public final class MigrationObstacles {
  private static final String QEMU = "qemu-system-x86";

  private MigrationObstacles() {}

  /** The resource on which the VM can be migrated, as far as the cluster file decides. */
  static Optional<Drbd> resource(VirtualMachine vm, Cluster cluster) {
    return cluster
        .mobility(vm)
        .resource()
        .filter(resource -> declared(vm, resource, cluster).isEmpty());
  }

  /** The first obstacle in the cluster file. */
  public static Optional<String> declared(VirtualMachine vm, Drbd resource, Cluster cluster) {
    List<NodeName> nodes = cluster.nodesOf(resource);
    if (!(Hypervisor.of(vm, cluster) instanceof Libvirt)) {
      return Optional.of("only KVM guests are migrated");
    }
    // the target would store the TPM's state while the source still runs (QEMU,
    // tpm_emulator_post_load)
    if (vm.hardware().hasTpm()) {
      return Optional.of("it has a TPM");
    }
    if (!vm.volumes().isDedicated() && !VmDisks.further(vm, cluster).isEmpty()) {
      return Optional.of("it has several disks");
    }
    List<Layer> own = cluster.downFrom(vm);
    if (vm.volumes().isDedicated()
        ? !own.containsAll(cluster.upFrom(resource))
        : !cluster.upFrom(resource).equals(List.of(resource, vm))) {
      return Optional.of("it is not the only layer over " + resource.name());
    }
    if (nodes.size() != 2
        || resource.isShared()
        || cluster.downFrom(resource).stream().filter(Drbd.class::isInstance).count() > 1) {
      return Optional.of(resource.name() + " is stacked or dual-primary");
    }
    // drbd.conf-8.4(5), allow-two-primaries
    if (resource.options().protocol().between(nodes.getFirst(), nodes.getLast())
        != DrbdOptions.Protocol.C) {
      return Optional.of(resource.name() + " does not use protocol C");
    }
    boolean isYieldedTo =
        nodes.stream().anyMatch(node -> !cluster.yieldingTo(resource, node).isEmpty());
    return isYieldedTo || cluster.yieldsTo(vm).isPresent()
        ? Optional.of("it yields to another layer, or another layer yields to it")
        : Optional.empty();
  }

  /** The first obstacle on the two nodes, which have both answered. */
  public static Optional<String> observed(
      VirtualMachine vm, NodeName from, NodeName to, Context context) {
    NodeFacts source = context.facts(from).orElseThrow();
    NodeFacts target = context.facts(to).orElseThrow();
    VmFacts here = VmFacts.of(vm, source);
    VmFacts there = VmFacts.of(vm, target);
    if (!here.isRunning()) {
      return Optional.of("it is not running");
    }
    // libvirt, "Domain XML format", host-passthrough: on another CPU the guest may crash later
    if (here.hasProcessor() && (!there.hasProcessor() || !here.cpu().equals(there.cpu()))) {
      return Optional.of("%s and %s differ in CPU model or features".formatted(from, to));
    }
    // a VM's machine type is the newest of the QEMU release that defined it
    return target.system().packages().containsKey(QEMU)
            && Arrays.compare(qemuRelease(target), qemuRelease(source)) < 0
        ? Optional.of("%s has an older QEMU than %s".formatted(to, from))
        : Optional.empty();
  }

  /** The first obstacle of this VM that {@code cairn apply} removes. */
  public static Optional<String> unapplied(
      VirtualMachine vm, NodeName from, NodeName to, Context context) {
    return Stream.of(from, to)
        .flatMap(node -> missingPackage(vm, node, context).stream())
        .findFirst()
        .or(() -> undefined(vm, to, context))
        .or(() -> otherDefinition(vm, from, to, context))
        .or(() -> grownDisk(vm, from, context));
  }

  /** The unit and its script may be those of an earlier version. */
  private static Optional<String> undefined(VirtualMachine vm, NodeName node, Context context) {
    NodeFacts facts = context.facts(node).orElseThrow();
    VmFacts seen = VmFacts.of(vm, facts);
    boolean isDefined =
        seen.id().equals(Optional.of(new VmPaths(vm).id(context.cluster())))
            && (seen.hasSeed() || vm.cloudInit().isEmpty())
            && Stream.of(LibvirtScript.PATH, VmUnit.file(vm, context.cluster()).path())
                .allMatch(path -> facts.file(path).found().isPresent());
    return isDefined ? Optional.empty() : Optional.of("it is not defined on " + node);
  }

  /** The target records its own definition as that of the VM, which would hide a due restart. */
  private static Optional<String> otherDefinition(
      VirtualMachine vm, NodeName from, NodeName to, Context context) {
    NodeFacts source = context.facts(from).orElseThrow();
    NodeFacts target = context.facts(to).orElseThrow();
    Optional<String> running = source.file(new VmPaths(vm).started()).found();
    Optional<String> awaited = target.file(new Libvirt(vm, context.cluster()).path()).found();
    // the declared definitions differ if only one node has KVM
    boolean isApplied =
        new VmPlanner(vm, from, context, source).isAsDeclared()
            && new VmPlanner(vm, to, context, target).isAsDeclared();
    return isApplied || (running.isPresent() && running.equals(awaited))
        ? Optional.empty()
        : Optional.of("it is running with another definition than %s has".formatted(to));
  }

  /** Likewise the target records the size of the device as the size that the guest sees. */
  private static Optional<String> grownDisk(VirtualMachine vm, NodeName node, Context context) {
    VmFacts seen = VmFacts.of(vm, context.facts(node).orElseThrow());
    boolean hasGrown =
        isLarger(context.size(new VmDisks(vm, context.cluster()).boot(node), node), seen.size())
            || FurtherDisk.of(vm, node, context).stream()
                .anyMatch(
                    disk ->
                        isLarger(
                            context.size(new Below.OnLayer(disk.volume()), node),
                            Optional.ofNullable(seen.furtherSizes().get(disk.target()))));
    return hasGrown
        ? Optional.of("it has not been notified that its disk has grown")
        : Optional.empty();
  }

  private static boolean isLarger(Optional<Size> device, Optional<Size> seen) {
    return device.isPresent() && seen.isPresent() && device.get().compareTo(seen.get()) > 0;
  }

  private static Optional<String> missingPackage(
      VirtualMachine vm, NodeName node, Context context) {
    NodeFacts facts = context.facts(node).orElseThrow();
    return Libvirt.packages(vm).stream()
        .filter(name -> !facts.system().packages().containsKey(name))
        .findFirst()
        .map(name -> "%s lacks the package %s".formatted(node, name));
  }

  /** Major and minor number, from a package version such as {@code 1:10.0.13+ds-0+deb13u1}. */
  private static int[] qemuRelease(NodeFacts facts) {
    String version = facts.system().packages().getOrDefault(QEMU, "");
    return Arrays.stream(version.replaceFirst("^\\d+:", "").split("\\D+"))
        .filter(number -> number.matches("\\d{1,9}"))
        .limit(2)
        .mapToInt(Integer::parseInt)
        .toArray();
  }
}
