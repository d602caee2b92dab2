package io.cairn.proposal;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.storage.DrbdSetting;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.ResourceGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The layers for each group of resources: DRBD, file systems, floating IPs and services. */
record StackLayers(FileDraft draft, DrbdConf drbd, List<String> nodes, Surroundings surroundings) {
  private static final Set<String> FORMATS = Set.of("ext4", "xfs", "btrfs");

  /** The init script names that are also valid systemd unit names. */
  private static final Pattern UNIT = Pattern.compile("[A-Za-z0-9][A-Za-z0-9:_.@-]{0,200}");

  /** The options that become keys of the layer. */
  private static final Set<String> CARRIED = Set.of("protocol", "rate", "resync-rate");

  /** The node's address in the first resource that has one for it. */
  static Optional<IpAddress> address(DrbdConf drbd, String node) {
    return drbd.resources().values().stream()
        .flatMap(resource -> Stream.ofNullable(resource.replicas().get(node)))
        .flatMap(replica -> IpAddress.parse(replica.address()).stream())
        .findFirst();
  }

  /**
   * Adds the layers of a group.
   *
   * @param resources its DRBD resources, whose names are claimed already
   */
  void add(ResourceGroup group, List<DrbdConf.Resource> resources) {
    resources.forEach(resource -> replicated(resource, group));
    List<String> names = resources.stream().map(DrbdConf.Resource::name).toList();
    surroundings.addVolumeGroups(names, group);
    Map<String, String> mounted = new LinkedHashMap<>();
    for (ManagedResource.Mount mount : group.all(ManagedResource.Mount.class)) {
      fileSystem(mount, names, group)
          .ifPresent(layer -> mounted.put(layer, mount.directory().replaceFirst("/+$", "")));
    }
    List<String> data = mounted.isEmpty() ? names : List.copyOf(mounted.keySet());
    List<String> addresses = new ArrayList<>();
    for (ManagedResource.FloatingIp ip : group.all(ManagedResource.FloatingIp.class)) {
      floatingIp(ip, data.stream().limit(1).toList(), group).ifPresent(addresses::add);
    }
    new ExportLayers(draft, group, mounted, addresses).add();
    List<String> needed = new ArrayList<>(data);
    needed.addAll(addresses);
    // each service starts after the one before it
    for (ManagedResource.SystemService service : group.all(ManagedResource.SystemService.class)) {
      service(service, needed, group).ifPresent(needed::add);
    }
    group.all(ManagedResource.Other.class).forEach(other -> draft.leave(other.source()));
  }

  private void replicated(DrbdConf.Resource resource, ResourceGroup group) {
    SequencedMap<NodeName, List<String>> over = new LinkedHashMap<>();
    for (String node : drbd.nodes(resource)) {
      String below =
          Optional.ofNullable(resource.replicas().get(node))
              .map(replica -> surroundings.backing(node, replica.disk()))
              .orElseGet(() -> YamlScalars.text(resource.stacked().orElseThrow().lower()));
      over.put(new NodeName(node), List.of(below));
    }
    draft.layers.add(
        resource.name(),
        group.source(),
        "type: drbd",
        "over: " + new PerNodeValue(over),
        isMetadataCarried(resource) ? "metadata: " + metadata(resource) : "",
        over.size() < nodes.size() ? "nodes: " + over.keySet() : "",
        group.node().filter(drbd.nodes(resource)::contains).map("prefer: "::concat).orElse(""),
        resource
            .stacked()
            .map(it -> "address: " + YamlScalars.text(it.replica().address()))
            .orElse(""),
        resource
            .option("protocol")
            .filter(it -> it.matches("[AB]"))
            .map("protocol: "::concat)
            .orElse(""),
        rate(resource).map("rate: "::concat).orElse(""),
        options(resource));
    leaveRest(resource);
  }

  private boolean isMetadataCarried(DrbdConf.Resource resource) {
    return resource.hasMetadataDevices()
        && drbd.resources().values().stream()
            .flatMap(other -> other.stacked().stream())
            .noneMatch(upper -> upper.lower().equals(resource.name()));
  }

  private PerNodeValue metadata(DrbdConf.Resource resource) {
    SequencedMap<NodeName, List<String>> devices = new LinkedHashMap<>();
    resource
        .replicas()
        .forEach(
            (node, replica) ->
                devices.put(
                    new NodeName(node), List.of(surroundings.backing(node, replica.metadata()))));
    return new PerNodeValue(devices);
  }

  private static String options(DrbdConf.Resource resource) {
    String all =
        resource.options().entrySet().stream()
            .flatMap(option -> setting(option.getKey(), option.getValue()).stream())
            .collect(Collectors.joining(", "));
    return all.isEmpty() ? "" : "options: { " + all + " }";
  }

