/// Sends and receives Ratis' log entries, heartbeats and votes over Binnacle's own connections.
@NullMarked
package io.binnacle.backend.raft.peer.replication;

import org.jspecify.annotations.NullMarked;
