/// Publishes the running API servers in the cluster: the endpoints of the Service `kubernetes`, the
/// identity Leases, and the servers' addresses.
@NullMarked
package io.binnacle.cluster.presence;

import org.jspecify.annotations.NullMarked;