  /** The entry of {@code options}; empty if a cluster file cannot have that setting or value. */
  private static Optional<String> setting(String key, String value) {
    return DrbdSetting.of(key)
        .flatMap(it -> it.parse(value).map(it::text))
        .map(it -> key + ": " + it);
  }

  /** A rate without a unit is in KiB per second (drbd.conf-8.4(5)). */
  private static Optional<String> rate(DrbdConf.Resource resource) {
    return resource
        .option("resync-rate")
        .or(() -> resource.option("rate"))
        .map(rate -> rate.matches("\\d+") ? rate + "K" : rate.toUpperCase(Locale.ROOT))
        .flatMap(Size::parse)
        .map(Size::exactText);
  }

  private void leaveRest(DrbdConf.Resource resource) {
    List<String> rest = new ArrayList<>();
    resource
        .options()
        .forEach(
            (key, value) ->
                rest.add(
                    CARRIED.contains(key) || setting(key, value).isPresent()
                        ? ""
                        : key + " " + value));
    resource.replicas().values().stream()
        .map(DrbdConf.Replica::metadata)
        .filter(metadata -> !metadata.equals("internal") && !isMetadataCarried(resource))
        .forEach(metadata -> rest.add(metadata.isEmpty() ? "" : "meta-disk " + metadata));
    if (resource.volumes() > 1) {
      rest.add("all volumes but the first");
    }
    String text =
        rest.stream().filter(it -> !it.isEmpty()).distinct().collect(Collectors.joining("; "));
    if (!text.isEmpty()) {
      draft.leave("DRBD resource " + resource.name() + ": " + text);
    }
  }

  private Optional<String> fileSystem(
      ManagedResource.Mount mount, List<String> resources, ResourceGroup group) {
    Optional<String> below =
        surroundings
            .resource(mount.device())
            .filter(resources::contains)
            .or(() -> surroundings.volume(mount.device(), resources));
    if (below.isEmpty() || !mount.directory().startsWith("/")) {
      draft.leave(mount.source() + " (not on a DRBD resource of the same group)");
      return Optional.empty();
    }
    String format = mount.format().matches("|auto") ? surroundings.format(mount) : mount.format();
    if (format.matches("ext[23]")) {
      draft.leave(
          "%s is %s, and is written as ext4: convert it first (tune2fs(8))"
              .formatted(mount.directory(), format));
      format = "ext4";
    } else if (!FORMATS.contains(format)) {
      draft.leave("%s (the file system is %s)".formatted(mount.source(), format));
      return Optional.empty();
    }
    // these only tell mount(8) and systemd when to mount
    List<String> options =
        Stream.of(mount.options().split(","))
            .filter(option -> !option.matches("|defaults|noauto|auto|nofail|_netdev|x-systemd.*"))
            .map(YamlScalars::text)
            .toList();
    String name = draft.name(mount.directory().replaceFirst("/+$", "").replaceFirst(".*/", ""));
    draft.layers.add(
        name,
        group.source(),
        "type: " + format,
        "over: " + below.get(),
        "mount: " + YamlScalars.text(mount.directory()),
        options.isEmpty() ? "" : "options: " + options);
    return Optional.of(name);
  }

  private Optional<String> floatingIp(
      ManagedResource.FloatingIp ip, List<String> over, ResourceGroup group) {
    Optional<IpAddress> address = IpAddress.parse(ip.address());
    Optional<NetworkLines.Named> network = address.flatMap(it -> surroundings.network(it, ip));
    if (network.isEmpty()) {
      draft.leave(ip.source() + " (its network is unknown)");
      return Optional.empty();
    }
    String name = draft.name("ip");
    draft.layers.add(
        name,
        group.source(),
        "type: vip",
        over(over),
        "network: " + network.get().name(),
        "address: "
            + YamlScalars.text(address.orElseThrow() + "/" + network.get().subnet().prefix()));
    return Optional.of(name);
  }

  private Optional<String> service(
      ManagedResource.SystemService service, List<String> over, ResourceGroup group) {
    if (!UNIT.matcher(service.name()).matches()) {
      draft.leave(service.source());
      return Optional.empty();
    }
    if (service.hasSettings()) {
      draft.leave(
          "%s: its parameters; %s.service does not get them"
              .formatted(service.source(), service.name()));
    }
    String name = draft.name(service.name());
    draft.layers.add(
        name,
        group.source(),
        "type: service",
        over(over),
        "unit: " + YamlScalars.text(service.name() + ".service"),
        service.port().map(port -> "ready: " + port).orElse(""));
    return Optional.of(name);
  }

  private static String over(List<String> layers) {
    return layers.isEmpty() ? "" : "over: " + PerNodeValue.text(layers);
  }
}
