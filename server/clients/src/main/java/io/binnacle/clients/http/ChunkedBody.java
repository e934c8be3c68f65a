package io.binnacle.clients.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.regex.Pattern;

/// Decodes a body with `Transfer-Encoding: chunked`. Confined to one thread.
final class ChunkedBody extends InputStream {
  private static final Pattern SIZE = Pattern.compile("[0-9a-fA-F]{1,15}");

  /// The limit for the lines that one call of [#readChunkHeader] reads.
  private static final int MAX_CHUNK_HEADER_BYTES = 4 << 10;

  private final InputStream in;
  private long remaining;
  private boolean hasReadChunk;
  private boolean ended;

  ChunkedBody(InputStream in) {
    this.in = in;
  }

  @Override
  public int read() throws IOException {
    byte[] buffer = new byte[1];
    return read(buffer, 0, 1) < 0 ? -1 : buffer[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (remaining == 0 && !ended) {
      readChunkHeader();
    }
    if (ended) {
      return -1;
    }
    int count = in.read(bytes, offset, (int) Math.min(length, remaining));
    if (count < 0) {
      throw new EOFException("unexpected EOF");
    }
    remaining -= count;
    return count;
  }

  private void readChunkHeader() throws IOException {
    LineReader lines = new LineReader(in, MAX_CHUNK_HEADER_BYTES);
    // The data of the chunk before ends with a line break.
    if (hasReadChunk && !lines.readLine().isEmpty()) {
      throw new ProtocolException("malformed chunked encoding");
    }
    hasReadChunk = true;
    String size = lines.readLine().split(";", 2)[0].strip();
    if (!SIZE.matcher(size).matches()) {
      throw new ProtocolException("invalid byte in chunk length");
    }
    remaining = Long.parseLong(size, 16);
    if (remaining == 0) {
      ended = true;
      // Skips the trailers, which are not passed on.
      String trailer = lines.readLine();
      while (!trailer.isEmpty()) {
        trailer = lines.readLine();
      }
    }
  }
}
