package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.mapdb.DBException;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;
import org.mapdb.serializer.GroupSerializerObjectArray;

/// Reads the rows of a snapshot in order, and verifies them by the count and checksum in the last
/// row. Used by one thread.
final class TableReader implements AutoCloseable {
  /// The value of a row, and its position in the file.
  private record RowValue(ByteBuffer contents, long position) {}

  private final Path path;
  private final TableVolume volume;
  private final long size;
  private final Iterator<Map.Entry<byte[], RowValue>> rows;
  private final RowChecksum checksum = new RowChecksum();
  private final SnapshotThrottle throttle;
  private Map.Entry<byte[], RowValue> row;

  /// @throws DamagedSnapshotException when the file has changed since it was written
  static TableReader open(Path path, SnapshotThrottle throttle) throws IOException {
    SnapshotFooter.check(path, throttle);
    return new TableReader(path, throttle);
  }

  /// Opens a file that was just compared with its [SnapshotFooter].
  static TableReader openChecked(Path path, SnapshotThrottle throttle) throws IOException {
    return new TableReader(path, throttle);
  }

  private TableReader(Path path, SnapshotThrottle throttle) throws IOException {
    this.path = path;
    this.throttle = throttle;
    try {
      this.volume = new TableVolume(path);
    } catch (DBException e) {
      throw TableWriter.toIoException(path, e);
    }
    try {
      SortedTableMap<byte[], RowValue> table =
          SortedTableMap.open(volume, Serializer.BYTE_ARRAY, new RowValueSerializer());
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

  /// Returns the value of the current row, which is valid until [#advance].
  ByteBuffer value() {
    return row.getValue().contents().duplicate();
  }

  /// Returns the position in the file at which the value of the current row begins.
  long valuePosition() {
    return row.getValue().position();
  }

  /// Returns the number of rows before the current one.
  long rowNumber() {
    return checksum.rows();
  }

  /// Returns whether the current row belongs to a section.
  boolean isIn(SnapshotSection section) {
    return section.contains(key());
  }

  /// Moves to the next row.
  void advance() throws IOException {
    ByteBuffer value = row.getValue().contents();
    throttle.countAndPause(key().length + value.remaining());
    checksum.add(key(), value);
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
    if (checksum.rows() + 1 != size || !value().equals(ByteBuffer.wrap(checksum.toBytes()))) {
      throw new DamagedSnapshotException(path, "its rows do not match their count or checksum");
    }
  }

  @Override
  public void close() {
    volume.close();
  }

  /// Reads what [Serializer#BYTE_ARRAY] wrote, without copying it out of its block.
  private final class RowValueSerializer extends GroupSerializerObjectArray<RowValue> {
    @Override
    public Object[] valueArrayDeserialize(DataInput2 block, int rowsInBlock) throws IOException {
      return super.valueArrayDeserialize(block, block.unpackInt());
    }

    @Override
    public RowValue deserialize(DataInput2 block, int available) throws IOException {
      int length = block.unpackInt();
      int start = block.getPos();
      block.setPos(start + length);
      ByteBuffer contents = ByteBuffer.wrap(block.internalByteArray()).slice(start, length);
      return new RowValue(contents, volume.blockPosition() + start);
    }

    @Override
    public void serialize(DataOutput2 out, RowValue value) {
      throw new UnsupportedOperationException("a snapshot never changes");
    }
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
