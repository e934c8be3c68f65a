/// The kinds of calls between members, calls to the current leader, and a timeout for calls that
/// make no progress.
@NullMarked
package io.binnacle.backend.raft.peer.call;

import org.jspecify.annotations.NullMarked;
