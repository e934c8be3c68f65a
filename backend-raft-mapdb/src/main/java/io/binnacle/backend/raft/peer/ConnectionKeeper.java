package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.CallFailedException;
import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.threads.PeriodicTasks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps the connections to the other members open, including those that only a leader needs.
/// Otherwise a new leader would first have to open them all, just when the old one has failed. The
/// calls that do this also carry this member's report, and the leader's progress. Thread-safe.
final class ConnectionKeeper {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final long LAST_REPORT_MILLIS = 1000;
  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("raft-last-report").start(task);

  private final RaftStatus status;
  private final PeerConnections connections;
  private final MemberHealth condition;
  private final MemberMeters meters;
  private final PeriodicTasks tasks = new PeriodicTasks();

  ConnectionKeeper(
      RaftStatus status, PeerConnections connections, MemberHealth condition, MemberMeters meters) {
    this.status = status;
    this.connections = connections;
    this.condition = condition;
    this.meters = meters;
  }

  void start() {
    tasks.start(
        Thread.ofPlatform().daemon().name("raft-connections"),
        INTERVAL,
        () -> status.others().forEach(this::requestProgress));
    tasks.start(
        Thread.ofPlatform().daemon().name("raft-connections"),
        INTERVAL,
        () -> condition.recipients().forEach(this::sendReport));
  }

  private void requestProgress(String member) {
    var _ =
        connections
            .call(member, ConnectionType.RAFT, CallKind.PROGRESS.code(), new byte[0])
            .whenComplete(
                (applied, failure) -> {
                  if (failure != null) {
                    meters.countSendFailure(member);
                  } else if (status.otherLeader().equals(Optional.of(member))) {
                    condition.onLeaderResponse(ByteBuffer.wrap(applied).getLong());
                  }
                });
  }

  /// Also measures how fast the member responds.
  private void sendReport(String member) {
    byte[] report = condition.report().encode();
    boolean isMeasured = status.others().contains(member);
    long sent = System.nanoTime();
    var _ =
        CallKind.REPORT
            .request(connections, member, report)
            .whenComplete(
                (_, failure) -> {
                  if (isMeasured) {
                    measure(member, Duration.ofNanos(System.nanoTime() - sent), failure);
                  }
                });
  }

  private void measure(String member, Duration roundTrip, @Nullable Throwable failure) {
    // A release that does not know the call responds with a failure.
    if (failure == null
        || failure instanceof CallFailedException
        || failure.getCause() instanceof CallFailedException) {
      meters.recordRoundTrip(member, roundTrip);
    } else {
      meters.countSendFailure(member);
    }
  }

  /// A member that has failed first tells the others why.
  void close() {
    tasks.close();
    if (!condition.hasFailed()) {
      return;
    }
    byte[] report = condition.report().encode();
    CompletableFuture<?>[] calls =
        condition.recipients().stream()
            .map(
                member ->
                    // On another thread, since a call blocks while it connects.
                    CompletableFuture.supplyAsync(
                        () -> CallKind.REPORT.request(connections, member, report).join(),
                        VIRTUAL_THREADS))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(calls)
        .orTimeout(LAST_REPORT_MILLIS, TimeUnit.MILLISECONDS)
        .handle((_, failure) -> failure == null)
        .join();
  }
}
