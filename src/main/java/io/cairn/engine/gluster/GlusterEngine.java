package io.cairn.engine.gluster;

import io.cairn.contract.Context;
import io.cairn.contract.LayerEngine;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.GlusterLayer;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;

/** The engine for GlusterFS volumes and their mounts. Findings: {@code GL-xx}. */
public final class GlusterEngine implements LayerEngine {
  @Override
  public String name() {
    return "gluster";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof GlusterLayer;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return switch ((GlusterLayer) layer) {
      case GlusterVolume volume ->
          new Requirements(packages("glusterfs-server", volume), List.of());
      case GlusterMount mount ->
          new Requirements(
              packages("glusterfs-client", ClientMount.volume(mount, cluster)), List.of("fuse"));
    };
  }

  private static List<String> packages(String own, GlusterVolume volume) {
    return volume.isEncrypted() ? List.of(own, "openssl") : List.of(own);
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new GlusterGuide((GlusterLayer) layer);
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>();
    for (Layer layer : cluster.bottomUpOn(node)) {
      if (layer instanceof GlusterVolume volume) {
        probes.add(VolumeFacts.probe(volume, node, cluster));
      } else if (layer instanceof GlusterMount mount) {
        probes.addAll(ClientMount.probes(mount));
      }
    }
    if (TlsKey.nodes(cluster).contains(node)) {
      probes.add(TlsKey.probe());
    }
    return List.copyOf(probes);
  }

  @Override
  public List<Step> plan(Context context) {
    return Stream.concat(
            new TlsKey(context).steps().stream(),
            ownLayers(context.cluster())
                .flatMap(
                    layer ->
                        switch (layer) {
                          case GlusterVolume volume ->
                              new VolumePlanner(volume, context).steps().stream();
                          case GlusterMount mount ->
                              new ClientMount(mount, context).steps().stream();
                        }))
        .toList();
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    if (!context.mayDestroy(layer)) {
      return List.of();
    }
    if (!(layer instanceof GlusterLayer own)) {
      throw new IllegalArgumentException("This is a bug in Cairn: not of Gluster: " + layer);
    }
    return switch (own) {
      case GlusterVolume volume -> new VolumePlanner(volume, context).forget();
      case GlusterMount mount -> new ClientMount(mount, context).forget();
    };
  }

  /** Includes the range of brick ports (glusterd.vol, {@code base-port} and {@code max-port}). */
  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    return volumes(cluster)
        .flatMap(
            volume -> {
              Bricks bricks = new Bricks(volume, cluster);
              SequencedSet<NodeName> talking = bricks.talking();
              talking.addAll(bricks.holding(context));
              if (!cluster.nodesOf(volume).contains(node)
                  && !bricks.holding(context).contains(node)) {
                return Stream.of();
              }
              String what = PortPurpose.GLUSTER.label() + volume.volume();
              return Stream.of(
                  FirewallPorts.toNodes(
                      what, FirewallPorts.Transport.TCP, 24_007, 24_007, talking, cluster),
                  FirewallPorts.toNodes(
                      what, FirewallPorts.Transport.TCP, 49_152, 60_999, talking, cluster));
            })
        .toList();
  }

  /** Clients have none of the volume's backing layers. */
  @Override
  public Optional<List<NodeName>> activeOn(Layer layer, Context context) {
    return Optional.of(context.cluster().nodesOf(layer));
  }

  @Override
  public List<LayerState> states(Context context) {
    return ownLayers(context.cluster())
        .flatMap(
            layer ->
                switch (layer) {
                  case GlusterVolume volume -> new VolumeStates(volume, context).all().stream();
                  case GlusterMount mount -> new ClientMount(mount, context).states().stream();
                })
        .toList();
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return volumes(cluster).flatMap(volume -> VolumeRules.of(volume, cluster).stream()).toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return Stream.concat(
            new TlsKey(context).findings().stream(),
            volumes(context.cluster())
                .flatMap(volume -> new VolumeRules(volume, context).all().stream()))
        .toList();
  }

  private static Stream<GlusterVolume> volumes(Cluster cluster) {
    return cluster.bottomUp().stream()
        .filter(GlusterVolume.class::isInstance)
        .map(GlusterVolume.class::cast);
  }

  private static Stream<GlusterLayer> ownLayers(Cluster cluster) {
    return cluster.bottomUp().stream()
        .filter(GlusterLayer.class::isInstance)
        .map(GlusterLayer.class::cast);
  }
}
