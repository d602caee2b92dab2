/** The time that workloads have to start and to stop, and the consequences of exceeding it. */
@NullMarked
package io.cairn.contract.timeout;

import org.jspecify.annotations.NullMarked;
