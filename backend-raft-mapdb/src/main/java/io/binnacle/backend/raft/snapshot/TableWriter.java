package io.binnacle.backend.raft.snapshot;

import io.binnacle.backend.raft.value.StoredValue;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.mapdb.DBException;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;
import org.mapdb.volume.RandomAccessFileVol;
import org.mapdb.volume.Volume;

/// Writes rows to a new MapDB table, in the order of their keys. Used by one thread.
final class TableWriter implements AutoCloseable {
  /// MapDB's largest page size.
  private static final int PAGE_BYTES = 1 << 20;

  /// The number of rows in a block, which MapDB calls a node. MapDB fails when a block does not fit
  /// into a page, and leaves the end of a page empty when the next block does not. Readers accept
  /// any number.
  private static final int BLOCK_ROWS = 8;

  /// The maximum length of a row. A full block of such rows fits into a page.
  private static final int MAX_ROW_BYTES = 32 << 10;

  private final Path path;
  private final Volume volume;
  private final SortedTableMap.Sink<byte[], ByteBuffer> sink;
  private final BlockSerializer blocks = new BlockSerializer();
  private final RowChecksum checksum = new RowChecksum();
  private final SnapshotThrottle throttle;

  TableWriter(Path path, SnapshotThrottle throttle) throws IOException {
    this.path = path;
    this.throttle = throttle;
    boolean readOnly = false;
    try {
      // Not memory-mapped, so that a shrinking file or a failing disk causes an ordinary exception.
      this.volume = RandomAccessFileVol.FACTORY.makeVolume(path.toString(), readOnly);
      this.sink =
          SortedTableMap.create(volume, Serializer.BYTE_ARRAY, blocks)
              .pageSize(PAGE_BYTES)
              .nodeSize(BLOCK_ROWS)
              .createFromSink();
    } catch (DBException e) {
      throw toIoException(path, e);
    }
  }

  /// Adds a row.
  void put(byte[] key, byte[] value) throws IOException {
    put(key, value, Bytes.empty());
  }

  /// Adds a row whose value consists of two parts.
  void put(byte[] key, byte[] head, Bytes tail) throws IOException {
    int length = key.length + head.length + tail.length();
    if (length > MAX_ROW_BYTES) {
      throw new IOException("a row of " + length + " bytes exceeds the limit of " + MAX_ROW_BYTES);
    }
    ByteBuffer value = blocks.rowBuffer(length - key.length).put(head);
    StoredValue.copy(tail, value);
    checksum.add(key, value.flip());
    append(key, value.rewind());
  }

  /// Returns the number of rows that were added.
  long rows() {
    return checksum.rows();
  }

  /// Completes the table, but does not force it to the disk.
  void finish() throws IOException {
    append(SnapshotSection.END.key(), ByteBuffer.wrap(checksum.toBytes()));
    try {
      sink.create();
    } catch (DBException e) {
      throw toIoException(path, e);
    }
  }

  private void append(byte[] key, ByteBuffer value) throws IOException {
    try {
      sink.put(key, value);
      // Syncs after each step: one long sync at the end would delay the syncs of the log.
      throttle.countAndPause(key.length + value.limit(), volume::sync);
    } catch (DBException e) {
      throw toIoException(path, e);
    }
  }

  /// Converts an exception of MapDB. Its message is in the cause, if there is one.
  static IOException toIoException(Path path, DBException e) {
    Throwable cause = e.getCause() == null ? e : e.getCause();
    return new IOException("cannot write the snapshot " + path + ": " + cause, e);
  }

  @Override
  public void close() {
    volume.close();
  }
}
