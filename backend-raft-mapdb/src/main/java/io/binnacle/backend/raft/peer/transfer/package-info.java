/// Transfers a snapshot in chunks from the leader to a follower that is too far behind for the log.
@NullMarked
package io.binnacle.backend.raft.peer.transfer;

import org.jspecify.annotations.NullMarked;
