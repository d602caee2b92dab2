package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of an array with {@code existing: true} on one node. */
record ExistingArrayRules(ExistingLayer layer, NodeName node, NodeFacts facts, Context context) {
  List<Finding> findings(MdArray array) {
    return Stream.of(
            differs(array),
            ForeignArrays.degraded(array, node, facts, context.cluster()),
            unlisted(array))
        .flatMap(Optional::stream)
        .toList();
  }

  Finding notFound(List<MdArray> arrays) {
    List<String> running = arrays.stream().filter(MdArray::isStarted).map(MdArray::path).toList();
    return Finding.error(Code.RAID_EXISTING_NOT_FOUND)
        .at(Location.on(node, layer.name()))
        .saw(
            running.isEmpty() ? "no running array" : String.join(", ", running),
            "a running " + context.device(layer, node))
        .because(
            "Cairn does not create or start an array that has 'existing: true'.",
            "Give the layer the name of the array, or list the nodes that have it in 'nodes'. If a reboot"
                + " has renamed the array, as to md127, list it in mdadm.conf, run 'update-initramfs -u' and reboot. On "
                + node
                + ":\n  mdadm --detail --scan");
  }

  /** A declared member may be missing or faulty; a working member may not be undeclared. */
  private Optional<Finding> differs(MdArray array) {
    List<DevicePath> declared = context.devicesBelow(layer, node);
    List<String> found =
        declared.stream()
            .flatMap(path -> facts.blocks().at(path).stream())
            .map(BlockDevices.Device::path)
            .toList();
    List<String> working =
        array.members().stream()
            .filter(member -> !member.isFaulty())
            .map(MdArray.Member::path)
            .toList();
    if (array.level().equals(layer.type()) && (declared.isEmpty() || found.containsAll(working))) {
      return Optional.empty();
    }
    String members = declared.stream().map(DevicePath::text).collect(Collectors.joining(", "));
    return Optional.of(
        Finding.error(Code.RAID_EXISTING_DIFFERS)
            .at(Location.on(node, layer.name()))
            .saw(
                array.level() + " of " + String.join(", ", working),
                layer.type() + (declared.isEmpty() ? "" : " of " + members))
            .because(
                "This may be another array than the one that the file means.",
                "Declare the array's level, and its current members or no 'over'. On "
                    + node
                    + ":\n  mdadm --detail "
                    + array.path()));
  }

  /** Without an ARRAY line, the name depends on the homehost (mdadm(8), "Auto Assembly"). */
  private Optional<Finding> unlisted(MdArray array) {
    boolean isBuiltOn = context.above(layer, node).stream().anyMatch(upper -> !upper.isExisting());
    return array
        .uuid()
        .filter(uuid -> isBuiltOn && !MdadmConf.of(facts).lists(uuid))
        .map(
            uuid ->
                Finding.warning(Code.RAID_EXISTING_UNLISTED)
                    .at(Location.on(node, layer.name()))
                    .saw("no ARRAY line with UUID=" + uuid, "one in " + RaidProbes.CONFIG)
                    .because(
                        "The array may get another name at the next boot, and the layers over it would not start.",
                        "Add the line that this prints to mdadm.conf, then run 'update-initramfs -u'. On "
                            + node
                            + ":\n  mdadm --detail --brief "
                            + array.path()));
  }
}
