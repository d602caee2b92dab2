package io.cairn.provider.openstack;

import io.cairn.graph.Cluster;
import io.cairn.graph.node.InstanceSpec;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.VolumeSpec;
import io.cairn.graph.unit.Size;
import io.cairn.provider.openstack.CloudFacts.Kind;
import io.cairn.provider.openstack.CloudStep.Until;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The data and root volumes of the instances. */
record Volumes(Cluster cluster, CloudFacts facts) {
  static final long GIB = 1L << 30;

  void make(Node node, List<CloudStep> steps) {
    InstanceSpec machine = node.machine().orElseThrow();
    machine
        .disks()
        .forEach(
            (disk, volume) -> {
              String name = new ResourceNames(cluster).volume(node.name(), disk);
              long wanted = gibibytes(volume.size());
              long has =
                  facts.row(Kind.VOLUME, name).map(row -> row.path("Size").asLong(0)).orElse(0L);
              if (has == 0) {
                steps.add(create(name, volume, disk + " on " + node.name(), List.of()));
              } else if (has < wanted) {
                steps.add(
                    new CloudStep(
                        "Enlarge %s on %s from %d to %d GiB"
                            .formatted(disk, node.name(), has, wanted),
                        // extending an attached volume needs this version (Cinder, API
                        // microversions)
                        List.of(
                            "--os-volume-api-version",
                            "3.42",
                            "volume",
                            "set",
                            "--size",
                            Long.toString(wanted),
                            name),
                        new Until.Status(
                            Kind.VOLUME,
                            name,
                            facts.isAttached(name, node.name()) ? "in-use" : "available")));
              }
            });
  }

  /** Creates the volume that a new instance boots from. */
  CloudStep root(Node node, VolumeSpec volume, String image) {
    String name = new ResourceNames(cluster).rootVolume(node.name());
    return create(name, volume, "the system of " + node.name(), List.of("--image", image));
  }

  private CloudStep create(String name, VolumeSpec volume, String purpose, List<String> source) {
    long size = gibibytes(volume.size());
    List<String> command =
        new ArrayList<>(List.of("volume", "create", "--size", Long.toString(size)));
    volume.type().ifPresent(type -> command.addAll(List.of("--type", type)));
    command.addAll(source);
    command.addAll(List.of("--property", "cairn=" + cluster.name(), name));
    return new CloudStep(
        "Create a volume of %d GiB%s for %s"
            .formatted(size, volume.type().map(type -> " (" + type + ")").orElse(""), purpose),
        command,
        new Until.Status(Kind.VOLUME, name, "available"));
  }

  /** Rounds up, since volume sizes are whole GiB. */
  static long gibibytes(Size size) {
    return Math.ceilDiv(size.bytes(), GIB);
  }

  void attach(Node node, Client client, List<CloudStep> steps) {
    String server = new ResourceNames(cluster).instanceId(node.name(), client);
    for (String disk : node.machine().orElseThrow().disks().keySet()) {
      String volume = new ResourceNames(cluster).volume(node.name(), disk);
      if (!facts.isAttached(volume, node.name())) {
        steps.add(
            new CloudStep(
                "Attach %s to %s".formatted(disk, node.name()),
                List.of("server", "add", "volume", server, volume),
                new Until.Status(Kind.VOLUME, volume, "in-use")));
      }
    }
  }

  /** The volumes that are larger than declared: no cloud can shrink a volume. */
  List<String> tooLarge() {
    List<String> larger = new ArrayList<>();
    for (Node node : CloudPlanner.machines(cluster)) {
      node.machine()
          .orElseThrow()
          .disks()
          .forEach(
              (disk, volume) -> {
                String name = new ResourceNames(cluster).volume(node.name(), disk);
                facts
                    .row(Kind.VOLUME, name)
                    .map(row -> row.path("Size").asLong(0))
                    .filter(has -> has > gibibytes(volume.size()))
                    .ifPresent(
                        has -> larger.add("%s of %s has %d GiB".formatted(disk, node.name(), has)));
              });
    }
    return larger;
  }

  /** The total growth of the existing volumes in GiB. */
  long growth() {
    long growth = 0;
    for (Node node : CloudPlanner.machines(cluster)) {
      for (Map.Entry<String, VolumeSpec> disk : node.machine().orElseThrow().disks().entrySet()) {
        long wanted = gibibytes(disk.getValue().size());
        growth +=
            facts
                .row(Kind.VOLUME, new ResourceNames(cluster).volume(node.name(), disk.getKey()))
                .map(row -> Math.max(0, wanted - row.path("Size").asLong(0)))
                .orElse(0L);
      }
    }
    return growth;
  }
}
