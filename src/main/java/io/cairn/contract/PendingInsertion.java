package io.cairn.contract;

import io.cairn.contract.step.Guard;
import io.cairn.graph.Layer;

/**
 * A declared layer, such as stacked DRBD, that is not yet inserted between two existing layers on a
 * node.
 *
 * @param below the layer whose device still holds the data
 * @param isInserted holds on the node once the new layer is inserted; from then on nothing may
 *     write below it
 */
public record PendingInsertion(Layer below, Guard isInserted) {}
