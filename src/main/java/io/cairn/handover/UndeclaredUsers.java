package io.cairn.handover;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.VolumeGroup;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.GuestDisk;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks that no volume, mount or guest outside the file depends on the adopted storage. */
record UndeclaredUsers(Context context, ForeignNode node) {
  List<Finding> findings() {
    ForeignCluster alone = new ForeignCluster(List.of(node.server()));
    return Stream.of(layers(VolumeGroup.class).flatMap(this::volumes), mounts(alone), guests(alone))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  private <T extends Layer> Stream<T> layers(Class<T> type) {
    return context.cluster().bottomUpOn(node.name()).stream()
        .filter(type::isInstance)
        .map(type::cast);
  }

  private boolean isDeclared(Optional<DrbdConf.Resource> resource) {
    return resource.stream()
        .anyMatch(it -> layers(Drbd.class).anyMatch(drbd -> drbd.name().text().equals(it.name())));
  }

  /** Cairn turns autoactivation off for its own groups, so a root volume would not come up. */
  private Stream<Finding> volumes(VolumeGroup group) {
    if (group.isExisting() || context.cluster().mobility(group).resource().isPresent()) {
      return Stream.empty();
    }
    List<String> declared =
        new VgLayers(group, context.cluster())
            .at(node.name()).all().stream().map(it -> it.name().text()).toList();
    return node.server().volumes(group.name().text()).stream()
        .filter(volume -> !declared.contains(volume.name()))
        .map(
            volume ->
                HandOverRules.refusal(
                    Location.on(node.name(), group.name()),
                    "the undeclared logical volume " + volume.name(),
                    "Write 'existing: true' on the volume group, so that it stays yours."));
  }

  /** An undeclared mount keeps DRBD from being demoted. */
  private Stream<Finding> mounts(ForeignCluster alone) {
    boolean bindsRecords =
        NfsHandOver.of(context, node).filter(NfsHandOver::bindsRecords).isPresent();
    return node.facts().mounts().all().stream()
        .filter(mount -> isDeclared(alone.resourceBelow(mount.source())))
        .filter(mount -> !(bindsRecords && mount.target().equals(NfsHandOver.RECORDS)))
        .filter(
            mount -> layers(FileSystem.class).noneMatch(it -> it.mount().equals(mount.target())))
        .map(
            mount ->
                HandOverRules.refusal(
                    Location.on(node.name(), mount.target()),
                    "an undeclared mount of replicated storage",
                    "Declare the file system, or unmount it."));
  }

  private Stream<Finding> guests(ForeignCluster alone) {
    return node.server().guestDisks().stream()
        .filter(disk -> isDeclared(alone.resourceHolding(disk.path())))
        .flatMap(disk -> guest(disk).stream());
  }

  private Optional<Finding> guest(GuestDisk disk) {
    Location where = Location.on(node.name(), disk.title());
    if (disk.startsAtBoot()) {
      return Optional.of(
          HandOverRules.refusal(
              where,
              "autostart, with its data on DRBD",
              "Turn its autostart off: lxc.start.auto = 0, or virsh autostart --disable."));
    }
    return disk.isRunning() && layers(Service.class).noneMatch(disk::isDescribedBy)
        ? Optional.of(
            HandOverRules.refusal(
                where,
                "an undeclared guest that runs on replicated storage",
                disk.service()
                    .map(
                        it ->
                            "Declare a service with 'unit: "
                                + it.name()
                                + ".service', or stop the container.")
                    .orElse(
                        "Shut the VM down. After the hand-over, declare a service whose unit starts and stops it.")))
        : Optional.empty();
  }
}
