package io.cairn.engine.machine;

import io.cairn.contract.Activatable;
import io.cairn.contract.Context;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.GuestEngine;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.Quiescable;
import io.cairn.contract.QuiesceHooks;
import io.cairn.contract.RehearsalCommands;
import io.cairn.contract.Requirements;
import io.cairn.contract.Workload;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.XenMemory;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for virtual machines. */
public final class VmEngine
    implements Activatable, Workload, GuestEngine, Quiescable, Monitored, FailbackCheck.Source {
  @Override
  public String name() {
    return "kvm";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof VirtualMachine;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    // genisoimage packs the cloud-init seed; the last two fetch images
    List<String> images = List.of("qemu-utils", "genisoimage", "wget", "ca-certificates");
    return switch (machine(layer).by()) {
      // tun is for the VM's NIC; kvm is not required, since it
      // fails to load without VT-x or AMD-V
      case KVM -> needs(images, Libvirt.packages(machine(layer)), "tun");
      case XEN ->
          needs(images, List.of("xen-system-amd64", "grub-xen-host"), "xen-blkback", "xen-netback");
    };
  }

  private static Requirements needs(List<String> images, List<String> packages, String... modules) {
    return new Requirements(
        Stream.concat(packages.stream(), images.stream()).toList(), List.of(modules));
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new VmGuide(machine(layer), cluster);
  }

  /**
   * Empty for a disk file on Btrfs, which cannot be snapshotted apart from the files next to it.
   */
  @Override
  public Optional<Layer> snapshotSource(Layer layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .filter(
            below ->
                !(below instanceof FileSystem files && files.format() == FileSystemFormat.BTRFS))
        .findFirst();
  }

  @Override
  public Optional<HealthCheck> healthCheck(Layer layer, NodeName node, Cluster cluster) {
    VirtualMachine machine = machine(layer);
    return VmProbes.ready(machine).map(test -> ReadinessProbe.healthCheck(machine, test, cluster));
  }

  @Override
  public List<FailbackCheck> failbackChecks(List<Layer> moving, NodeName node, Cluster cluster) {
    return moving.stream()
            .anyMatch(
                layer ->
                    layer instanceof VirtualMachine vm && Hypervisor.of(vm, cluster) instanceof Xen)
        ? List.of(
            new FailbackCheck(
                List.of(Code.KVM_BOOTED_WITHOUT_XEN, Code.HA_NEEDS_REBOOT),
                "grep -q control_d /proc/xen/capabilities || echo 'Xen does not run'"))
        : List.of();
  }

  @Override
  public boolean awaitsReboot(Layer layer, NodeName node, Context context) {
    VirtualMachine machine = machine(layer);
    return context
        .facts(node)
        .filter(
            facts -> !Hypervisor.of(machine, context.cluster()).isReady(VmFacts.of(machine, facts)))
        .isPresent();
  }

  @Override
  public boolean isUp(Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .filter(facts -> VmFacts.of(machine(layer), facts).isUp())
        .isPresent();
  }

  @Override
  public Optional<XenMemory> xenMemory(Layer layer, NodeFacts facts) {
    return facts
        .reply(VmProbes.machine(machine(layer)))
        .flatMap(reply -> XenMemory.parse(reply.out().lines().toList()));
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return VmProbes.of(cluster, node);
  }

  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    List<NodeName> peers =
        VmProbes.only(cluster.bottomUpOn(node)).stream()
            .flatMap(vm -> MigrationObstacles.resource(vm, cluster).stream())
            .flatMap(resource -> cluster.nodesOf(resource).stream())
            .toList();
    int port = LiveMigration.PORT;
    return peers.isEmpty()
        ? List.of()
        : List.of(
            FirewallPorts.toNodes(
                PortPurpose.LIVE_MIGRATION.label(),
                FirewallPorts.Transport.TCP,
                port,
                port,
                peers,
                cluster));
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(
        node ->
            context.facts(node).stream()
                .flatMap(facts -> plan(node, facts, context).stream())
                .toList());
  }

  private static List<Step> plan(NodeName node, NodeFacts facts, Context context) {
    List<Step> steps = new ArrayList<>();
    if (VmRestoreCheck.isOn(node, context.cluster())) {
      VmRestoreCheck.install(node, facts).ifPresent(steps::add);
    }
    for (VirtualMachine layer : VmProbes.only(context.cluster().bottomUpOn(node))) {
      steps.addAll(new VmPlanner(layer, node, context, facts).steps());
    }
    return steps;
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return new VmRemoval(machine(layer), context).steps();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(new VmLifecycle(machine(layer), node, context).start("the VM is not running"));
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(new VmLifecycle(machine(layer), node, context).stop("the VM is running"));
  }

  @Override
  public Optional<String> files(Layer layer, Context context) {
    return context.cluster().lowerLayers(layer).getFirst() instanceof FileSystem below
        ? Optional.of(FileDisk.path(machine(layer), below))
        : Optional.empty();
  }

  @Override
  public Optional<String> restoreCheck(Layer layer, String copy, Context context) {
    return VmRestoreCheck.run(machine(layer), copy, files(layer, context));
  }

  /** QEMU ends with the script that has started it. */
  @Override
  public Optional<RehearsalCommands> rehearsal(
      Layer layer, String copy, NodeName node, Context context) {
    return restoreCheck(layer, copy, context).map(start -> new RehearsalCommands(start, "true"));
  }

  @Override
  public Optional<QuiesceHooks> quiesceHooks(Layer layer, NodeName node, Context context) {
    return Optional.of(new VmLifecycle(machine(layer), node, context).still());
  }

  @Override
  public List<LayerState> states(Context context) {
    return VmProbes.only(context.cluster().bottomUp()).stream()
        .flatMap(layer -> new VmStates(layer, context).all().stream())
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return VmProbes.only(context.cluster().bottomUp()).stream()
        .flatMap(
            layer ->
                Stream.of(
                        VmRules.of(layer, context),
                        VmRules.warnings(layer, context),
                        new DiskListRules(layer, context).all())
                    .flatMap(List::stream))
        .distinct()
        .toList();
  }

  private static VirtualMachine machine(Layer layer) {
    if (layer instanceof VirtualMachine machine) {
      return machine;
    }
    throw new IllegalArgumentException("This is a bug in Cairn: no machine: " + layer.name());
  }
}
