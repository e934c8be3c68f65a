/// Publishes the running API servers in the cluster: the endpoints of the Service `kubernetes` and
/// the identity Leases.
@NullMarked
package io.binnacle.cluster.presence;

import org.jspecify.annotations.NullMarked;
