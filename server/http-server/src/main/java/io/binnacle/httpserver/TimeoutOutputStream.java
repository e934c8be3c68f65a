package io.binnacle.httpserver;

import io.binnacle.httpserver.ClientTimeouts.ClientWait;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/// Limits how long each write may wait for the client to read. Used by one thread.
final class TimeoutOutputStream extends FilterOutputStream {
  private final ClientWait wait;
  private final Duration timeout;

  TimeoutOutputStream(OutputStream out, ClientWait wait, Duration timeout) {
    super(out);
    this.wait = wait;
    this.timeout = timeout;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    wait.start(timeout);
    out.write(bytes, offset, length);
    wait.stop();
  }

  @Override
  public void flush() throws IOException {
    wait.start(timeout);
    out.flush();
    wait.stop();
  }

  @Override
  public void close() throws IOException {
    wait.start(timeout);
    out.close();
    wait.stop();
  }
}
