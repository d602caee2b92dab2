package io.cairn.contract;

import io.cairn.contract.step.Guard;
import io.cairn.graph.name.LayerName;

/**
 * The commands that quiesce an active layer during snapshots of its backing devices: earlier writes
 * are flushed to disk, and nothing is written until the layer is resumed.
 *
 * @param inUse holds if the layer is active and so needs quiescing
 * @param prepare shell that shortens the pause; may be empty
 * @param hold shell that quiesces the layer, or fails
 * @param resumeScript shell that resumes the layer; if that is not quiesced, it is harmless, but
 *     may fail
 */
public record QuiesceHooks(
    LayerName layer, Guard inUse, String prepare, String hold, String resumeScript) {}
