package io.cairn.contract;

import io.cairn.graph.name.LayerName;
import java.time.Instant;
import java.util.Optional;

/**
 * A backup in the repository.
 *
 * @param id its restic(1) snapshot ID
 * @param begun the point in time that it captures
 * @param node whose data it is, if several nodes each have their own instance of the layer
 * @param isComplete false if files, a subvolume or the end of an image are missing
 */
public record StoredBackup(
    LayerName layer, String id, Instant begun, Optional<String> node, boolean isComplete) {}
