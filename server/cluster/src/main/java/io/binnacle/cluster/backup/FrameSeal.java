package io.binnacle.cluster.backup;

import java.util.OptionalInt;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/// Seals the frames of a backup, so that changed, reordered, missing and additional frames are
/// noticed. Confined to one thread.
sealed interface FrameSeal {
  /// The maximum number of bytes that sealing adds.
  int OVERHEAD = 16;

  /// Seals the start of `content`, and appends it to the heap buffer `sealed`.
  void seal(long index, int kind, byte[] content, int length, ByteBuffer sealed);

  /// Opens the start of `sealed` into `content`, which must be as long.
  ///
  /// @return the length of the content; empty if it was not sealed at this position of this backup
  OptionalInt open(long index, int kind, byte[] sealed, int length, byte[] content);

  /// Returns the additional data that is sealed with the content: the header's digest, and the
  /// number and kind of the frame.
  private static byte[] additionalData(Bytes headerDigest, long index, int kind) {
    return ByteBuffer.allocate(headerDigest.length() + Long.BYTES + 1)
        .put(headerDigest.toArray())
        .putLong(index)
        .put((byte) kind)
        .array();
  }

  /// A checksum, which detects accidental damage.
  record Plain(Bytes headerDigest) implements FrameSeal {
    @Override
    public void seal(long index, int kind, byte[] content, int length, ByteBuffer sealed) {
      sealed.put(content, 0, length).putInt(sum(index, kind, content, length));
    }

    @Override
    public OptionalInt open(long index, int kind, byte[] sealed, int length, byte[] content) {
      int end = length - Integer.BYTES;
      if (end < 0 || ByteBuffer.wrap(sealed).getInt(end) != sum(index, kind, sealed, end)) {
        return OptionalInt.empty();
      }
      System.arraycopy(sealed, 0, content, 0, end);
      return OptionalInt.of(end);
    }

    private int sum(long index, int kind, byte[] content, int length) {
      CRC32C sum = new CRC32C();
      sum.update(additionalData(headerDigest, index, kind));
      sum.update(content, 0, length);
      return (int) sum.getValue();
    }
  }

  /// Authenticated encryption (AES-256-GCM). The nonce is the number of the frame, since each
  /// backup has a key of its own.
  record Encrypted(Bytes headerDigest, SecretKey key) implements FrameSeal {
    private static final int TAG_BITS = 128;
    private static final int NONCE_BYTES = 12;

    @Override
    public void seal(long index, int kind, byte[] content, int length, ByteBuffer sealed) {
      try {
        int start = sealed.arrayOffset() + sealed.position();
        Cipher cipher = cipher(Cipher.ENCRYPT_MODE, index, kind);
        int written = cipher.doFinal(content, 0, length, sealed.array(), start);
        sealed.position(sealed.position() + written);
      } catch (GeneralSecurityException e) {
        throw unavailable(e);
      }
    }

    @Override
    public OptionalInt open(long index, int kind, byte[] sealed, int length, byte[] content) {
      try {
        return OptionalInt.of(
            cipher(Cipher.DECRYPT_MODE, index, kind).doFinal(sealed, 0, length, content));
      } catch (AEADBadTagException e) {
        return OptionalInt.empty();
      } catch (GeneralSecurityException e) {
        throw unavailable(e);
      }
    }

    private Cipher cipher(int mode, long index, int kind) throws GeneralSecurityException {
      byte[] nonce =
          ByteBuffer.allocate(NONCE_BYTES).putLong(NONCE_BYTES - Long.BYTES, index).array();
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
      cipher.updateAAD(additionalData(headerDigest, index, kind));
      return cipher;
    }

    private static IllegalStateException unavailable(GeneralSecurityException e) {
      return new IllegalStateException("AES/GCM failed or is not available", e);
    }
  }
}
