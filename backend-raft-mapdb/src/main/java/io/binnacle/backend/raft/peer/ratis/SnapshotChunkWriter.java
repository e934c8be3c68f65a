package io.binnacle.backend.raft.peer.ratis;

import io.binnacle.backend.raft.channel.CallHandler.Answer;
import io.binnacle.backend.raft.peer.transfer.ReceivedSnapshotFiles;
import io.binnacle.backend.raft.peer.transfer.SnapshotReceiver;
import io.binnacle.backend.raft.snapshot.DamagedSnapshotException;
import io.binnacle.backend.raft.snapshot.SnapshotChecksum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;

/// Writes the chunks of a received snapshot to its file, and passes them on to Ratis without their
/// data. Ratis would hash all of it by MD5, which takes a quarter of the transfer's time. The
/// snapshot's own checksum is quicker, and also shows damage on the leader's disk before this
/// member's snapshots are replaced.
///
/// Ratis still checks the leader's term and the order, creates the file from the first chunk, and
/// puts it in place after the last. Used by one thread at a time.
public final class SnapshotChunkWriter implements SnapshotReceiver.Installer {
  private final SnapshotReceiver.Installer ratis;
  private final ReceivedSnapshotFiles files;

  /// The digest that Ratis expects at the end: that of all the data that it was given.
  private ByteString firstChunkDigest = ByteString.EMPTY;

  private SnapshotChecksum checksum = new SnapshotChecksum(0);

  public SnapshotChunkWriter(SnapshotReceiver.Installer ratis, ReceivedSnapshotFiles files) {
    this.ratis = ratis;
    this.files = files;
  }

  @Override
  public void install(InstallSnapshotRequestProto request, Answer answer) throws IOException {
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    FileChunkProto part = chunk.getFileChunks(0);
    if (part.getOffset() == 0) {
      MessageDigest digest = MD5FileUtil.newMD5();
      digest.update(part.getData().asReadOnlyByteBuffer());
      firstChunkDigest = ByteString.copyFrom(digest.digest());
      checksum = new SnapshotChecksum(chunk.getTotalSize());
      verify(chunk, part);
      ratis.install(request, answer);
      return;
    }
    Path file =
        files.directoryOf(chunk.getRequestId()).resolve(Path.of(part.getFilename()).getFileName());
    write(file, part);
    verify(chunk, part);
    FileChunkProto.Builder withoutData =
        part.toBuilder().clearData().setFileDigest(firstChunkDigest);
    ratis.install(
        request.toBuilder()
            .setSnapshotChunk(chunk.toBuilder().setFileChunks(0, withoutData))
            .build(),
        answer);
  }

  private static void write(Path file, FileChunkProto part) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.position(part.getOffset());
      ByteBuffer data = part.getData().asReadOnlyByteBuffer();
      while (data.hasRemaining()) {
        channel.write(data);
      }
    }
  }

  private void verify(SnapshotChunkProto chunk, FileChunkProto part) throws IOException {
    checksum.add(part.getOffset(), part.getData().asReadOnlyByteBuffer());
    if (chunk.getDone() || part.getDone()) {
      try {
        checksum.verify(Path.of(part.getFilename()));
      } catch (DamagedSnapshotException e) {
        throw new IOException("rejected the leader's snapshot " + e.file() + ": " + e.reason(), e);
      }
    }
  }
}
