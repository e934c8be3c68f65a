package io.binnacle.httpserver;

import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.spi.model.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/// A watch as one gzip stream (RFC 1952), of which a client can decode every batch at once.
/// Thread-safe as far as [WatchBody] requires.
///
/// Each batch is compressed on its own, so a waiting watch keeps a checksum instead of a compressor
/// with 256 KiB of native memory. The batches are not separate gzip members, because some clients
/// read only the first.
final class GzipWatchBody implements WatchBody {
  private static final int MAX_STORED_BLOCK_BYTES = 65_535;

  /// Smaller batches are not worth a compressor.
  private static final int MIN_COMPRESSED_BYTES = 8 << 10;

  /// The magic number, the method "deflate", no flags, no time, and an unknown operating system.
  private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};

  private final WatchBody events;
  private final CRC32 checksum = new CRC32();
  private long length;

  /// Only the initial list is compressed. Many watchers receive each later change at the same time,
  /// and would each compress it again.
  private boolean hasCaughtUp;

  GzipWatchBody(WatchBody events) {
    this.events = events;
  }

  @Override
  public Batch take() {
    Batch batch = events.take();
    int size = batch.frames().stream().mapToInt(frame -> frame.length).sum();
    boolean isInitial = !hasCaughtUp;
    hasCaughtUp |= batch.next() == Next.LATER && length + size > 0;
    if (size == 0 && batch.next() != Next.END) {
      return batch;
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    if (length == 0) {
      out.writeBytes(HEADER);
    }
    length += size;
    batch.frames().forEach(checksum::update);
    if (isInitial && size >= MIN_COMPRESSED_BYTES) {
      compress(batch.frames(), out);
    } else {
      batch.frames().forEach(frame -> store(frame, out));
      // Go's decoder holds data back until it reads an empty block.
      beginStoredBlock(0, /* isLast= */ false, out);
    }
    if (batch.next() == Next.END) {
      beginStoredBlock(0, /* isLast= */ true, out);
      writeLittleEndian(checksum.getValue(), Integer.BYTES, out);
      writeLittleEndian(length, Integer.BYTES, out);
    }
    return new Batch(List.of(out.toByteArray()), batch.next());
  }

  /// Writes blocks that refer to no earlier ones, and that end at a byte with an empty block.
  private static void compress(List<byte[]> frames, ByteArrayOutputStream out) {
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, /* nowrap= */ true)) {
      AdaptiveDeflater compressor = new AdaptiveDeflater(deflater, out);
      for (byte[] frame : frames) {
        compressor.write(frame, 0, frame.length);
      }
      compressor.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void store(byte[] frame, ByteArrayOutputStream out) {
    for (int start = 0; start < frame.length; start += MAX_STORED_BLOCK_BYTES) {
      int size = Math.min(frame.length - start, MAX_STORED_BLOCK_BYTES);
      beginStoredBlock(size, /* isLast= */ false, out);
      out.write(frame, start, size);
    }
  }

  private static void beginStoredBlock(int size, boolean isLast, ByteArrayOutputStream out) {
    out.write(isLast ? 1 : 0);
    writeLittleEndian(size, Short.BYTES, out);
    writeLittleEndian(~size, Short.BYTES, out);
  }

  private static void writeLittleEndian(long value, int bytes, ByteArrayOutputStream out) {
    for (int i = 0; i < bytes; i++) {
      out.write((int) (value >>> (Byte.SIZE * i)));
    }
  }

  @Override
  public void onMore(Runnable listener) {
    events.onMore(listener);
  }

  @Override
  public void fail(Status why) {
    events.fail(why);
  }

  @Override
  public void close() {
    events.close();
  }
}
