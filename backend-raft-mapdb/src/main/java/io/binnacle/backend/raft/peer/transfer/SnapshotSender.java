package io.binnacle.backend.raft.peer.transfer;

import io.binnacle.backend.raft.channel.CallFailedException;
import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.call.StallTimeout;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends snapshots to one follower, and keeps the log entries that the follower needs after a
/// snapshot.
///
/// A chunk is on its way while the follower writes the one before it. A transfer has no time limit
/// while the follower makes progress. It is resumed when the connection breaks, or when the leader
/// steps down and is elected again. Used by one thread.
public final class SnapshotSender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
  private static final long POLL_MILLIS = 500;
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);
  private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("raft-snapshot-chunk").start(task);

  private final RaftServer.Division server;
  private final long term;
  private final FollowerInfo follower;
  private final PeerConnections connections;
  private final SnapshotTransferState transfers;
  private final Configurations configurations;
  private final String member;
  private Optional<KeptLog> keptLog = Optional.empty();

  /// The configuration for the snapshot that is being sent.
  private LogEntryProto configuration = LogEntryProto.getDefaultInstance();

  /// The call with the next chunk, if that was sent before the previous one was answered.
  private Optional<ChunkCall> sentAhead = Optional.empty();

  /// @param written completes when the chunk is written to the connection, or cannot be
  private record ChunkCall(CompletableFuture<?> written, CompletableFuture<byte[]> answer) {}

  /// The log entries after a snapshot. They are kept until the follower has received them, or makes
  /// no more progress.
  private record KeptLog(SnapshotChunks transfer, StallTimeout stallTimeout) {}

  /// The result of a transfer.
  ///
  /// @param index the last entry that the snapshot covers
  /// @param reply the follower's last answer
  public record Result(long index, InstallSnapshotReplyProto reply) {}

  /// Finds the configuration that is sent with a snapshot.
  public interface Configurations {
    /// @param index the last entry that the snapshot covers
    LogEntryProto at(long index) throws IOException;
  }

  /// @param term the term in which this member leads
  public SnapshotSender(
      RaftServer.Division server,
      long term,
      FollowerInfo follower,
      PeerConnections connections,
      SnapshotTransferState transfers,
      Configurations configurations) {
    this.server = server;
    this.term = term;
    this.configurations = configurations;
    this.follower = follower;
    this.connections = connections;
    this.transfers = transfers;
    this.member = follower.getId().toString();
  }

  /// Sends a snapshot, and returns when the follower has it, or does not need it.
  ///
  /// @param newest the snapshot to send, unless the transfer of an earlier one can be resumed
  /// @throws IOException when the transfer failed; the next call resumes it only after an
  ///   [InterruptedIOException]
  public Result send(SnapshotInfo newest) throws IOException, InterruptedException {
    close();
    SnapshotChunks chunks = open(newest);
    boolean resumable = false;
    try {
      InstallSnapshotReplyProto reply = send(chunks);
      resumable = reply.getResult() == InstallSnapshotResult.NOT_LEADER;
      if (!resumable) {
        StallTimeout stallTimeout = new StallTimeout(STALL_TIMEOUT, follower::getMatchIndex);
        keptLog = Optional.of(new KeptLog(chunks, stallTimeout));
      }
      return new Result(chunks.snapshot().getIndex(), reply);
    } catch (InterruptedException | InterruptedIOException e) {
      resumable = true;
      throw e;
    } finally {
      if (resumable) {
        transfers.suspend(member, chunks);
      } else {
        chunks.close();
        if (keptLog.isEmpty()) {
          transfers.releaseLog(chunks);
        }
      }
    }
  }

  private SnapshotChunks open(SnapshotInfo newest) throws IOException, InterruptedException {
    Optional<SnapshotChunks> suspended = transfers.resume(member);
    if (suspended.isPresent()) {
      if (knowsTransfer(suspended.get().id()).orElse(false)) {
        return suspended.get();
      }
      transfers.releaseLog(suspended.get());
      suspended.get().close();
    }
    return new SnapshotChunks(newest);
  }

  private InstallSnapshotReplyProto send(SnapshotChunks chunks)
      throws IOException, InterruptedException {
    logProgress("sending a snapshot to a member", chunks);
    long loggedAt = System.nanoTime();
    sentAhead = Optional.empty();
    configuration = configurations.at(chunks.snapshot().getIndex());
    while (true) {
      InstallSnapshotReplyProto reply = sendChunk(chunks);
      follower.updateLastRpcResponseTime();
      transfers.countProgress(member);
      // Not before there is an answer: otherwise the log would grow while the member is down.
      transfers.keepLogAfter(chunks, chunks.snapshot().getIndex());
      if (!reply.getServerReply().getSuccess()
          || reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
        return reply;
      }
      chunks.advance();
      if (!chunks.hasNext()) {
        logProgress("sent a snapshot to a member", chunks);
        return reply;
      }
      if (System.nanoTime() - loggedAt > LOG_NANOS) {
        logProgress("sending a snapshot to a member", chunks);
        loggedAt = System.nanoTime();
      }
    }
  }

  private InstallSnapshotRequestProto request(SnapshotChunkProto chunk) {
    InstallSnapshotRequestProto.Builder request =
        InstallSnapshotRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRequestorId(server.getId().toByteString())
                    .setReplyId(follower.getId().toByteString())
                    .setRaftGroupId(
                        RaftGroupIdProto.newBuilder()
                            .setId(server.getGroup().getGroupId().toByteString())))
            .setLeaderTerm(term)
            .setSnapshotChunk(chunk);
    if (chunk.getDone()) {
      request.setLastRaftConfigurationLogEntryProto(configuration);
    }
    return request.build();
  }

  private void logProgress(String message, SnapshotChunks chunks) {
    LOG.atInfo()
        .addKeyValue("member", member)
        .addKeyValue("sent", Megabytes.format(chunks.bytesTaken(), chunks.size()))
        .log(message);
  }

  /// Returns the answer to the next chunk, and sends the one after it meanwhile.
  private InstallSnapshotReplyProto sendChunk(SnapshotChunks chunks)
      throws IOException, InterruptedException {
    String transfer = chunks.id();
    while (true) {
      SnapshotChunkProto chunk = chunks.next();
      ChunkCall call =
          sentAhead.orElseGet(() -> call(chunk, CompletableFuture.completedFuture(chunk)));
      // The answer to the first chunk tells whether the follower needs the snapshot at all.
      sentAhead =
          chunk.getRequestIndex() == 0
              ? Optional.empty()
              : chunks.afterNext().map(following -> call(following, call.written()));
      try {
        return InstallSnapshotReplyProto.parseFrom(awaitAnswer(transfer, call.answer()));
      } catch (CallFailedException | TimeoutIOException e) {
        throw e;
      } catch (IOException e) {
        sentAhead = Optional.empty();
        // The chunk may have arrived. It can be sent again if the member still knows the transfer,
        // since it then installs each chunk only once.
        Optional<Boolean> known = knowsTransfer(transfer);
        if (known.isEmpty()) {
          throw new InterruptedIOException("the member cannot be reached: " + e.getMessage());
        }
        if (!known.get()) {
          throw e;
        }
        LOG.atInfo()
            .addKeyValue("member", member)
            .addKeyValue("reason", e.getMessage())
            .log("connection lost while sending a snapshot; resuming");
      }
    }
  }

  /// Sends a chunk on a separate thread. This may take long on a slow network, and meanwhile this
  /// thread must tell Ratis that the follower is alive.
  ///
  /// @param previous completes when the chunk before it is written
  private ChunkCall call(SnapshotChunkProto chunk, CompletableFuture<?> previous) {
    InstallSnapshotRequestProto request = request(chunk);
    follower.updateLastRpcSendTime(/* isHeartbeat= */ false);
    CompletableFuture<SnapshotChunkProto> written = new CompletableFuture<>();
    CompletableFuture<byte[]> answer =
        CompletableFuture.supplyAsync(request::toByteArray, VIRTUAL_THREADS)
            .thenCombine(previous, (body, _) -> body)
            .thenComposeAsync(
                body -> {
                  try {
                    return connections.call(
                        member, ConnectionType.RAFT, CallKind.INSTALL_SNAPSHOT.code(), body);
                  } finally {
                    written.complete(chunk);
                  }
                },
                VIRTUAL_THREADS);
    return new ChunkCall(written, answer);
  }

  /// Waits for an answer as long as the follower makes progress. Meanwhile tells Ratis that the
  /// follower is alive.
  private byte[] awaitAnswer(String transfer, CompletableFuture<byte[]> call)
      throws IOException, InterruptedException {
    long[] steps = new long[1]; // An array, so that the lambda can read the current value.
    StallTimeout stallTimeout = new StallTimeout(STALL_TIMEOUT, () -> steps[0]);
    while (true) {
      try {
        return call.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
      } catch (TimeoutException e) {
        Optional<Progress> progress = progress(transfer);
        if (progress.isPresent()) {
          follower.updateLastRpcResponseTime();
          steps[0] = progress.get().steps();
        }
        if (stallTimeout.hasExpired()) {
          throw new TimeoutIOException(
              "the member made no progress for " + STALL_TIMEOUT.toSeconds() + " s", e);
        }
      }
    }
  }

  /// Returns whether the follower still has the chunks that it received in a transfer; empty when
  /// it cannot be reached.
  private Optional<Boolean> knowsTransfer(String transfer) throws InterruptedException {
    // The progress is constant, which makes this a plain timeout.
    StallTimeout stallTimeout = new StallTimeout(STALL_TIMEOUT, () -> 0);
    while (!stallTimeout.hasExpired() && server.getInfo().isLeader()) {
      Optional<Progress> progress = progress(transfer);
      if (progress.isPresent()) {
        return progress.map(Progress::known);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return Optional.empty();
  }

  /// A follower's answer about a transfer.
  ///
  /// @param known whether the follower knows the transfer
  /// @param steps a number that changes with each chunk
  private record Progress(boolean known, long steps) {}

  private Optional<Progress> progress(String transfer) throws InterruptedException {
    try {
      ByteBuffer answer =
          ByteBuffer.wrap(
              CallKind.PROGRESS
                  .request(connections, member, transfer.getBytes(StandardCharsets.UTF_8))
                  .get(POLL_MILLIS, TimeUnit.MILLISECONDS));
      // The index of the last applied log entry. The steps follow if the member knows the transfer.
      answer.getLong();
      return Optional.of(
          answer.hasRemaining()
              ? new Progress(/* known= */ true, answer.getLong())
              : new Progress(/* known= */ false, 0));
    } catch (ExecutionException | TimeoutException e) {
      LOG.atDebug().setCause(e).log("no response from a member about its progress with a snapshot");
      return Optional.empty();
    }
  }

  /// Releases the kept log entries when the follower has caught up to the newest snapshot, or no
  /// longer makes progress.
  public void releaseLogWhenCaughtUp() {
    if (keptLog.isPresent()) {
      SnapshotInfo newest = server.getStateMachine().getLatestSnapshot();
      if (newest == null
          || follower.getMatchIndex() >= newest.getIndex()
          || keptLog.get().stallTimeout().hasExpired()) {
        close();
      }
    }
  }

  @Override
  public void close() {
    keptLog.ifPresent(kept -> transfers.releaseLog(kept.transfer()));
    keptLog = Optional.empty();
  }
}
