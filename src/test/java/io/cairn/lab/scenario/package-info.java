/** The runner of the files in {@code scenarios/}; docs/dev/scenarios.md has their format. */
@NullMarked
package io.cairn.lab.scenario;

import org.jspecify.annotations.NullMarked;
