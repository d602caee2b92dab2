/**
 * The HTTP server of {@code cairn serve}. It shows the cluster, and with {@code --allow-changes}
 * also changes it. docs/web.md describes its access checks.
 */
@NullMarked
package io.cairn.web;

import org.jspecify.annotations.NullMarked;
