package io.cairn.graph.storage;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.IpAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * The two nodes that form one end of a stacked resource, which runs on the primary of their lower
 * resource (User's Guide 8.4, "Three-node replication via stacking").
 *
 * @param lower the lower resource
 * @param address the floating IP at which the third node reaches that primary
 * @param maxLag how far the end that is secondary may be behind
 */
public record NearPair(LayerName lower, IpAddress address, Optional<Duration> maxLag) {}
