/// What this member knows about the group: the leader, the voters, and how much of the log it has
/// applied.
@NullMarked
package io.binnacle.backend.raft.peer.status;

import org.jspecify.annotations.NullMarked;
