package io.binnacle.backend.h2.sql;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import org.h2.store.fs.FileBaseDefault;

/// A channel with synchronous writes, which writes the last sector of each buffer separately after
/// the rest.
///
/// H2 ends each chunk with a footer and ignores a chunk without one. Since the footer reaches the
/// disk after the rest of the chunk, a chunk with a footer is complete.
final class OrderedFileChannel extends FileBaseDefault {
  private static final int SECTOR_BYTES = 512;

  private final FileChannel channel;

  /// @param channel a channel that writes synchronously
  OrderedFileChannel(FileChannel channel) {
    this.channel = channel;
  }

  @Override
  public synchronized int read(ByteBuffer target, long position) throws IOException {
    return channel.read(target, position);
  }

  @Override
  public synchronized int write(ByteBuffer source, long position) throws IOException {
    int limit = source.limit();
    int length = source.remaining();
    long at = position;
    if (length > SECTOR_BYTES) {
      source.limit(limit - SECTOR_BYTES);
      at = writeFully(source, at);
      source.limit(limit);
    }
    writeFully(source, at);
    return length;
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  @Override
  protected void implTruncate(long size) throws IOException {
    channel.truncate(size);
  }

  @Override
  public void force(boolean metadata) throws IOException {
    channel.force(metadata);
  }

  @Override
  public FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return channel.tryLock(position, size, shared);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    channel.close();
  }

  private long writeFully(ByteBuffer source, long position) throws IOException {
    long at = position;
    while (source.hasRemaining()) {
      at += channel.write(source, at);
    }
    return at;
  }
}
