package io.binnacle.controllers.hollownode.https;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// Writes a body in chunks, one for each call. Confined to one thread.
final class ChunkedOutput extends OutputStream {
  private static final byte[] LINE_END = {'\r', '\n'};
  private static final byte[] END = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  private final OutputStream output;
  private boolean closed;

  ChunkedOutput(OutputStream output) {
    this.output = output;
  }

  @Override
  public void write(int single) throws IOException {
    write(new byte[] {(byte) single}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (length > 0) { // An empty chunk would be the end.
      output.write(Integer.toHexString(length).getBytes(StandardCharsets.US_ASCII));
      output.write(LINE_END);
      output.write(bytes, offset, length);
      output.write(LINE_END);
    }
  }

  @Override
  public void flush() throws IOException {
    output.flush();
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      output.write(END);
      output.flush();
    }
  }
}
