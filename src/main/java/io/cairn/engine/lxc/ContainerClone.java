package io.cairn.engine.lxc;

import io.cairn.graph.ContainerContents;
import io.cairn.graph.Layer;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;

/** A container and its planned clone, which is on the same file system under another name. */
public record ContainerClone(Lxc origin, Lxc copy) {
  /** The clone of the layer; empty if the layer is not a container. */
  public static Optional<ContainerClone> of(Layer layer, LayerName name, Optional<Subnet> address) {
    return layer instanceof Lxc origin
        ? Optional.of(
            new ContainerClone(
                origin,
                new Lxc(
                    name,
                    origin.over(),
                    origin.image(),
                    origin.network(),
                    address,
                    origin.memory(),
                    origin.cpus(),
                    origin.privilege(),
                    List.of(),
                    origin.ready(),
                    origin.timeouts(),
                    origin.yields(),
                    ContainerContents.NONE,
                    Optional.empty())))
        : Optional.empty();
  }

  /** The name of the clone. */
  public LayerName name() {
    return copy.name();
  }

  /** The line of the cluster file that declares the clone. */
  public String declaration() {
    StringBuilder line = new StringBuilder(copy.name() + ": { type: lxc, over: ");
    line.append(ContainerPaths.overName(copy)).append(", image: ").append(copy.image());
    copy.network().ifPresent(network -> line.append(", network: ").append(network));
    copy.address().ifPresent(address -> line.append(", address: ").append(address));
    copy.memory().ifPresent(memory -> line.append(", memory: ").append(inFile(memory.bytes())));
    copy.cpus().ifPresent(cpus -> line.append(", cpus: ").append(cpus));
    if (!LxcEngine.isUnprivileged(copy)) {
      line.append(", privileged: true");
    }
    return line.append(" }").toString();
  }

  private static String inFile(long bytes) {
    return bytes % (1L << 30) == 0 ? (bytes >> 30) + "G" : (bytes >> 20) + "M";
  }
}
