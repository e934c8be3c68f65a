package io.binnacle.clients.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;

/// Reads the lines of an HTTP message, up to a total number of bytes.
final class LineReader {
  private final InputStream in;
  private final int limit;
  private int remaining;

  LineReader(InputStream in, int limit) {
    this.in = in;
    this.limit = limit;
    this.remaining = limit;
  }

  String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      if (--remaining < 0) {
        throw new ProtocolException(
            "net/http: server response headers exceeded " + limit + " bytes; aborted");
      }
      line.append((char) next);
    }
    int end = line.length();
    return end > 0 && line.charAt(end - 1) == '\r' ? line.substring(0, end - 1) : line.toString();
  }
}
