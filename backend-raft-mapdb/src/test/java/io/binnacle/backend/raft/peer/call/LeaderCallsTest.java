package io.binnacle.backend.raft.peer.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.PeerConnections;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/// Calls from `c`, whose leader `a` stops answering until `b` leads.
class LeaderCallsTest {
  private static final byte[] NOTHING = {};

  private volatile Optional<String> leader = Optional.of("a");
  private volatile CompletableFuture<byte[]> answer = new CompletableFuture<>();
  private final CountDownLatch connected = new CountDownLatch(1);
  private volatile boolean isConnecting;

  private final LeaderCalls calls =
      new LeaderCalls(
          new PeerConnections() {
            @Override
            public CompletableFuture<byte[]> call(
                String member, ConnectionType type, byte kind, byte[] body) {
              if (isConnecting) {
                try {
                  connected.await();
                } catch (InterruptedException e) {
                  return CompletableFuture.failedFuture(e);
                }
              }
              return answer;
            }

            @Override
            public void close() {}
          },
          () -> leader);

  private CompletableFuture<byte[]> call() {
    return calls.call("a", CallKind.READ_INDEX, NOTHING);
  }

  @Test
  void aCallToAFrozenLeaderEndsWhenAnotherLeads() {
    CompletableFuture<byte[]> call = call();
    calls.onLeaderElected("a");
    assertThat(call).isNotDone();
    calls.onLeaderElected("b");
    assertThat(call).isCompletedExceptionally();
    assertThat(call.exceptionNow())
        .hasMessage("another member became the leader before a responded");
  }

  @Test
  void aCallThatComesTooLateEndsToo() {
    leader = Optional.of("b");
    assertThat(call()).isCompletedExceptionally();
  }

  @Test
  void callersDoNotWaitForAConnectionToAFrozenLeader() {
    answer.completeExceptionally(new IOException("Read timed out"));
    assertThat(call()).isCompletedExceptionally();
    isConnecting = true;
    CompletableFuture<byte[]> call = call();
    assertThat(call).isNotDone();
    calls.onLeaderElected("b");
    assertThat(call).isCompletedExceptionally();
    connected.countDown();
  }
}
