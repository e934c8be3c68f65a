package io.binnacle.etcd.json;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/// Splits a request body, which arrives in pieces, into its JSON objects. It only finds where an
/// object ends; [JsonRequests] decides whether the object is valid. Confined to one thread.
public final class JsonFrames {
  private static final byte[] EMPTY = {};

  private byte[] buffer = EMPTY;
  private int start;
  private int end;

  /// How far the current object has been scanned, and the state at that position.
  private int scanned;

  private int depth;
  private boolean inString;
  private boolean afterBackslash;

  public void append(ByteBuffer data) {
    int length = data.remaining();
    if (length > buffer.length - end) {
      int size = size();
      buffer = Arrays.copyOfRange(buffer, start, start + size + Math.max(size, length));
      scanned -= start;
      start = 0;
      end = size;
    }
    data.get(buffer, end, length);
    end += length;
    skipWhitespace();
  }

  /// Returns the number of bytes that have not been returned yet, without leading whitespace.
  public int size() {
    return end - start;
  }

  /// Returns the memory in use, in bytes.
  public int capacity() {
    return buffer.length;
  }

  /// Returns the next object, or empty if it is incomplete. Text that does not start like an object
  /// is returned immediately, because no more input can make it a request.
  ///
  /// @param bodyEnded whether to return an incomplete object too, because no more input follows
  public Optional<byte[]> next(boolean bodyEnded) {
    if (size() == 0) {
      return Optional.empty();
    }
    if (buffer[start] != '{') {
      return Optional.of(take(end));
    }
    while (scanned < end) {
      scan(buffer[scanned++]);
      if (depth == 0) {
        return Optional.of(take(scanned));
      }
    }
    return bodyEnded ? Optional.of(take(end)) : Optional.empty();
  }

  /// Discards all input.
  public void clear() {
    buffer = EMPTY;
    start = 0;
    end = 0;
    scanned = 0;
    depth = 0;
    inString = false;
    afterBackslash = false;
  }

  private void scan(byte next) {
    if (afterBackslash) {
      afterBackslash = false;
    } else if (next == '"') {
      inString = !inString;
    } else if (inString) {
      afterBackslash = next == '\\';
    } else if (next == '{' || next == '[') {
      depth++;
    } else if (next == '}' || next == ']') {
      depth--;
    }
  }

  private byte[] take(int until) {
    byte[] frame = Arrays.copyOfRange(buffer, start, until);
    start = until;
    skipWhitespace();
    return frame;
  }

  private void skipWhitespace() {
    while (start < end && " \t\r\n".indexOf(buffer[start]) >= 0) {
      start++;
    }
    scanned = Math.max(scanned, start);
    if (start == end) {
      clear();
    }
  }
}
