package io.cairn.proposal.foreign;

import io.cairn.graph.Drbd;
import io.cairn.graph.Export;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.Share;
import io.cairn.graph.Vip;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;

/** A resource that Heartbeat, Pacemaker or an administrator starts on the active node. */
public sealed interface ManagedResource {
  /** Its definition, as in {@code haresources: IPaddr::10.1.0.30}. */
  String source();

  /** Whether that layer stands for this resource. */
  default boolean isDescribedBy(Layer layer) {
    return switch (this) {
      case DrbdPrimary it -> layer instanceof Drbd && layer.name().text().equals(it.name());
      case ActiveVolumeGroup it ->
          layer instanceof VolumeGroup && layer.name().text().equals(it.name());
      case Mount it ->
          layer instanceof FileSystem declared
              && declared.mount().equals(it.directory().replaceFirst("/+$", ""));
      case FloatingIp it ->
          layer instanceof Vip declared
              && IpAddress.parse(it.address()).equals(Optional.of(declared.address().address()));
      case SystemService it ->
          layer instanceof Service declared && declared.unit().equals(it.name() + ".service");
      case NfsExport it ->
          layer instanceof Export(_, _, Share.Nfs declared)
              && declared.identity().equals(Optional.of(it.fsid()));
      case NfsDaemon _ -> layer instanceof Export(_, _, Share.Nfs _);
      case Other _ -> false;
    };
  }

  /** The primary role of a DRBD resource; an empty name stands for the only resource. */
  record DrbdPrimary(String name, String source) implements ManagedResource {}

  record ActiveVolumeGroup(String name, String source) implements ManagedResource {}

  /** A mount; an empty format is detected when mounting. */
  record Mount(String device, String directory, String format, String options, String source)
      implements ManagedResource {}

  /** A floating IP; the agent derives a missing prefix length or NIC from the routing table. */
  record FloatingIp(String address, Optional<Integer> prefix, Optional<String> nic, String source)
      implements ManagedResource {}

  /**
   * A service.
   *
   * @param name that of its init script or unit, without {@code .service}
   * @param hasSettings whether its agent has parameters, which the unit does not get
   * @param port the TCP port on which its agent has checked it
   */
  record SystemService(String name, boolean hasSettings, Optional<Integer> port, String source)
      implements ManagedResource {
    public SystemService(String name, boolean hasSettings, String source) {
      this(name, hasSettings, Optional.empty(), source);
    }
  }

  /**
   * An exported directory.
   *
   * @param options those that differ from the defaults of an nfs layer, sorted
   */
  record NfsExport(
      String directory, String fsid, List<Subnet> clients, List<String> options, String source)
      implements ManagedResource {}

  /** The NFS server, or an agent that assists it in a failover. */
  record NfsDaemon(boolean offersVersion3, String source) implements ManagedResource {}

  /** A resource that no layer stands for. */
  record Other(String source) implements ManagedResource {}
}
