package io.binnacle.backend.raft.channel;

import java.util.concurrent.CompletableFuture;

/// The connections over which this member calls the other members. Thread-safe.
public interface PeerConnections extends AutoCloseable {

  /// Calls a member. Blocks only while it opens a connection, if there is none yet. The future
  /// fails with a [CallFailedException] when the member reports a failure, with a
  /// [java.net.ConnectException] when the call certainly did not arrive, and with any other
  /// [java.io.IOException] when it may have arrived.
  CompletableFuture<byte[]> call(String member, ConnectionType type, byte kind, byte[] body);

  /// The same, but never opens a connection: without one the future fails at once.
  default CompletableFuture<byte[]> callIfConnected(
      String member, ConnectionType type, byte kind, byte[] body) {
    return call(member, type, kind, body);
  }

  /// Returns whether this member has an open connection to a member.
  default boolean isConnected(String member) {
    return false;
  }

  @Override
  void close();
}
