package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import org.mapdb.DataOutput2;
import org.mapdb.serializer.SerializerByteArray;

/// Writes the same bytes as its superclass, but all blocks of a table in one buffer. MapDB would
/// grow a new buffer for each block, although it copies the block out at once. Used by one thread.
final class BlockSerializer extends SerializerByteArray {
  private DataOutput2 previous = new DataOutput2();

  @Override
  public void valueArraySerialize(DataOutput2 out, Object rows) throws IOException {
    if (out.pos == 0) {
      out.buf = previous.buf;
      out.sizeMask = previous.sizeMask;
    }
    super.valueArraySerialize(out, rows);
    previous = out;
  }
}
