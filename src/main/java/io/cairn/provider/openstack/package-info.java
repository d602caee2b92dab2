/**
 * Instances, networks and volumes of an OpenStack cloud, by its own client, openstack(1).
 *
 * <p>That client reads clouds.yaml and the environment, so that no secret passes through here. The
 * cluster's resources are identified by their names and tags; no state is kept besides the cluster
 * file.
 */
@NullMarked
package io.cairn.provider.openstack;

import org.jspecify.annotations.NullMarked;
