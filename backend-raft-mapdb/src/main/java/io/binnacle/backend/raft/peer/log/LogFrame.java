package io.binnacle.backend.raft.peer.log;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/// One entry in a file of the Raft log, as Ratis writes it: its length as a varint, the entry
/// itself, and the CRC32C of both. All positions are offsets in the file.
///
/// @param start the position where this frame begins
/// @param end the position where the next frame begins
/// @param term the term of the leader that created the entry
/// @param index the entry's index in the log
record LogFrame(int start, int end, long term, long index) {
  static final int CHECKSUM_BYTES = 4;

  /// The protobuf tag of an entry's first field. A field is left out if its value is zero.
  private static final byte TERM_TAG = 0x08;

  /// The protobuf tag of an entry's second field.
  private static final byte INDEX_TAG = 0x10;

  /// The maximum size of the varint of an entry's length.
  private static final int MAX_LENGTH_BYTES = 5;

  /// The maximum size of other varints.
  private static final int MAX_NUMBER_BYTES = 10;

  /// The length of an entry, read from the file.
  ///
  /// @param body the position where the entry itself begins
  /// @param bytes the length
  record Length(int body, int bytes) {
    long frameEnd() {
      return (long) body + bytes + CHECKSUM_BYTES;
    }
  }

  /// Reads the frame at a position; empty if there is no complete and valid frame.
  static Optional<LogFrame> at(ByteBuffer file, int position) {
    return length(file, position)
        .filter(length -> length.frameEnd() <= file.limit())
        .flatMap(length -> readVerified(file, position, length));
  }

  /// Returns the first valid frame at or after a position.
  static Optional<LogFrame> search(ByteBuffer file, int from) {
    for (int position = from; position < file.limit(); position++) {
      Optional<LogFrame> frame = file.get(position) == 0 ? Optional.empty() : at(file, position);
      if (frame.isPresent()) {
        return frame;
      }
    }
    return Optional.empty();
  }

  private static Optional<LogFrame> readVerified(ByteBuffer file, int position, Length length) {
    Optional<LogFrame> frame = readTermAndIndex(file, position, length);
    if (frame.isEmpty()) {
      return Optional.empty();
    }
    int checksumAt = length.body() + length.bytes();
    CRC32C checksum = new CRC32C();
    checksum.update(file.slice(position, checksumAt - position));
    return (int) checksum.getValue() == file.getInt(checksumAt) ? frame : Optional.empty();
  }

  /// Reads the length of an entry; empty if it is not a valid length.
  static Optional<Length> length(ByteBuffer file, int position) {
    return readVarint(file, position, Math.min(file.limit(), position + MAX_LENGTH_BYTES))
        .filter(length -> length.value() > 0 && length.value() <= LogLimits.MAX_ENTRY_BYTES)
        .map(length -> new Length(length.end(), (int) length.value()));
  }

  /// Returns whether the file ends inside the varint of an entry's length.
  static boolean endsWithinLength(ByteBuffer file, int position) {
    int at = position;
    while (at < file.limit() && file.get(at) < 0) {
      at++;
    }
    return at == file.limit() && at - position < MAX_LENGTH_BYTES;
  }

  /// Returns whether the bytes from `position` to `end` are a valid frame, except that its length
  /// is wrong.
  static boolean isValidExceptLength(ByteBuffer file, int position, int end) {
    for (int width = 1; width < MAX_LENGTH_BYTES; width++) {
      int body = position + width;
      int bytes = end - CHECKSUM_BYTES - body;
      if (bytes > 0 && width == CodedOutputStream.computeUInt32SizeNoTag(bytes)) {
        ByteBuffer length = ByteBuffer.allocate(width);
        for (int i = 0; i < width; i++) {
          int more = i == width - 1 ? 0 : 0x80;
          length.put(i, (byte) (((bytes >> (7 * i)) & 0x7f) | more));
        }
        CRC32C checksum = new CRC32C();
        checksum.update(length);
        checksum.update(file.slice(body, bytes));
        if ((int) checksum.getValue() == file.getInt(end - CHECKSUM_BYTES)) {
          return true;
        }
      }
    }
    return false;
  }

  static boolean beginsWithTerm(ByteBuffer file, Length length) {
    return length.body() < file.limit() && file.get(length.body()) == TERM_TAG;
  }

  /// Reads the term and the index at the beginning of an entry; empty if no entry follows the
  /// length.
  private static Optional<LogFrame> readTermAndIndex(ByteBuffer file, int start, Length length) {
    int end = length.body() + length.bytes();
    int frameEnd = (int) length.frameEnd();
    if (!beginsWithTerm(file, length)) {
      return Optional.empty();
    }
    Optional<Varint> term = readVarint(file, length.body() + 1, end);
    if (term.isEmpty()) {
      return Optional.empty();
    }
    int next = term.get().end();
    if (next >= end || file.get(next) != INDEX_TAG) {
      return Optional.of(new LogFrame(start, frameEnd, term.get().value(), 0));
    }
    return readVarint(file, next + 1, end)
        .map(index -> new LogFrame(start, frameEnd, term.get().value(), index.value()));
  }

  /// A varint.
  ///
  /// @param end the position after the varint
  private record Varint(long value, int end) {}

  private static Optional<Varint> readVarint(ByteBuffer file, int position, int end) {
    long value = 0;
    for (int i = 0; i < MAX_NUMBER_BYTES && position + i < end; i++) {
      byte next = file.get(position + i);
      value |= (long) (next & 0x7f) << (7 * i);
      if (next >= 0) {
        return Optional.of(new Varint(value, position + i + 1));
      }
    }
    return Optional.empty();
  }
}
