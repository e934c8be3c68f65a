/// Batches writes into log entries, and appends them on the leader or forwards them to it.
@NullMarked
package io.binnacle.backend.raft.peer.proposal;

import org.jspecify.annotations.NullMarked;
