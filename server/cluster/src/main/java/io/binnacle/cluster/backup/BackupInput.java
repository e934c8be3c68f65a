package io.binnacle.cluster.backup;

import io.binnacle.apimachinery.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/// Reads the snapshot from a backup and verifies each frame before it returns the content. The
/// stream ends only if the backup is complete. Confined to one thread.
///
/// All failures are thrown as [IOException]; [BackupException#of] distinguishes a damaged backup
/// from a disk that cannot be read. Every later read throws the same failure.
public final class BackupInput extends InputStream {
  private static final int FRAMES_OF_SMALL_BACKUP = 8;

  private final InputStream in;
  private final BackupHeader header;
  private final FrameSeal seal;
  private final Optional<RecoveryFiles> recoveryFiles;
  private final MessageDigest checksum = Sha256.newDigest();
  private final byte[] sealed = new byte[BackupOutput.MAX_SEALED_BYTES];
  private final byte[] chunk = new byte[BackupOutput.MAX_SEALED_BYTES];
  private Optional<IOException> failure = Optional.empty();
  private int chunkLength;
  private int position;
  private long index;
  private long length;

  /// The revision of the snapshot; negative until the end has been read.
  private long revision = -1;

  /// Opens a backup and reads its header.
  ///
  /// @param in the source, closed by [#close]
  /// @param key the encryption key; empty for a backup that is not encrypted
  public BackupInput(InputStream in, Optional<BackupKey> key) throws IOException {
    this.in = new DigestInputStream(in, checksum);
    BackupHeader.ParsedHeader parsed = BackupHeader.read(this.in);
    this.header = parsed.header();
    this.seal = seal(parsed, key);
    this.recoveryFiles = parsed.hasFiles() ? Optional.of(readFiles()) : Optional.empty();
  }

  private RecoveryFiles readFiles() throws IOException {
    byte[] prefix = readNBytes(Integer.BYTES);
    int size = prefix.length < Integer.BYTES ? -1 : ByteBuffer.wrap(prefix).getInt();
    if (size < 0 || size > RecoveryFiles.MAX_ENCODED_BYTES) {
      throw BackupException.damaged("the length of its keys and settings is invalid");
    }
    return RecoveryFiles.decode(readNBytes(size));
  }

  private static FrameSeal seal(BackupHeader.ParsedHeader parsed, Optional<BackupKey> key)
      throws IOException {
    if (parsed.encryption().isEmpty()) {
      if (key.isPresent()) {
        // Otherwise an attacker could replace the file by one that is not encrypted.
        throw BackupException.asIoException(
            BackupException.keyError("it is not encrypted, but a key was specified"));
      }
      return new FrameSeal.Plain(parsed.digest());
    }
    KeyCheck keyCheck = parsed.encryption().get();
    if (key.isEmpty()) {
      throw BackupException.asIoException(
          BackupException.keyError("it is encrypted; specify its key"));
    }
    if (!key.get().matches(keyCheck)) {
      throw BackupException.asIoException(
          BackupException.keyError("it was encrypted with a different key"));
    }
    return new FrameSeal.Encrypted(parsed.digest(), key.get().contentKey(keyCheck.salt()));
  }

  public BackupHeader header() {
    return header;
  }

  /// Returns the keys and settings; empty if the backup has only a snapshot.
  public Optional<RecoveryFiles> recoveryFiles() {
    return recoveryFiles;
  }

  /// Returns the revision of the snapshot, which is known at the end of the stream.
  public long revision() {
    if (revision < 0) {
      throw new IllegalStateException("the end has not been read");
    }
    return revision;
  }

  /// Returns the number of bytes read from the data frames.
  public long length() {
    return length;
  }

  /// Reads and verifies the rest of the backup.
  public void verifyRest() throws IOException {
    while (hasMore()) {
      position = chunkLength;
    }
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? Byte.toUnsignedInt(chunk[position++]) : -1;
  }

  @Override
  public int read(byte[] bytes, int from, int count) throws IOException {
    if (count == 0) {
      return 0;
    }
    if (!hasMore()) {
      return -1;
    }
    int available = Math.min(count, chunkLength - position);
    System.arraycopy(chunk, position, bytes, from, available);
    position += available;
    return available;
  }

  private boolean hasMore() throws IOException {
    while (position == chunkLength) {
      if (revision >= 0) {
        return false;
      }
      if (failure.isPresent()) {
        throw failure.get();
      }
      try {
        readFrame();
      } catch (IOException e) {
        failure = Optional.of(e);
        throw e;
      }
    }
    return true;
  }

  private void readFrame() throws IOException {
    String name = "chunk " + index;
    byte[] frameHeader = in.readNBytes(BackupOutput.FRAME_HEADER_BYTES);
    if (frameHeader.length == 0) {
      throw BackupException.damaged("it ends before its last chunk: the file is truncated");
    }
    int sealedLength = readSealed(name, frameHeader);
    int kind = frameHeader[0];
    int contentLength =
        seal.open(index, kind, sealed, sealedLength, chunk)
            .orElseThrow(() -> BackupException.damaged(name + " is damaged"));
    if (++index == FRAMES_OF_SMALL_BACKUP) {
      CipherWarmUp.start();
    }
    if (kind == BackupOutput.DATA_FRAME) {
      chunkLength = contentLength;
      position = 0;
      length += contentLength;
    } else {
      verifyEnd(ByteBuffer.wrap(chunk, 0, contentLength));
    }
  }

  /// Returns the number of bytes that were read into [#sealed].
  private int readSealed(String name, byte[] frameHeader) throws IOException {
    if (frameHeader.length < BackupOutput.FRAME_HEADER_BYTES) {
      throw cutOff(name);
    }
    int size = ByteBuffer.wrap(frameHeader).getInt(1);
    boolean isKnownKind =
        frameHeader[0] == BackupOutput.DATA_FRAME || frameHeader[0] == BackupOutput.END_FRAME;
    if (!isKnownKind || size < 0 || size > sealed.length) {
      throw BackupException.damaged(name + " is damaged");
    }
    if (in.readNBytes(sealed, 0, size) < size) {
      throw cutOff(name);
    }
    return size;
  }

  private static IOException cutOff(String name) {
    return BackupException.damaged("it ends within " + name + ": the file is truncated");
  }

  private void verifyEnd(ByteBuffer numbers) throws IOException {
    if (numbers.remaining() != BackupOutput.END_BYTES) {
      throw BackupException.damaged("its end is damaged");
    }
    long endRevision = numbers.getLong();
    if (numbers.getLong() != length) {
      throw BackupException.damaged("its length differs from the one in its last frame");
    }
    byte[] expected = checksum.digest();
    byte[] sum = in.readNBytes(expected.length);
    if (sum.length < expected.length) {
      throw BackupException.damaged("it ends within its checksum: the file is truncated");
    }
    if (!Arrays.equals(sum, expected)) {
      throw BackupException.damaged("its checksum is wrong");
    }
    if (in.read() >= 0) {
      throw BackupException.damaged("it has unexpected data after its end");
    }
    revision = endRevision;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
