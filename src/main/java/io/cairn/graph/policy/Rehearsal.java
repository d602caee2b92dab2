package io.cairn.graph.policy;

import java.util.Optional;

/**
 * The start of a workload on a snapshot of its standby's replica.
 *
 * @param check a command for sh that judges the running copy
 */
public record Rehearsal(BackupSchedule every, Optional<String> check) {}
