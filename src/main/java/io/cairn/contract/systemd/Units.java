package io.cairn.contract.systemd;

import io.cairn.graph.Application;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Export;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.Share;
import io.cairn.graph.ThinPool;
import io.cairn.graph.Timer;
import io.cairn.graph.TopLayer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of the generated systemd units, by which the engines' units find each other.
 *
 * <p>A volume group that is always on its node is activated by {@code cairn-vg-NAME.service} at
 * boot; the layers on it wait for that.
 *
 * <p>For a replicated resource {@code r0}: {@code cairn-drbd-r0.service} brings it up on every node
 * at boot; {@code cairn-r0.target} stands for everything that moves with it; {@code
 * cairn-primary-r0.service} promotes it. A volume group over it is {@code cairn-vg-NAME.service}, a
 * file system a mount unit, a container {@code cairn-lxc-NAME.service}, a virtual machine {@code
 * cairn-machine-NAME.service}; each requires and follows the unit of its backing, so systemd starts
 * the stack bottom up and stops it top down. None of the moving units is enabled: the resource's
 * boot service starts the target, and only on the node that holds {@link #holderMark}.
 */
public final class Units {
  private static final Pattern SLASHES = Pattern.compile("/+");
  private static final Pattern ENDS = Pattern.compile("^/|/$");

  private Units() {}

  /**
   * The unit that is active exactly while the layer is active on the node; empty if the layer needs
   * no start because it is available as soon as its backing is.
   */
  public static Optional<String> active(Layer layer, Cluster cluster) {
    return switch (layer) {
      // volumes are activated and deactivated with their group
      case Partition _, Raid _, ExistingLayer _, Volume _, ThinPool _ -> Optional.empty();
      case VolumeGroup group -> Optional.of(group(group.name()));
      case Luks _ -> Optional.of(own("luks", layer.name()));
      case Drbd drbd -> Optional.of("cairn-primary-" + drbd.name() + ".service");
      case FileSystem fileSystem -> Optional.of(mount(fileSystem.mount()));
      case Application application -> Optional.of(application.unit());
      case Export export -> Optional.of(server(export, cluster));
      case GlusterVolume _ -> Optional.empty();
      case VirtualMachine machine -> Optional.of(own("machine", machine.name()));
      case Timer timer -> Optional.of(timer.unit());
      case TopLayer top -> Optional.of(own(top.type(), top.name()));
    };
  }

  /**
   * Several exports share a unit: a node has one NFS server and one smbd, an address one portal.
   */
  private static String server(Export export, Cluster cluster) {
    return switch (export.share()) {
      case Share.Nfs _ -> "nfs-server.service";
      case Share.Smb _ -> "smbd.service";
      case Share.Iscsi _ -> own("iscsi", cluster.addressOf(export).name());
    };
  }

  /** The unit on which the layer's own unit depends: that of the next layer below that has one. */
  public static Optional<String> below(Layer layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .flatMap(lower -> active(lower, cluster).or(() -> below(lower, cluster)).stream())
        .findFirst();
  }

  /**
   * The unit file lines that order a layer after the activation of its volume groups. They are not
   * required, because a group that lacks a disk may still have everything that this layer needs,
   * and stopping such a unit deactivates nothing. Empty for a layer that moves with a DRBD
   * resource.
   */
  public static String afterGroups(Layer layer, NodeName node, Cluster cluster) {
    String units = String.join(" ", new TreeSet<>(groupsBelow(layer, node, cluster)));
    return (units.isEmpty() ? "" : "Wants=%1$s\nAfter=%1$s\n".formatted(units))
        + encryptedBelow(layer, node, cluster)
            .distinct()
            .map("Requires=%1$s\nAfter=%1$s\n"::formatted)
            .collect(Collectors.joining());
  }

  /**
   * The units of the local encrypted devices below: DRBD must not come up diskless for lack of a
   * key.
   */
  private static Stream<String> encryptedBelow(Layer layer, NodeName node, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .filter(
            lower ->
                startsAtBoot(lower, cluster)
                    && cluster.allBelow(layer, node).contains(new Below.OnLayer(lower.name())))
        .flatMap(
            lower ->
                lower instanceof Luks
                    ? active(lower, cluster).stream()
                    : encryptedBelow(lower, node, cluster));
  }

  private static List<String> groupsBelow(Layer layer, NodeName node, Cluster cluster) {
    List<String> units = new ArrayList<>();
    for (Below.Backing backing : cluster.occupied(layer, node)) {
      if (backing instanceof Below.OnLayer(var name)) {
        units.addAll(
            switch (cluster.layer(name)) {
              case VolumeGroup group when startsAtBoot(group, cluster) -> List.of(group(name));
              case Partition _, Raid _, ExistingLayer _, Volume _, ThinPool _ ->
                  groupsBelow(cluster.layer(name), node, cluster);
              // these have their own units, which wait for the groups
              case VolumeGroup _, Luks _, Drbd _, FileSystem _, TopLayer _ -> List.of();
            });
      }
    }
    return units;
  }

  /**
   * Whether the layer's own unit starts at boot; a layer that moves with a DRBD resource is started
   * by that resource.
   */
  public static boolean startsAtBoot(Layer layer, Cluster cluster) {
    return cluster.mobility(layer).resource().isEmpty();
  }

  /** The unit file lines that stop a layer together with the DRBD resource that it moves with. */
  public static String partOf(Layer layer, Cluster cluster) {
    return cluster
        .mobility(layer)
        .resource()
        .map(base -> "PartOf=" + target(base.name()) + "\n")
        .orElse("");
  }

  /**
   * The unit file lines that keep a layer from starting where the resource to which it yields is
   * active, or about to be.
   */
  public static String unlessYielding(Layer layer, Cluster cluster) {
    return cluster
        .yieldsTo(layer)
        .flatMap(first -> active(first, cluster))
        .map(
            """
            ExecCondition=/bin/sh -c 'case "$$(systemctl is-active %s)" in active | activating) exit 1 ;; esac'
            """
                ::formatted)
        .orElse("");
  }

  /**
   * The units of the node's workloads, and those that keep its DRBD resources primary. Stopping
   * them leaves the {@link #holderMark}, as any reboot does.
   */
  public static List<String> stoppedAtShutdown(NodeName node, Cluster cluster) {
    List<String> units = new ArrayList<>();
    for (Layer layer : cluster.bottomUpOn(node).reversed()) {
      if (layer instanceof Drbd) {
        units.addAll(List.of(own("boot", layer.name()), target(layer.name())));
      }
      if (layer instanceof Drbd || layer instanceof TopLayer) {
        active(layer, cluster).ifPresent(units::add);
      }
    }
    return units.stream().distinct().toList();
  }

  /** The install section of a layer's unit file, if the layer starts at boot. */
  public static String install(Layer layer, Cluster cluster) {
    return startsAtBoot(layer, cluster) ? "\n[Install]\nWantedBy=multi-user.target\n" : "";
  }

  /** The service that runs a layer of that type, as in {@code cairn-lxc-mysql.service}. */
  public static String own(String type, LayerName layer) {
    return "cairn-" + type + "-" + layer + ".service";
  }

  /** The service that activates a volume group with all its volumes. */
  public static String group(LayerName group) {
    return "cairn-vg-" + group + ".service";
  }

  /** The target that starts and stops all layers above the resource. */
  public static String target(LayerName resource) {
    return "cairn-" + resource + ".target";
  }

  /** The unit that attaches and connects a replicated resource; a reload does so again. */
  public static String resourceUp(LayerName resource) {
    return "cairn-drbd-" + resource + ".service";
  }

  /**
   * The marker file on a node that records that the resource was last active there, and may be
   * promoted there at boot.
   */
  public static String holderMark(LayerName resource) {
    return "/var/lib/cairn/holder/" + resource;
  }

  /** The path of a unit file. */
  public static String path(String unit) {
    return "/etc/systemd/system/" + unit;
  }

  /** The mount unit of an absolute path, escaped as systemd-escape(1) {@code --path} does. */
  public static String mount(String path) {
    String trimmed = ENDS.matcher(SLASHES.matcher(path).replaceAll("/")).replaceAll("");
    StringBuilder name = new StringBuilder();
    for (byte b : trimmed.getBytes(StandardCharsets.UTF_8)) {
      char c = (char) (b & 0xff);
      boolean plain =
          (c >= '0' && c <= '9')
              || (c >= 'a' && c <= 'z')
              || (c >= 'A' && c <= 'Z')
              || c == '_'
              || c == ':'
              || (c == '.' && !name.isEmpty());
      if (c == '/') {
        name.append('-');
      } else if (plain) {
        name.append(c);
      } else {
        name.append(String.format("\\x%02x", (int) c));
      }
    }
    return name + ".mount";
  }
}
