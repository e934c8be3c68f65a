package io.binnacle.backend.raft.peer.log;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;

/// Finds the encoded operations of entries in a log file, with their positions, which Ratis does
/// not tell. Checks no checksum: the caller knows what the entries must contain. Used by one
/// thread.
final class LogDataReader implements Closeable {
  private static final int BUFFER_BYTES = 64 << 10;

  /// The encoded operations of an entry, which are valid until the next entry is read.
  ///
  /// @param position the position in the file of the buffer's index 0
  record LogData(ByteBuffer operations, long position) {}

  private final InputStream stream;

  /// Holds the last entry that was read.
  private byte[] buffer = new byte[BUFFER_BYTES];

  /// The number of bytes that were read from the file.
  private long position;

  /// The index of the next entry.
  private long next;

  LogDataReader(LogFile file) throws IOException {
    stream = new BufferedInputStream(new FileInputStream(file.path().toFile()), BUFFER_BYTES);
    next = file.first();
  }

  /// Reads an entry with operations, which comes after all that were read before.
  LogData read(long index) throws IOException {
    if (position == 0) {
      skip(LogFile.HEADER_BYTES);
    }
    for (; next < index; next++) {
      skip(readLength() + LogFrame.CHECKSUM_BYTES);
    }
    int length = readLength();
    if (buffer.length < length) {
      buffer = new byte[length];
    }
    if (stream.readNBytes(buffer, 0, length) < length) {
      throw new IOException("log entry " + next + " is truncated");
    }
    LogData data = new LogData(findOperations(length), position);
    position += length;
    skip(LogFrame.CHECKSUM_BYTES);
    next++;
    return data;
  }

  private int readLength() throws IOException {
    int length = CodedInputStream.readRawVarint32(stream.read(), stream);
    if (length < 0 || length > LogLimits.MAX_ENTRY_BYTES) {
      throw new IOException("log entry " + next + " has the invalid length " + length);
    }
    position += CodedOutputStream.computeUInt32SizeNoTag(length);
    return length;
  }

  private void skip(int bytes) throws IOException {
    stream.skipNBytes(bytes);
    position += bytes;
  }

  private ByteBuffer findOperations(int entryLength) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(buffer, 0, entryLength);
    skipTo(in, LogEntryProto.STATEMACHINELOGENTRY_FIELD_NUMBER);
    in.readRawVarint32(); // The length of that field.
    skipTo(in, StateMachineLogEntryProto.LOGDATA_FIELD_NUMBER);
    int length = in.readRawVarint32();
    in.skipRawBytes(length);
    return ByteBuffer.wrap(buffer, in.getTotalBytesRead() - length, length);
  }

  /// Reads up to the contents of a field.
  private void skipTo(CodedInputStream in, int field) throws IOException {
    for (int tag = in.readTag(); WireFormat.getTagFieldNumber(tag) != field; tag = in.readTag()) {
      if (tag == 0 || !in.skipField(tag)) {
        throw new IOException("log entry " + next + " has no operations");
      }
    }
  }

  @Override
  public void close() throws IOException {
    stream.close();
  }
}
