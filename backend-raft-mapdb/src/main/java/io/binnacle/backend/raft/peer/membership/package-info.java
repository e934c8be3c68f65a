/// The members of the cluster: their identities and addresses, and how they join, are promoted and
/// are removed.
@NullMarked
package io.binnacle.backend.raft.peer.membership;

import org.jspecify.annotations.NullMarked;
