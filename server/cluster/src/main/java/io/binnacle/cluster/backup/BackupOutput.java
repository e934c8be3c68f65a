package io.binnacle.cluster.backup;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Writes a snapshot as a backup, one frame at a time. Without [#finish] the backup is incomplete,
/// which readers notice. Confined to one thread.
public final class BackupOutput extends OutputStream {
  static final int DATA_FRAME = 0;
  static final int END_FRAME = 1;
  static final int CHUNK_BYTES = 256 << 10;
  static final int FRAME_HEADER_BYTES = 1 + Integer.BYTES;
  static final int MAX_SEALED_BYTES = CHUNK_BYTES + FrameSeal.OVERHEAD;
  static final int END_BYTES = 2 * Long.BYTES;

  private final OutputStream out;
  private final FrameSeal seal;
  private final MessageDigest checksum = Sha256.newDigest();
  private final byte[] chunk = new byte[CHUNK_BYTES];
  private final ByteBuffer frame = ByteBuffer.allocate(FRAME_HEADER_BYTES + MAX_SEALED_BYTES);
  private int chunkLength;
  private long index;
  private long dataLength;

  /// Begins a backup with its header.
  ///
  /// @param out the destination, which is not closed
  /// @param key the encryption key; empty for none
  public BackupOutput(
      OutputStream out, BackupHeader header, Optional<BackupKey> key, RandomGenerator random)
      throws IOException {
    this(out, header, key, Optional.empty(), random);
  }

  /// Begins a backup with its header and, if there are any, its recovery files.
  ///
  /// @throws IllegalArgumentException if there are files but no key
  public BackupOutput(
      OutputStream out,
      BackupHeader header,
      Optional<BackupKey> key,
      Optional<RecoveryFiles> files,
      RandomGenerator random)
      throws IOException {
    if (files.isPresent() && key.isEmpty()) {
      throw new IllegalArgumentException("private keys are never written without encryption");
    }
    this.out = new DigestOutputStream(out, checksum);
    Optional<KeyCheck> keyCheck = key.map(known -> known.newKeyCheck(random));
    byte[] encoded = header.encode(keyCheck, files.isPresent());
    Bytes digest = Bytes.wrap(Sha256.of(encoded));
    this.seal =
        key.isPresent() && keyCheck.isPresent()
            ? new FrameSeal.Encrypted(digest, key.get().contentKey(keyCheck.get().salt()))
            : new FrameSeal.Plain(digest);
    this.out.write(encoded);
    if (files.isPresent()) {
      writeFiles(files.get().encode());
    }
  }

  private void writeFiles(byte[] encoded) throws IOException {
    if (encoded.length > RecoveryFiles.MAX_ENCODED_BYTES) {
      throw new IOException("the keys and settings are too large for a backup");
    }
    write(ByteBuffer.allocate(Integer.BYTES).putInt(encoded.length).array());
    write(encoded);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int count) throws IOException {
    for (int done = 0; done < count; ) {
      int copied = Math.min(count - done, CHUNK_BYTES - chunkLength);
      System.arraycopy(bytes, from + done, chunk, chunkLength, copied);
      chunkLength += copied;
      done += copied;
      if (chunkLength == CHUNK_BYTES) {
        writeFrame();
      }
    }
    dataLength += count;
  }

  /// Completes the backup.
  ///
  /// @param revision the revision of the snapshot
  public void finish(long revision) throws IOException {
    if (chunkLength > 0) {
      writeFrame();
    }
    writeFrame(
        END_FRAME,
        ByteBuffer.allocate(END_BYTES).putLong(revision).putLong(dataLength).array(),
        END_BYTES);
    out.write(checksum.digest());
    out.flush();
  }

  private void writeFrame() throws IOException {
    writeFrame(DATA_FRAME, chunk, chunkLength);
    chunkLength = 0;
  }

  private void writeFrame(int kind, byte[] content, int count) throws IOException {
    seal.seal(index++, kind, content, count, frame.position(FRAME_HEADER_BYTES));
    int end = frame.position();
    frame.rewind().put((byte) kind).putInt(end - FRAME_HEADER_BYTES);
    out.write(frame.array(), 0, end);
  }
}
