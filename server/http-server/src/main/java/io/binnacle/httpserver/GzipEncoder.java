package io.binnacle.httpserver;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.kernel.exchange.BodyWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.CRC32;

/// Writes one gzip stream (RFC 1952) in parts, each of which a client can decode at once. Not
/// thread-safe.
///
/// No part refers to an earlier one, so between them the encoder keeps a checksum instead of a
/// compressor with 256 KiB of native memory. The parts are not separate gzip members, because some
/// clients read only the first.
final class GzipEncoder {
  /// Smaller parts are not worth a compressor.
  static final int MIN_COMPRESSED_BYTES = 8 << 10;

  private static final int MAX_STORED_BLOCK_BYTES = 65_535;

  /// The magic number, the method "deflate", no flags, no time, and an unknown operating system.
  private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};

  /// The deflate blocks of the arrays that responses share.
  private static final BoundedCache<byte[], byte[]> SHARED = BoundedCache.whileKeyReferenced();

  private final CRC32 checksum = new CRC32();
  private long length;

  static void begin(OutputStream out) throws IOException {
    out.write(HEADER);
  }

  /// The number of bytes so far, before compression.
  long length() {
    return length;
  }

  void compress(BodyWriter part, OutputStream out) throws IOException {
    try (AdaptiveDeflater deflater = new AdaptiveDeflater(out)) {
      part.writeTo(
          new OutputStream() {
            @Override
            public void write(int one) throws IOException {
              write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
              add(bytes, offset, count);
              deflater.write(bytes, offset, count);
            }
          });
      deflater.flush();
    }
  }

  /// Compresses an array only once for all responses.
  ///
  /// @param part never changes
  void compressShared(byte[] part, OutputStream out) throws IOException {
    if (part.length < MIN_COMPRESSED_BYTES) {
      store(part, out);
    } else {
      add(part, 0, part.length);
      out.write(SHARED.getWithoutWaiting(part, () -> blocksOf(part)));
    }
  }

  private static byte[] blocksOf(byte[] part) {
    ByteArrayOutputStream blocks = new ByteArrayOutputStream();
    try (AdaptiveDeflater deflater = new AdaptiveDeflater(blocks)) {
      deflater.write(part, 0, part.length);
      deflater.flush();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return blocks.toByteArray();
  }

  /// Writes a part without compression.
  void store(byte[] part, OutputStream out) throws IOException {
    add(part, 0, part.length);
    for (int start = 0; start < part.length; start += MAX_STORED_BLOCK_BYTES) {
      int size = Math.min(part.length - start, MAX_STORED_BLOCK_BYTES);
      beginStoredBlock(size, /* isLast= */ false, out);
      out.write(part, start, size);
    }
  }

  /// Writes an empty block, until which Go's decoder holds back the stored parts.
  static void release(OutputStream out) throws IOException {
    beginStoredBlock(0, /* isLast= */ false, out);
  }

  void end(OutputStream out) throws IOException {
    beginStoredBlock(0, /* isLast= */ true, out);
    writeLittleEndian(checksum.getValue(), Integer.BYTES, out);
    writeLittleEndian(length, Integer.BYTES, out);
  }

  private void add(byte[] bytes, int offset, int count) {
    checksum.update(bytes, offset, count);
    length += count;
  }

  private static void beginStoredBlock(int size, boolean isLast, OutputStream out)
      throws IOException {
    out.write(isLast ? 1 : 0);
    writeLittleEndian(size, Short.BYTES, out);
    writeLittleEndian(~size, Short.BYTES, out);
  }

  private static void writeLittleEndian(long value, int bytes, OutputStream out)
      throws IOException {
    for (int i = 0; i < bytes; i++) {
      out.write((int) (value >>> (Byte.SIZE * i)));
    }
  }
}
