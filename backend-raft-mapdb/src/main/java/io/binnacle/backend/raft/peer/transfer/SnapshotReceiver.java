package io.binnacle.backend.raft.peer.transfer;

import io.binnacle.backend.raft.channel.CallHandler.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Receives a snapshot from the leader. Passes each chunk to Ratis only once, even if it is sent
/// again after a connection broke; reports the progress; and removes the files of an abandoned
/// transfer. Thread-safe.
public final class SnapshotReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);
  private static final long LOG_SECONDS = 10;
  private static final String MISSING_CHUNKS = "this member does not have the previous chunks";

  /// The time without progress after which a transfer is abandoned. A leader tries to resume it for
  /// a shorter time.
  private static final long ABANDON_NANOS = TimeUnit.MINUTES.toNanos(3);

  /// The number of bytes after which received data is forced to the disk. If everything were forced
  /// only at the end, the leader would wait long for the answer to the last chunk.
  private static final long FORCE_INTERVAL_BYTES = 64 << 20;

  private final Installer installer;
  private final ReceivedSnapshotFiles files;
  private final LongSupplier applied;
  private final CountDownLatch closed = new CountDownLatch(1);

  /// Held while a chunk is installed.
  private final ReentrantLock lock = new ReentrantLock();

  private volatile @Nullable Transfer current;

  /// Installs one chunk, and answers the leader.
  public interface Installer {
    void install(InstallSnapshotRequestProto request, Answer answer) throws IOException;
  }

  /// @param installer passes the chunks to Ratis
  /// @param applied the index of the last applied entry
  public SnapshotReceiver(Installer installer, ReceivedSnapshotFiles files, LongSupplier applied) {
    this.installer = installer;
    this.files = files;
    this.applied = applied;
  }

  /// The progress of a snapshot that is being received. Changed under the lock.
  private static final class Transfer {
    private final String id;
    private final long size;
    private final long index;
    private volatile long receivedBytes;
    private volatile boolean isComplete;
    private volatile long lastProgressAt = System.nanoTime();
    private final AtomicBoolean isForcing = new AtomicBoolean();
    private volatile long forcedBytes;
    private int lastChunk = -1;
    private byte[] lastAnswer = new byte[0];

    Transfer(String id, long size, long index) {
      this.id = id;
      this.size = size;
      this.index = index;
    }
  }

  /// Answers the leader's question how far this member has got: returns the last applied log entry
  /// and, if this member is receiving the given transfer, a number that changes with each chunk.
  ///
  /// @param id the id of the transfer; empty for a question about the log alone
  public byte[] answerProgress(String id) {
    Transfer transfer = current;
    return transfer == null || !transfer.id.equals(id)
        ? ByteBuffer.allocate(Long.BYTES).putLong(applied.getAsLong()).array()
        : ByteBuffer.allocate(2 * Long.BYTES)
            .putLong(applied.getAsLong())
            .putLong(transfer.receivedBytes)
            .array();
  }

  /// Describes the snapshot that is being received, if there is one.
  public Optional<String> progress() {
    Transfer transfer = current;
    // The next leader may have sent log entries instead of the rest of the snapshot.
    return transfer == null || transfer.isComplete || applied.getAsLong() >= transfer.index
        ? Optional.empty()
        : Optional.of(
            "this member is receiving a snapshot of the store: "
                + Megabytes.format(transfer.receivedBytes, transfer.size));
  }

  /// Returns a number that changes while a snapshot is being received.
  public long receivedBytes() {
    Transfer transfer = current;
    return transfer == null ? 0 : transfer.receivedBytes;
  }

  /// Handles a chunk that the leader sent.
  ///
  /// @param from the leader's id
  public void receive(String from, byte[] body, Answer answer) {
    InstallSnapshotRequestProto request;
    try {
      // The chunk's data stays in the body instead of being copied.
      CodedInputStream in = UnsafeByteOperations.unsafeWrap(body).newCodedInput();
      in.enableAliasing(true);
      request = InstallSnapshotRequestProto.parser().parseFrom(in);
    } catch (InvalidProtocolBufferException e) {
      answer.fail("the chunk of a snapshot cannot be read: " + e.getMessage());
      return;
    }
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    lock.lock();
    try {
      Transfer transfer = current;
      if (transfer == null || !transfer.id.equals(chunk.getRequestId())) {
        if (chunk.getRequestIndex() > 0) {
          answer.fail(MISSING_CHUNKS);
          return;
        }
        transfer = beginTransfer(from, chunk);
      } else if (chunk.getRequestIndex() <= transfer.lastChunk) {
        answer.send(transfer.lastAnswer);
        return;
      } else if (chunk.getRequestIndex() > transfer.lastChunk + 1) {
        // The chunk before it was lost with a connection. The leader sends both again.
        answer.fail(MISSING_CHUNKS);
        return;
      }
      install(transfer, request, answer);
      forceIfDue(transfer);
    } finally {
      lock.unlock();
    }
  }

  private Transfer beginTransfer(String from, SnapshotChunkProto chunk) {
    clear();
    Transfer transfer =
        new Transfer(chunk.getRequestId(), chunk.getTotalSize(), chunk.getTermIndex().getIndex());
    current = transfer;
    LOG.atInfo()
        .addKeyValue("from", from)
        .addKeyValue("received", Megabytes.format(0, transfer.size))
        .log("receiving a snapshot from the leader");
    Thread.ofVirtual().name("raft-snapshot-watch").start(() -> watch(transfer));
    return transfer;
  }

  private void install(Transfer transfer, InstallSnapshotRequestProto request, Answer answer) {
    Answer recordingAnswer = recordingAnswer(transfer, request.getSnapshotChunk(), answer);
    try {
      installer.install(request, recordingAnswer);
    } catch (IOException | RuntimeException e) {
      recordingAnswer.fail(e);
    }
  }

  /// Records the result of a chunk before the answer is sent. The chunk of a deposed leader does
  /// not count, since that sends it again if it is elected again.
  private Answer recordingAnswer(Transfer transfer, SnapshotChunkProto chunk, Answer answer) {
    return new Answer() {
      @Override
      public void send(byte[] body) {
        InstallSnapshotResult result = resultOf(body);
        if (result != InstallSnapshotResult.NOT_LEADER) {
          transfer.lastChunk = chunk.getRequestIndex();
          transfer.lastAnswer = body;
          transfer.receivedBytes =
              chunk.getFileChunks(0).getOffset() + chunk.getFileChunks(0).getData().size();
          transfer.lastProgressAt = System.nanoTime();
          transfer.isComplete = chunk.getDone() || result != InstallSnapshotResult.SUCCESS;
        } else if (transfer.lastChunk < 0) {
          current = null;
        }
        answer.send(body);
      }

      @Override
      public void fail(String reason) {
        abandon(transfer, reason);
        answer.fail(reason);
      }
    };
  }

  private static InstallSnapshotResult resultOf(byte[] answer) {
    try {
      return InstallSnapshotReplyProto.parseFrom(answer).getResult();
    } catch (InvalidProtocolBufferException e) {
      return InstallSnapshotResult.UNRECOGNIZED;
    }
  }

  /// Forces received data to the disk from time to time, while more arrives.
  private void forceIfDue(Transfer transfer) {
    if (!transfer.isComplete
        && transfer.receivedBytes - transfer.forcedBytes >= FORCE_INTERVAL_BYTES
        && transfer.isForcing.compareAndSet(false, true)) {
      transfer.forcedBytes = transfer.receivedBytes;
      Thread.ofVirtual().name("raft-snapshot-force").start(() -> force(transfer));
    }
  }

  private void force(Transfer transfer) {
    try {
      files.force();
    } catch (IOException | UncheckedIOException e) {
      // All files are forced again before the snapshot is put in place. The transfer may have ended
      // meanwhile, which moves or removes its files.
      if (current == transfer && !transfer.isComplete) {
        LOG.atWarn()
            .setCause(e)
            .log("failed to sync a received snapshot chunk to disk; retrying later");
      }
    } finally {
      transfer.isForcing.set(false);
    }
  }

  private void clear() {
    try {
      files.clear();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("failed to remove an incomplete snapshot");
    }
  }

  /// Logs the progress of a transfer, and abandons it when no more chunks arrive.
  private void watch(Transfer transfer) {
    try {
      while (!closed.await(LOG_SECONDS, TimeUnit.SECONDS)
          && current == transfer
          && !transfer.isComplete) {
        if (System.nanoTime() - transfer.lastProgressAt < ABANDON_NANOS) {
          LOG.atInfo()
              .addKeyValue("received", Megabytes.format(transfer.receivedBytes, transfer.size))
              .log("receiving a snapshot from the leader");
        } else if (lock.tryLock()) {
          try {
            abandon(transfer, "no more chunks arrived");
          } finally {
            lock.unlock();
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Called under the lock.
  private void abandon(Transfer transfer, String reason) {
    if (current != transfer) {
      return;
    }
    current = null;
    LOG.atWarn()
        .addKeyValue("received", Megabytes.format(transfer.receivedBytes, transfer.size))
        .addKeyValue("reason", reason)
        .log("the snapshot transfer was interrupted; the leader will retry");
    clear();
  }

  public void close() {
    closed.countDown();
  }
}
