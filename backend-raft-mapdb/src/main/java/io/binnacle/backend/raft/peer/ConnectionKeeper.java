package io.binnacle.backend.raft.peer;

import io.binnacle.apimachinery.thread.PeriodicTasks;
import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.time.Duration;

/// Keeps the connections to the other members open, including those that only a leader needs.
/// Otherwise a new leader would first have to open them all, just when the old one has failed.
/// Thread-safe.
final class ConnectionKeeper {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final RaftStatus status;
  private final PeerConnections connections;
  private final MemberMeters meters;
  private final PeriodicTasks tasks = new PeriodicTasks();

  ConnectionKeeper(RaftStatus status, PeerConnections connections, MemberMeters meters) {
    this.status = status;
    this.connections = connections;
    this.meters = meters;
  }

  void start() {
    for (ConnectionType type : ConnectionType.values()) {
      tasks.start(
          Thread.ofPlatform().daemon().name("raft-connections"), INTERVAL, () -> keepOpen(type));
    }
  }

  private void keepOpen(ConnectionType type) {
    for (String member : status.others()) {
      call(member, type);
    }
  }

  /// Makes sure that a connection is open, and measures how fast the member answers.
  // The result, including a failure, is only counted.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void call(String member, ConnectionType type) {
    long sent = System.nanoTime();
    connections
        .call(member, type, CallKind.PROGRESS.code(), new byte[0])
        .whenComplete(
            (_, failure) -> {
              if (failure != null) {
                meters.countSendFailure(member);
              } else if (type == ConnectionType.REQUESTS) {
                meters.recordRoundTrip(member, Duration.ofNanos(System.nanoTime() - sent));
              }
            });
  }

  void close() {
    tasks.close();
  }
}
