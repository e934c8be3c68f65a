package io.binnacle.clients.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/// Reads a body whose length is known by `Content-Length`. Confined to one thread.
final class FixedLengthBody extends InputStream {
  private final InputStream in;
  private long remaining;

  FixedLengthBody(InputStream in, long length) {
    this.in = in;
    this.remaining = length;
  }

  @Override
  public int read() throws IOException {
    byte[] buffer = new byte[1];
    return read(buffer, 0, 1) < 0 ? -1 : buffer[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (remaining == 0) {
      return -1;
    }
    int count = in.read(bytes, offset, (int) Math.min(length, remaining));
    if (count < 0) {
      throw new EOFException("unexpected EOF");
    }
    remaining -= count;
    return count;
  }
}
