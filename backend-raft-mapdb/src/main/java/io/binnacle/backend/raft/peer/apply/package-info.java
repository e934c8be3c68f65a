/// Applies committed log entries to the store's state machine, and decides when to write a
/// snapshot.
@NullMarked
package io.binnacle.backend.raft.peer.apply;

import org.jspecify.annotations.NullMarked;
