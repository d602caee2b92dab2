package io.cairn.graph;

import io.cairn.graph.net.IpAddress;
import io.cairn.graph.unit.Size;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The specification of the instance that the cluster's {@link Provider} creates for a node.
 *
 * @param disks the sizes of its data disks, by name
 * @param flavor its flavor, if it differs from the provider's default
 * @param address the address that the file declares for it; otherwise the cloud chooses one
 */
public record InstanceSpec(
    SequencedMap<String, Size> disks, Optional<String> flavor, Optional<IpAddress> address) {
  public InstanceSpec {
    disks = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(disks));
  }

  /** The path of a data disk in the cluster file; the actual path on the node differs. */
  public static String path(String disk) {
    return "/dev/disk/by-id/virtio-" + disk;
  }
}
