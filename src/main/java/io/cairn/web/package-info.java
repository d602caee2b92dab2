/** The read-only HTTP server of {@code cairn serve}. docs/web.md describes its access checks. */
@NullMarked
package io.cairn.web;

import org.jspecify.annotations.NullMarked;
