/// Renews and expires the store's leases by the leader's clock.
@NullMarked
package io.binnacle.backend.raft.peer.lease;

import org.jspecify.annotations.NullMarked;
