package io.cairn.proposal;

import io.cairn.graph.net.IpAddress;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.ResourceGroup;
import java.util.List;
import java.util.Optional;

/** The devices and networks of the servers: surveyed, or guessed from configuration files. */
sealed interface Surroundings permits GuessedSurroundings, SurveyedSurroundings {
  /** The value of {@code over} for a backing disk on that node. */
  String backing(String node, String disk);

  /** Adds the volume groups on these resources, which move together. */
  void addVolumeGroups(List<String> resources, ResourceGroup group);

  /** The layer of a logical volume on one of these resources. */
  Optional<String> volume(String device, List<String> resources);

  /** The DRBD resource whose device that path names. */
  Optional<String> resource(String device);

  /** The type of a file system that is mounted without naming one. */
  String format(ManagedResource.Mount mount);

  /** Adds the network of a floating IP; empty if the servers have none for it. */
  Optional<NetworkLines.Named> network(IpAddress address, ManagedResource.FloatingIp ip);
}
