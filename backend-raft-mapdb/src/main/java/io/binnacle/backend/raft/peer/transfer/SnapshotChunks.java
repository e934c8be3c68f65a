package io.binnacle.backend.raft.peer.transfer;

import io.binnacle.backend.raft.snapshot.DamagedSnapshotException;
import io.binnacle.backend.raft.snapshot.SnapshotChecksum;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.MD5FileUtil;

/// Reads a snapshot's file in the chunks that a receiver's Ratis expects. Replaces the reader of
/// Ratis, which reads the whole file again for each chunk.
///
/// The file is read only once, each chunk while the previous one is on its way. It stays open, so
/// it can be read to its end even when newer snapshots have replaced it in the directory. Used by
/// one thread.
final class SnapshotChunks implements Closeable {
  private static final int CHUNK_BYTES = 2 << 20;

  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("raft-snapshot-read").start(task);

  /// The directory for the file at the receiver, inside the directory of its Raft group.
  private static final String TARGET_DIRECTORY = "sm";

  private final SnapshotInfo snapshot;
  private final String id = UUID.randomUUID().toString();
  private final FileInfo file;
  private final InputStream in;
  private final SnapshotChecksum checksum;

  private long bytesTaken;

  /// The chunks that were returned and not received yet: two at most.
  private final Deque<SnapshotChunkProto> unanswered = new ArrayDeque<>();

  /// The chunk after these. Only one is read at a time.
  private CompletableFuture<SnapshotChunkProto> upcoming;

  private boolean reachedEnd;

  SnapshotChunks(SnapshotInfo snapshot) throws IOException {
    this.snapshot = snapshot;
    this.file = snapshot.getFiles().getFirst();
    this.in = Files.newInputStream(file.getPath());
    this.checksum = new SnapshotChecksum(size());
    this.upcoming = readAhead(0);
  }

  SnapshotInfo snapshot() {
    return snapshot;
  }

  /// Identifies this transfer.
  String id() {
    return id;
  }

  long size() {
    return file.getFileSize();
  }

  /// Returns the number of bytes in the chunks that were returned.
  long bytesTaken() {
    return bytesTaken;
  }

  boolean hasNext() {
    return !unanswered.isEmpty() || !reachedEnd;
  }

  /// Returns the next chunk to send: the same one until [#advance] is called.
  SnapshotChunkProto next() throws IOException {
    if (unanswered.isEmpty() && !takeUpcoming()) {
      throw new NoSuchElementException("the snapshot has no more chunks");
    }
    return unanswered.getFirst();
  }

  /// Returns the chunk after that of [#next]; empty if that is the last.
  Optional<SnapshotChunkProto> afterNext() throws IOException {
    next();
    return unanswered.size() > 1 || takeUpcoming()
        ? Optional.of(unanswered.getLast())
        : Optional.empty();
  }

  /// @return false at the end of the file
  private boolean takeUpcoming() throws IOException {
    if (reachedEnd) {
      return false;
    }
    SnapshotChunkProto chunk = take(upcoming);
    unanswered.addLast(chunk);
    bytesTaken += chunk.getFileChunks(0).getData().size();
    reachedEnd = chunk.getDone();
    if (!reachedEnd) {
      upcoming = readAhead(chunk.getRequestIndex() + 1);
    }
    return true;
  }

  private SnapshotChunkProto take(CompletableFuture<SnapshotChunkProto> read) throws IOException {
    try {
      return read.join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause() instanceof UncheckedIOException io ? io.getCause() : e;
      throw cause instanceof DamagedSnapshotException damage
          ? damage
          : new DamagedSnapshotException(file.getPath(), "it cannot be read: " + cause, e);
    }
  }

  /// Moves to the next chunk, after the current one was received.
  void advance() {
    unanswered.removeFirst();
  }

  private CompletableFuture<SnapshotChunkProto> readAhead(int index) {
    return CompletableFuture.supplyAsync(() -> read(index), VIRTUAL_THREADS);
  }

  private SnapshotChunkProto read(int index) {
    try {
      FileChunkProto chunk = readFileChunk(index);
      return SnapshotChunkProto.newBuilder()
          .setRequestId(id)
          .setRequestIndex(index)
          .setTermIndex(snapshot.getTermIndex().toProto())
          .addFileChunks(chunk)
          .setTotalSize(file.getFileSize())
          .setDone(chunk.getDone())
          .build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private FileChunkProto readFileChunk(int index) throws IOException {
    long offset = (long) index * CHUNK_BYTES;
    byte[] data = new byte[(int) Math.min(CHUNK_BYTES, size() - offset)];
    if (in.readNBytes(data, 0, data.length) < data.length) {
      throw new EOFException(file.getPath() + " ended unexpectedly");
    }
    boolean isLast = offset + data.length == size();
    checksum.add(offset, ByteBuffer.wrap(data));
    if (isLast) {
      // Without the last chunk, no member installs the snapshot.
      checksum.verify(file.getPath());
    }
    FileChunkProto.Builder chunk =
        FileChunkProto.newBuilder()
            .setFilename(
                Path.of(TARGET_DIRECTORY, file.getPath().getFileName().toString()).toString())
            .setOffset(offset)
            .setChunkIndex(index)
            .setDone(isLast)
            .setData(UnsafeByteOperations.unsafeWrap(data));
    if (index == 0 && isLast) {
      // The receiver passes only the data of the first chunk to Ratis, which checks this digest.
      chunk.setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(data)));
    }
    return chunk.build();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
