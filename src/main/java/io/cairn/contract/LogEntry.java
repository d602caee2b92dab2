package io.cairn.contract;

import io.cairn.graph.name.NodeName;
import java.time.Instant;

/**
 * One entry of a node's journal.
 *
 * @param time by the node's clock
 * @param source the program, as in {@code kernel} or {@code pacemaker-fenced}
 * @param priority as in syslog(3): 0 is an emergency, 4 a warning, 7 for debugging
 * @param message without control characters, except for tabs and newlines
 */
public record LogEntry(Instant time, NodeName node, String source, int priority, String message) {}
