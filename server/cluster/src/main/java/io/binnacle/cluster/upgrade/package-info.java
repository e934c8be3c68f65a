/// Upgrades and rollbacks of a cluster's Kubernetes version: the checks before the change, and the
/// work of the servers after it.
@NullMarked
package io.binnacle.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
