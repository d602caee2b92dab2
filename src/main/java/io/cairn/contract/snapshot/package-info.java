/** Snapshot names, schedules and quiescing, shared by the engines. */
@NullMarked
package io.cairn.contract.snapshot;

import org.jspecify.annotations.NullMarked;
