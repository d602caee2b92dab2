package io.cairn.proposal.foreign;

import java.util.Optional;

/** A resource that Heartbeat, Pacemaker or an administrator starts on the active node. */
public sealed interface ManagedResource {
  /** Its definition, as in {@code haresources: IPaddr::10.1.0.30}. */
  String source();

  /** The primary role of a DRBD resource; an empty name stands for the only resource. */
  record Drbd(String name, String source) implements ManagedResource {}

  record VolumeGroup(String name, String source) implements ManagedResource {}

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
   */
  record Service(String name, boolean hasSettings, String source) implements ManagedResource {}

  /** A resource that no layer stands for. */
  record Other(String source) implements ManagedResource {}
}
