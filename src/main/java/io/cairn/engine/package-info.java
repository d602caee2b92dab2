/**
 * The contract between the planner and the engines: probes and facts, findings, steps, commands,
 * units.
 *
 * <p>Engines never import each other. An engine learns about another's layer through {@link
 * io.cairn.engine.Context}: the backing device, where the layer is active, and its systemd unit.
 */
@NullMarked
package io.cairn.engine;

import org.jspecify.annotations.NullMarked;
