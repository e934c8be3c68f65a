package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.serializer.GroupSerializerObjectArray;

/// Writes the same bytes as MapDB's `Serializer.BYTE_ARRAY`, but reuses the buffers of rows and
/// blocks. Used by one thread.
final class BlockSerializer extends GroupSerializerObjectArray<ByteBuffer> {
  private final Queue<ByteBuffer> writtenRows = new ArrayDeque<>();
  private DataOutput2 previous = new DataOutput2();

  /// Returns an empty buffer for a row, which is reused once MapDB has serialized it.
  ByteBuffer rowBuffer(int length) {
    ByteBuffer free = writtenRows.poll();
    return free == null || free.capacity() < length ? ByteBuffer.allocate(length) : free.clear();
  }

  @Override
  public void valueArraySerialize(DataOutput2 out, Object rows) throws IOException {
    // MapDB would grow a new buffer for each block, although it copies the block out at once.
    if (out.pos == 0) {
      out.buf = previous.buf;
      out.sizeMask = previous.sizeMask;
    }
    out.packInt(valueArraySize(rows));
    super.valueArraySerialize(out, rows);
    previous = out;
  }

  @Override
  public void serialize(DataOutput2 out, ByteBuffer row) throws IOException {
    out.packInt(row.limit());
    out.write(row.array(), row.arrayOffset(), row.limit());
    writtenRows.add(row);
  }

  @Override
  public ByteBuffer deserialize(DataInput2 block, int available) {
    throw new UnsupportedOperationException("TableReader reads the rows");
  }
}
