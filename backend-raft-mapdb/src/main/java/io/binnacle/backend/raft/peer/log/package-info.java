/// The files of the Raft log: their format, limits and fsyncs, and how they are verified, repaired
/// and replayed.
@NullMarked
package io.binnacle.backend.raft.peer.log;

import org.jspecify.annotations.NullMarked;
