package io.binnacle.backend.h2.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/// Encodes and decodes a file of the journal: frames one after the other, in a file that was filled
/// with zeros before.
///
/// A frame is a header (length, checksum, number), the payload, and zeros up to the next multiple
/// of the header's length. So no header lies on two sectors of the disk: after a power failure, a
/// header is either complete or still zero.
final class Segment {
  static final int HEADER_BYTES = 16;

  /// The positions of the checksum and the frame's number in the header.
  private static final int CHECKSUM_OFFSET = 4;

  private static final int NUMBER_OFFSET = 8;
  private static final int SECTOR_BYTES = 512;
  private static final String SUFFIX = ".journal";

  private Segment() {}

  /// The contents of a file.
  ///
  /// @param end the position after the last complete frame
  /// @param hasTornEnd whether the last complete frame is followed by an incompletely written one,
  ///   which was never acknowledged
  record Contents(List<Frame> frames, long end, boolean hasTornEnd) {}

  static String name(long firstFrame) {
    return String.format(Locale.ROOT, "%016x%s", firstFrame, SUFFIX);
  }

  static boolean isSegment(Path file) {
    return file.getFileName().toString().endsWith(SUFFIX);
  }

  static long firstFrame(Path file) throws DamagedFileException {
    String name = file.getFileName().toString();
    try {
      return Long.parseUnsignedLong(name.substring(0, name.length() - SUFFIX.length()), 16);
    } catch (NumberFormatException e) {
      throw new DamagedFileException(file, "not the name of a journal file", e);
    }
  }

  static int paddedLength(int payload) {
    int length = HEADER_BYTES + payload;
    return (length + HEADER_BYTES - 1) / HEADER_BYTES * HEADER_BYTES;
  }

  static ByteBuffer encode(Frame frame) throws IOException {
    byte[] payload = frame.encode();
    ByteBuffer buffer = ByteBuffer.allocate(paddedLength(payload.length));
    buffer.putInt(payload.length);
    buffer.putInt(checksum(frame.number(), payload, 0, payload.length));
    buffer.putLong(frame.number());
    buffer.put(payload);
    return buffer.rewind();
  }

  /// Reads a file, and distinguishes a torn end from damage.
  ///
  /// Frames are forced one by one, so a frame that is followed by a valid one was acknowledged. An
  /// invalid last frame is torn, not damaged, only if a part of it was never written: the part lies
  /// beyond the end of the file, or is a sector of zeros.
  static Contents read(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    List<Frame> frames = new ArrayList<>();
    long expected = firstFrame(file);
    int at = 0;
    while (isValidFrame(bytes, at, expected)) {
      int length = buffer.getInt(at);
      byte[] payload = new byte[length];
      buffer.get(at + HEADER_BYTES, payload);
      frames.add(Frame.decode(expected, payload));
      at += paddedLength(length);
      expected++;
    }
    if (at >= bytes.length || allZeros(bytes, at, bytes.length)) {
      return new Contents(frames, Math.min(at, bytes.length), /* hasTornEnd= */ false);
    }
    for (int later = at + HEADER_BYTES; later < bytes.length; later += HEADER_BYTES) {
      if (isValidFrame(bytes, later, expected + 1)) {
        throw new DamagedFileException(
            file, "frame " + expected + " at byte " + at + " has a wrong checksum");
      }
    }
    if (!isTornFrame(bytes, at, expected)) {
      throw new DamagedFileException(
          file, "frame " + expected + " at byte " + at + " has a wrong checksum");
    }
    return new Contents(frames, at, /* hasTornEnd= */ true);
  }

  private static boolean isValidFrame(byte[] bytes, int at, long number) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    if (at + HEADER_BYTES > buffer.limit() || buffer.getLong(at + NUMBER_OFFSET) != number) {
      return false;
    }
    int length = buffer.getInt(at);
    return length >= Integer.BYTES
        && length <= buffer.limit() - at - HEADER_BYTES
        && buffer.getInt(at + CHECKSUM_OFFSET)
            == checksum(number, bytes, at + HEADER_BYTES, length);
  }

  private static boolean isTornFrame(byte[] bytes, int at, long expected) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    if (at + HEADER_BYTES > bytes.length || allZeros(bytes, at, at + HEADER_BYTES)) {
      return true;
    }
    int length = buffer.getInt(at);
    if (length < Integer.BYTES || buffer.getLong(at + NUMBER_OFFSET) != expected) {
      return false;
    }
    long end = (long) at + HEADER_BYTES + length;
    if (end > bytes.length) {
      return true;
    }
    for (int from = at + HEADER_BYTES; from < end; ) {
      int to = (int) Math.min(end, (from / SECTOR_BYTES + 1L) * SECTOR_BYTES);
      if (allZeros(bytes, from, to)) {
        return true;
      }
      from = to;
    }
    return false;
  }

  private static boolean allZeros(byte[] bytes, int from, int to) {
    for (int i = from; i < to; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  private static int checksum(long number, byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
