/**
 * The contract between the planner and the engines: probes and facts, findings, steps, commands,
 * units.
 *
 * <p>Each engine is a subpackage of {@code io.cairn.engine}. The contract imports no engine, and
 * engines never import each other. An engine learns about another's layer through {@link
 * io.cairn.contract.Context}: the backing device, where the layer is active, and its systemd unit.
 */
@NullMarked
package io.cairn.contract;

import org.jspecify.annotations.NullMarked;
