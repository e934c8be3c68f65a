package io.binnacle.backend.raft.snapshot;

import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.mapdb.DataInput2;
import org.mapdb.volume.RandomAccessFileVol;
import org.mapdb.volume.Volume;

/// A read-only file for MapDB that remembers the position of the last block read, which MapDB does
/// not tell a serializer. Used by one thread.
final class TableVolume extends Volume {
  /// MapDB's iterator reads the keys and values of the next block before it returns the last row of
  /// the current one.
  private static final int BUFFERS = 4;

  private final Volume file;
  private final byte[][] buffers = new byte[BUFFERS][0];
  private int lastBuffer;
  private long blockPosition;

  TableVolume(Path path) {
    boolean readOnly = true;
    file = RandomAccessFileVol.FACTORY.makeVolume(path.toString(), readOnly);
  }

  /// Returns the position in the file at which the last input of [#getDataInput] begins.
  long blockPosition() {
    return blockPosition;
  }

  @Override
  public DataInput2 getDataInput(long offset, int size) {
    lastBuffer = (lastBuffer + 1) % BUFFERS;
    if (buffers[lastBuffer].length < size) {
      buffers[lastBuffer] = new byte[size];
    }
    byte[] block = buffers[lastBuffer];
    file.getData(offset, block, 0, size);
    blockPosition = offset;
    return new DataInput2.ByteArray(block);
  }

  @Override
  public long getLong(long offset) {
    return file.getLong(offset);
  }

  @Override
  public int getInt(long offset) {
    return file.getInt(offset);
  }

  @Override
  public byte getByte(long offset) {
    return file.getByte(offset);
  }

  @Override
  public void getData(long offset, byte[] bytes, int from, int size) {
    file.getData(offset, bytes, from, size);
  }

  @Override
  public long length() {
    return file.length();
  }

  @Override
  public File getFile() {
    return file.getFile();
  }

  @Override
  public boolean getFileLocked() {
    return file.getFileLocked();
  }

  @Override
  public int sliceSize() {
    return file.sliceSize();
  }

  @Override
  public boolean isSliced() {
    return file.isSliced();
  }

  @Override
  public boolean isReadOnly() {
    return true;
  }

  @Override
  public void close() {
    file.close();
  }

  @Override
  public void ensureAvailable(long offset) {
    throw readOnly();
  }

  @Override
  public void truncate(long size) {
    throw readOnly();
  }

  @Override
  public void putLong(long offset, long value) {
    throw readOnly();
  }

  @Override
  public void putInt(long offset, int value) {
    throw readOnly();
  }

  @Override
  public void putByte(long offset, byte value) {
    throw readOnly();
  }

  @Override
  public void putData(long offset, byte[] bytes, int from, int size) {
    throw readOnly();
  }

  @Override
  public void putData(long offset, ByteBuffer bytes) {
    throw readOnly();
  }

  @Override
  public void clear(long from, long to) {
    throw readOnly();
  }

  @Override
  public void sync() {
    throw readOnly();
  }

  private static UnsupportedOperationException readOnly() {
    return new UnsupportedOperationException("a snapshot never changes");
  }
}
