package io.cairn.proposal.foreign;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The resources of a drbd.conf(5), in the syntax of DRBD 8.0 to 9.
 *
 * @param resources by name, in file order
 */
public record DrbdConf(Map<String, Resource> resources) {
  /** The statements that locate a replica; all others are options. */
  private static final Set<String> LOCATING =
      Set.of("device", "disk", "meta-disk", "flexible-meta-disk", "address", "node-id", "host");

  /**
   * One resource.
   *
   * @param replicas by node; for a stacked resource, only those that are not stacked
   * @param options by name, whatever their section, including those of {@code common}; never the
   *     shared secret
   * @param volumes the number of its volumes; the replicas describe the first
   */
  public record Resource(
      String name,
      Map<String, Replica> replicas,
      Optional<Stacked> stacked,
      SortedMap<String, String> options,
      int volumes) {
    public Optional<String> option(String key) {
      return Optional.ofNullable(options.get(key));
    }

    /** Whether every replica has a metadata device of its own. */
    public boolean hasMetadataDevices() {
      return stacked.isEmpty()
          && replicas.size() == 2
          && replicas.values().stream().allMatch(it -> it.metadataDevice().isPresent());
    }

    /** Whether that path names the resource's device. */
    public boolean provides(String path) {
      return path.equals("/dev/drbd/by-res/" + name)
          || path.equals("/dev/drbd/by-res/" + name + "/0")
          || Stream.concat(replicas.values().stream(), stacked.stream().map(Stacked::replica))
              .anyMatch(replica -> !path.isEmpty() && replica.device().equals(path));
    }
  }

  /**
   * One host's part of a resource; a missing statement is an empty string.
   *
   * @param address without the port
   */
  public record Replica(String device, String disk, String metadata, String address, String port) {
    /** The device of external metadata, unless that has an index, as in {@code /dev/sda1[0]}. */
    public Optional<String> metadataDevice() {
      return Optional.of(metadata).filter(it -> it.startsWith("/") && !it.contains("["));
    }

    /** The backing disk, and the metadata device. */
    public Stream<String> devices() {
      return Stream.concat(Stream.of(disk), metadataDevice().stream());
    }

    public Optional<Integer> minor() {
      return Optional.of(device)
          .filter(path -> path.matches("/dev/drbd\\d{1,7}"))
          .map(path -> Integer.valueOf(path.substring("/dev/drbd".length())));
    }
  }

  /** A {@code stacked-on-top-of} section. */
  public record Stacked(String lower, Replica replica) {}

  public static DrbdConf parse(String text) {
    DrbdSection file = DrbdSection.parse(text);
    Map<String, Resource> resources = new LinkedHashMap<>();
    for (DrbdSection section : file.sections("resource")) {
      if (section.head().size() == 2) {
        resources.put(section.head().getLast(), resource(section, file.sections("common")));
      }
    }
    return new DrbdConf(resources);
  }

  /** The patterns of the file's {@code include} statements. */
  public static List<String> includes(String text) {
    return DrbdSection.parse(text).lines().stream()
        .filter(line -> line.size() == 2 && line.getFirst().equals("include"))
        .map(List::getLast)
        .toList();
  }

  private static Resource resource(DrbdSection section, List<DrbdSection> common) {
    Map<String, Replica> replicas = new LinkedHashMap<>();
    int volumes = section.sections("volume").size();
    for (DrbdSection host : section.sections("on")) {
      host.head().stream().skip(1).forEach(node -> replicas.put(node, replica(host, section)));
      volumes = Math.max(volumes, host.sections("volume").size());
    }
    SortedMap<String, String> options = new TreeMap<>();
    common.forEach(defaults -> collect(defaults, options));
    collect(section, options);
    options.remove("shared-secret");
    return new Resource(
        section.head().getLast(),
        replicas,
        section.sections("stacked-on-top-of").stream()
            .findFirst()
            .map(upper -> new Stacked(upper.head().getLast(), replica(upper, section))),
        options,
        Math.max(1, volumes));
  }

  private static void collect(DrbdSection section, Map<String, String> options) {
    for (List<String> line : section.lines()) {
      if (!LOCATING.contains(line.getFirst())) {
        // DRBD 8.3 writes a flag without a value
        String value = line.size() == 1 ? "yes" : String.join(" ", line.subList(1, line.size()));
        options.put(line.getFirst(), value);
      }
    }
    section.inner().forEach(inner -> collect(inner, options));
  }

  private static Replica replica(DrbdSection host, DrbdSection resource) {
    Function<String, List<String>> find =
        keyword ->
            host.arguments(keyword).or(() -> resource.arguments(keyword)).orElse(List.of(""));
    // device /dev/drbd0 minor 0, where either part may be omitted
    List<String> device = find.apply("device");
    String endpoint =
        host.arguments("address").orElseGet(() -> connectionEnd(host, resource)).getLast();
    int colon = endpoint.lastIndexOf(':');
    return new Replica(
        device.contains("minor") ? "/dev/drbd" + device.getLast() : device.getFirst(),
        find.apply("disk").getFirst(),
        String.join("", find.apply("meta-disk")) + find.apply("flexible-meta-disk").getFirst(),
        endpoint.substring(0, Math.max(0, colon)).replaceAll("[\\[\\]]", ""),
        endpoint.substring(colon + 1));
  }

  /** DRBD 9 may give the address in {@code connection { host NAME address ...; }}. */
  private static List<String> connectionEnd(DrbdSection host, DrbdSection resource) {
    return resource.sections("connection").stream()
        .flatMap(connection -> connection.lines().stream())
        .filter(
            line ->
                line.size() > 3
                    && line.subList(0, 3).equals(List.of("host", host.head().getLast(), "address")))
        .findFirst()
        .orElse(List.of(""));
  }

  /** The resource that provides that device, under any of its names. */
  public Optional<Resource> owner(String device) {
    return resources.values().stream().filter(resource -> resource.provides(device)).findFirst();
  }

  /** The nodes that hold a replica of the resource, including those of a stacked pair. */
  public List<String> nodes(Resource resource) {
    Stream<String> pair =
        resource.stacked().map(stacked -> resources.get(stacked.lower())).stream()
            .flatMap(lower -> lower.replicas().keySet().stream());
    return Stream.concat(pair, resource.replicas().keySet().stream()).distinct().toList();
  }
}
