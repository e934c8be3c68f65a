package io.binnacle.backend.raft.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.snapshot.DamagedSnapshotException;
import io.binnacle.backend.raft.snapshot.SnapshotFooters;
import io.binnacle.testing.FileDamage;
import io.binnacle.testing.Tier;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileChunkReader;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class SnapshotChunksTest {
  private static final long SIZE = (2L << 30) + (1 << 20);

  @TempDir private Path directory = Path.of("unset");

  @Test
  void aFileAboveTwoGibibytesIsSentWhole() throws Exception {
    Path path = directory.resolve("snapshot");
    try (RandomAccessFile sparse = new RandomAccessFile(path.toFile(), "rw")) {
      sparse.setLength(SIZE - SnapshotFooters.BYTES);
    }
    SnapshotFooters.appendTo(path);
    long at = 0;
    try (SnapshotChunks chunks = new SnapshotChunks(snapshot(path))) {
      for (int i = 0; chunks.hasNext(); i++) {
        SnapshotChunkProto chunkMessage = chunks.next();
        FileChunkProto chunk = chunkMessage.getFileChunks(0);
        assertThat(chunkMessage.getRequestIndex()).isEqualTo(i);
        assertThat(chunkMessage.getTotalSize()).isEqualTo(SIZE);
        assertThat(chunk.getOffset()).isEqualTo(at);
        at += chunk.getData().size();
        assertThat(chunks.bytesTaken()).isEqualTo(at);
        assertThat(chunkMessage.getDone()).isEqualTo(at == SIZE);
        assertThat(chunks.next()).isSameAs(chunkMessage);
        chunks.advance();
        assertThat(chunk.getFileDigest()).isEmpty();
      }
    }
    assertThat(at).isEqualTo(SIZE);
  }

  /// The receiver passes it to Ratis as it is, which checks the digest.
  @Test
  void anOnlyChunkIsThatOfRatis() throws Exception {
    byte[] content = new byte[1 << 20];
    new Random(1).nextBytes(content);
    Path path = SnapshotFooters.appendTo(Files.write(directory.resolve("snapshot"), content));
    try (SnapshotChunks chunks = new SnapshotChunks(snapshot(path));
        FileChunkReader ratis =
            FileChunkReader.newInstance(new FileInfo(path, null), Path.of("sm", "snapshot"))) {
      assertThat(chunks.next().getFileChunks(0)).isEqualTo(ratis.readFileChunk(2 << 20));
      chunks.advance();
      assertThat(chunks.hasNext()).isFalse();
    }
  }

  @Test
  void theLastChunkOfADamagedSnapshotIsNeverSent() throws Exception {
    Path path = SnapshotFooters.appendTo(Files.writeString(directory.resolve("snapshot"), "rows"));
    FileDamage.CHANGED_BIT.apply(path, new Random(1));
    try (SnapshotChunks chunks = new SnapshotChunks(snapshot(path))) {
      assertThatThrownBy(chunks::next)
          .isInstanceOf(DamagedSnapshotException.class)
          .hasMessageContaining(path.toString());
    }
  }

  static SnapshotInfo snapshot(Path path) {
    return new SnapshotInfo() {
      @Override
      public TermIndex getTermIndex() {
        return TermIndex.valueOf(1, 1);
      }

      @Override
      public List<FileInfo> getFiles() {
        return List.of(new FileInfo(path, null));
      }
    };
  }
}
