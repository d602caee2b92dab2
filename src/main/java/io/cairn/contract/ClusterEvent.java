package io.cairn.contract;

import io.cairn.graph.name.NodeName;
import java.time.Instant;
import java.util.Optional;

/**
 * An entry in a node's history of alerts, recoveries and planned moves.
 *
 * @param id the same as in the message that the node sent
 * @param time by the node's clock
 * @param node the node that reported the event
 * @param event its kind, as in {@code failover}
 * @param severity {@code critical}, {@code warning}, {@code ok} for a recovery, or {@code info}
 * @param subject the name of the layer, array or node
 * @param command what to run next
 */
public record ClusterEvent(
    String id,
    Instant time,
    NodeName node,
    String event,
    String severity,
    String subject,
    String title,
    String message,
    Optional<String> command) {}
