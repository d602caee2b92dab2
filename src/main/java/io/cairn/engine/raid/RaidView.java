package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Below;
import io.cairn.graph.Raid;
import io.cairn.graph.name.ArrayName;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One array on one node, as declared and as observed. */
record RaidView(
    Raid layer, NodeName node, RaidFacts facts, List<Member> members, DevicePath device) {
  RaidView {
    members = List.copyOf(members);
  }

  /**
   * A declared member.
   *
   * @param found the device, if it exists
   */
  record Member(
      Below.Backing backing, DevicePath path, Optional<Device> found, MemberContent content) {
    /** Whether the member is a physical disk, not a device that a lower layer creates. */
    boolean isDisk() {
      return backing instanceof Below.OnDisk;
    }

    /** The member is the surveyed device, unused and blank. */
    List<Guard> isSeenAndBlank() {
      List<Guard> guards = new ArrayList<>();
      found
          .map(Device::size)
          .ifPresent(size -> guards.add(BlankDevice.isOfSize(path, "a device", size)));
      guards.addAll(
          List.of(BlankDevice.isUnused(path), Guard.isClosed(path), BlankDevice.isBlank(path)));
      return guards;
    }
  }

  static RaidView of(Raid layer, NodeName node, Context context, RaidFacts facts) {
    List<Member> members = new ArrayList<>();
    for (Below.Backing backing : context.cluster().allBelow(layer, node)) {
      DevicePath path = context.device(backing, node);
      members.add(
          new Member(backing, path, facts.node().blocks().at(path), facts.content(path.text())));
    }
    DevicePath device = DeviceNames.of(layer, node, context.cluster()).orElseThrow();
    return new RaidView(layer, node, facts, members, device);
  }

  /** The name in the superblocks. */
  String fullName() {
    return DeviceNames.array(layer.name(), node);
  }

  /** The array's name below /dev/md. */
  String localName() {
    return ArrayName.of(layer.name().text());
  }

  /** The array of that name, started or not, including one that Cairn did not create. */
  Optional<MdArray> named() {
    return facts.arrays().stream()
        .filter(array -> array.name().equals(Optional.of(fullName())))
        .findFirst();
  }

  /** The declared array: it has that name, and only declared devices as working members. */
  Optional<MdArray> array() {
    return named().filter(this::isOfDeclaredMembers);
  }

  /**
   * A running array of declared members that has lost its name, because mdadm can no longer read
   * any superblock. An array with 0.90 metadata never had a name, and is healthy.
   */
  Optional<MdArray> unreadable() {
    if (members.stream().anyMatch(m -> m.content() instanceof MemberContent.Superblock)) {
      return Optional.empty();
    }
    return facts.arrays().stream()
        .filter(array -> array.name().isEmpty() && !array.members().isEmpty())
        .filter(array -> array.members().stream().allMatch(each -> isDeclared(each.path())))
        .findFirst();
  }

  private boolean isDeclared(String kernelPath) {
    return !declaredName(kernelPath).equals(kernelPath);
  }

  private boolean isOfDeclaredMembers(MdArray array) {
    Set<String> declared = new HashSet<>();
    members.forEach(member -> member.found().ifPresent(device -> declared.add(device.path())));
    // a faulty member may have been replaced in the cluster file
    return array.members().stream()
        .filter(member -> !member.isFaulty())
        .allMatch(member -> declared.contains(member.path()));
  }

  /** Whether the declared member is missing from the array, or faulty. */
  boolean isLost(Member member, MdArray array) {
    return array.members().stream()
        .filter(each -> !each.isFaulty())
        .noneMatch(
            each -> member.found().filter(device -> device.path().equals(each.path())).isPresent());
  }

  /**
   * The declared name of the member with that kernel path, which identifies the disk to replace.
   */
  String declaredName(String kernelPath) {
    return members.stream()
        .filter(member -> member.found().filter(d -> d.path().equals(kernelPath)).isPresent())
        .map(member -> member.path().text())
        .findFirst()
        .orElse(kernelPath);
  }

  /** The members with a superblock of any array of this name. */
  List<Member> carriers() {
    return members.stream()
        .filter(
            member ->
                member.content() instanceof MemberContent.Superblock(var name, _)
                    && name.equals(fullName()))
        .toList();
  }

  /** The UUIDs of the arrays of that name on the members; more than one means mixed members. */
  Set<String> identities() {
    Set<String> identities = new HashSet<>();
    carriers()
        .forEach(
            member -> {
              if (member.content() instanceof MemberContent.Superblock(_, var uuid)) {
                identities.add(uuid);
              }
            });
    return identities;
  }

  /**
   * Whether the creation was interrupted: the array was never used, and either lacks members or was
   * never started. Each member must be blank or have the array's superblock.
   */
  boolean isHalfMade() {
    boolean lacks =
        array().map(found -> found.missing() > 0 || !found.isStarted()).orElse(named().isEmpty());
    return isMarkedAsBeingMade()
        && identities().size() == 1
        && (carriers().size() < members.size() || array().filter(a -> !a.isStarted()).isPresent())
        && lacks
        && members.stream()
            .allMatch(m -> carriers().contains(m) || m.content() instanceof MemberContent.Blank);
  }

  /**
   * Whether the assembly was interrupted: the kernel has every declared member, and the array was
   * never started. An array that lacks members is another case.
   */
  boolean isAssembledHalfway() {
    return array()
        .filter(a -> !a.isStarted() && a.members().size() == members.size())
        .filter(_ -> carriers().size() == members.size() && identities().size() == 1)
        .isPresent();
  }

  /** Whether the creation marker exists. */
  boolean isMarkedAsBeingMade() {
    return facts.node().file(RaidProbes.making(layer)).found().isPresent();
  }

  /** The members whose wipe was interrupted: the superblock is gone, but later data may remain. */
  List<Member> halfWiped() {
    return members.stream()
        .filter(member -> member.content() instanceof MemberContent.Blank)
        .filter(this::wasBeingWiped)
        .toList();
  }

  /** Whether the wipe marker lists that member. */
  boolean wasBeingWiped(Member member) {
    return RaidProbes.wiping(layer).isOn(member.path(), facts.node());
  }

  /** Whether neither the array nor any superblock of it exists. */
  boolean isNew() {
    return named().isEmpty() && carriers().isEmpty() && unreadable().isEmpty();
  }
}
