package io.binnacle.apimachinery.codec;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Reads the fields of a protobuf message. After [#next], call exactly one of the reading methods
/// or [#skip]. Confined to one thread.
final class ProtobufFieldReader {
  private static final int VARINT = 0;
  private static final int FIXED64 = 1;
  private static final int DELIMITED = 2;
  private static final int FIXED32 = 5;

  private final byte[] bytes;
  private final int end;

  /// The number of enclosing messages.
  private final int depth;

  private int position;
  private int number;
  private int type;

  ProtobufFieldReader(byte[] bytes, int start, int end) {
    this(bytes, start, end, 0);
  }

  private ProtobufFieldReader(byte[] bytes, int start, int end, int depth) {
    this.bytes = bytes;
    this.position = start;
    this.end = end;
    this.depth = depth;
  }

  /// Moves to the next field; returns false at the end of the message.
  boolean next() throws MalformedException {
    if (position >= end) {
      return false;
    }
    long tag = readRawVarint();
    number = (int) (tag >>> 3);
    type = (int) (tag & 7);
    if (number <= 0) {
      throw new MalformedException("proto: illegal tag " + number + " (wire type " + type + ")");
    }
    return true;
  }

  int number() {
    return number;
  }

  boolean isDelimited() {
    return type == DELIMITED;
  }

  boolean isFixed64() {
    return type == FIXED64;
  }

  long readVarint() throws MalformedException {
    expect(VARINT);
    return readRawVarint();
  }

  /// Refuses NaN and infinity, which no object can have.
  double readDouble() throws MalformedException {
    double number = Double.longBitsToDouble(readFixed64());
    if (!Double.isFinite(number)) {
      throw new MalformedException("json: unsupported value: " + number);
    }
    return number;
  }

  long readFixed64() throws MalformedException {
    expect(FIXED64);
    int start = advance(Long.BYTES);
    return ByteBuffer.wrap(bytes, start, Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).getLong();
  }

  byte[] readBytes() throws MalformedException {
    expect(DELIMITED);
    int length = readLength();
    int start = advance(length);
    return Arrays.copyOfRange(bytes, start, start + length);
  }

  String readText() throws MalformedException {
    expect(DELIMITED);
    int length = readLength();
    int start = advance(length);
    return new String(bytes, start, length, StandardCharsets.UTF_8);
  }

  ProtobufFieldReader readMessage() throws MalformedException {
    expect(DELIMITED);
    int length = readLength();
    int start = advance(length);
    if (depth >= JsonReader.MAX_DEPTH) {
      throw new MalformedException(JsonReader.TOO_DEEP);
    }
    return new ProtobufFieldReader(bytes, start, start + length, depth + 1);
  }

  void skip() throws MalformedException {
    switch (type) {
      case VARINT -> readRawVarint();
      case FIXED64 -> advance(8);
      case DELIMITED -> advance(readLength());
      case FIXED32 -> advance(4);
      default -> throw new MalformedException("proto: illegal wireType " + type);
    }
  }

  private void expect(int expected) throws MalformedException {
    if (type != expected) {
      throw new MalformedException("proto: wrong wireType = " + type + " for field " + number);
    }
  }

  private int readLength() throws MalformedException {
    long length = readRawVarint();
    if (length < 0 || length > end - position) {
      throw new MalformedException("unexpected EOF");
    }
    return (int) length;
  }

  /// Moves past the next bytes, and returns the position of the first.
  private int advance(int count) throws MalformedException {
    if (count > end - position) {
      throw new MalformedException("unexpected EOF");
    }
    int start = position;
    position += count;
    return start;
  }

  private long readRawVarint() throws MalformedException {
    long result = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      if (position >= end) {
        throw new MalformedException("unexpected EOF");
      }
      byte b = bytes[position++];
      result |= (long) (b & 0x7f) << shift;
      if (b >= 0) {
        return result;
      }
    }
    throw new MalformedException("proto: integer overflow");
  }
}
