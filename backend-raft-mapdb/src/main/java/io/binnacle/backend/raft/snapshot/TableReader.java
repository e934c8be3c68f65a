package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.mapdb.DBException;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;
import org.mapdb.volume.RandomAccessFileVol;
import org.mapdb.volume.Volume;

/// Reads the rows of a snapshot in order, and verifies them by the count and checksum in the last
/// row. Used by one thread.
final class TableReader implements AutoCloseable {
  private final Path path;
  private final Volume volume;
  private final long size;
  private final Iterator<Map.Entry<byte[], byte[]>> rows;
  private final RowChecksum checksum = new RowChecksum();
  private final SnapshotThrottle throttle;
  private Map.Entry<byte[], byte[]> row;

  /// @throws DamagedSnapshotException when the file has changed since it was written
  TableReader(Path path, SnapshotThrottle throttle) throws IOException {
    SnapshotFooter.check(path, throttle);
    this.path = path;
    this.throttle = throttle;
    boolean readOnly = true;
    try {
      this.volume = RandomAccessFileVol.FACTORY.makeVolume(path.toString(), readOnly);
    } catch (DBException e) {
      throw TableWriter.toIoException(path, e);
    }
    try {
      SortedTableMap<byte[], byte[]> table =
          SortedTableMap.open(volume, Serializer.BYTE_ARRAY, Serializer.BYTE_ARRAY);
      this.size = table.sizeLong();
      this.rows = table.entryIterator();
      this.row = rows.next();
    } catch (RuntimeException e) {
      volume.close();
      throw damagedTable(e);
    }
  }

  /// Returns the key of the current row.
  byte[] key() {
    return row.getKey();
  }

  /// Returns the value of the current row.
  byte[] value() {
    return row.getValue();
  }

  /// Returns whether the current row belongs to a section.
  boolean isIn(SnapshotSection section) {
    return section.contains(key());
  }

  /// Moves to the next row.
  void advance() throws IOException {
    checksum.add(key(), value());
    throttle.countAndPause(key().length + value().length);
    try {
      row = rows.next();
    } catch (RuntimeException e) {
      throw damagedTable(e);
    }
  }

  /// Verifies all rows before the current one, which must be the last.
  ///
  /// @throws DamagedSnapshotException when rows were changed, added or removed
  void verifyRows() throws DamagedSnapshotException {
    if (!Arrays.equals(key(), SnapshotSection.END.key()) || rows.hasNext()) {
      throw new DamagedSnapshotException(path, "it has unexpected rows");
    }
    if (checksum.rows() + 1 != size || !Arrays.equals(value(), checksum.toBytes())) {
      throw new DamagedSnapshotException(path, "its rows do not match their count or checksum");
    }
  }

  @Override
  public void close() {
    volume.close();
  }

  private DamagedSnapshotException damagedTable(RuntimeException e) {
    return new DamagedSnapshotException(
        path,
        e instanceof NoSuchElementException
            ? "its last row is missing"
            : "its table cannot be decoded",
        e);
  }
}
