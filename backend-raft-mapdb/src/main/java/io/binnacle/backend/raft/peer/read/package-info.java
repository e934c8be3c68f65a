/// Linearizable reads: gets a read index from the leader, and waits until this member has applied
/// it.
@NullMarked
package io.binnacle.backend.raft.peer.read;

import org.jspecify.annotations.NullMarked;
