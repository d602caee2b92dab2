/**
 * The hand-over of a running, hand-built cluster to Cairn, and its release. Storage and floating
 * IPs stay up in both directions. Every step can be repeated, so an interrupted run converges.
 */
@NullMarked
package io.cairn.handover;

import org.jspecify.annotations.NullMarked;
