package io.binnacle.backend.raft.peer.call;

import io.binnacle.backend.raft.channel.CallFailedException;
import io.binnacle.backend.raft.channel.PeerConnections;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Calls the leader. When another member becomes the leader, the unanswered calls to the previous
/// one fail at once: its machine may be frozen or cut off, and then answers nothing for seconds.
/// Thread-safe.
public final class LeaderCalls {
  private final PeerConnections connections;
  private final Supplier<Optional<String>> currentLeader;

  private final Set<UnansweredCall> unanswered = ConcurrentHashMap.newKeySet();

  /// Whether the last call failed, so that the next one may have to open a connection first.
  private volatile boolean mayBeDisconnected;

  /// A call to a leader. No two are equal, since futures are compared by identity.
  private record UnansweredCall(String leader, CompletableFuture<byte[]> answer) {}

  /// @param currentLeader returns the leader's id as far as this member knows it
  public LeaderCalls(PeerConnections connections, Supplier<Optional<String>> currentLeader) {
    this.connections = connections;
    this.currentLeader = currentLeader;
  }

  /// Calls a leader. Does not wait for a connection to a leader that does not respond.
  ///
  /// @param leader the leader's id
  // Every failure is passed to the caller.
  @SuppressWarnings("FutureReturnValueIgnored")
  public CompletableFuture<byte[]> call(String leader, CallKind kind, byte[] body) {
    CompletableFuture<byte[]> answer =
        mayBeDisconnected
            ? callFromThread(leader, kind, body)
            : kind.request(connections, leader, body);
    UnansweredCall call = new UnansweredCall(leader, answer);
    unanswered.add(call);
    answer.whenComplete(
        (_, failure) -> {
          mayBeDisconnected = failure != null && !(failure instanceof CallFailedException);
          unanswered.remove(call);
        });
    // The leader may have changed before the call was registered.
    currentLeader.get().ifPresent(this::onLeaderElected);
    return answer;
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  private CompletableFuture<byte[]> callFromThread(String leader, CallKind kind, byte[] body) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    Thread.ofVirtual()
        .name("raft-leader-call")
        .start(
            () ->
                kind.request(connections, leader, body)
                    .whenComplete(
                        (result, failure) -> {
                          if (failure == null) {
                            answer.complete(result);
                          } else {
                            answer.completeExceptionally(failure);
                          }
                        }));
    return answer;
  }

  /// Fails the unanswered calls to other members than the new leader.
  public void onLeaderElected(String leader) {
    for (UnansweredCall call : unanswered) {
      if (!call.leader.equals(leader)) {
        call.answer.completeExceptionally(
            new IOException(
                "another member became the leader before " + call.leader + " responded"));
      }
    }
  }
}
