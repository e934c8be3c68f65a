package io.binnacle.clients.egress;

import io.binnacle.clients.http.StreamSocket;
import io.binnacle.spi.storage.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads a tunnel ahead of its user, and closes the tunnel if that user stops reading.
///
/// Konnectivity has no flow control for a single connection: while one is not read, its server
/// delivers nothing else from the same agent. One thread may read while another closes.
final class ReadAhead extends InputStream {
  private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);

  private static final int CHUNK = 16 << 10;

  /// So much may stay unread for any time, such as an early response during a long upload.
  private static final int CAPACITY = 256 << 10;

  private final Socket tunnel;
  private final String backend;
  private final Duration patience;

  /// Guarded by this, like the fields below.
  private final Queue<ByteBuffer> chunks = new ArrayDeque<>();

  private int unread;
  private boolean hasEnded;
  private Optional<IOException> failure = Optional.empty();

  private ReadAhead(Socket tunnel, String backend, Duration patience) {
    this.tunnel = tunnel;
    this.backend = backend;
    this.patience = patience;
  }

  /// Returns the socket to use in place of a tunnel.
  ///
  /// @param patience how long bytes that exceed the buffer may wait for the user
  static Socket of(Socket tunnel, String backend, Duration patience) throws IOException {
    ReadAhead input = new ReadAhead(tunnel, backend, patience);
    Thread.ofVirtual().name("konnectivity-read").start(input::fill);
    return new StreamSocket(input, tunnel.getOutputStream(), tunnel::shutdownOutput, input);
  }

  private void fill() {
    try {
      InputStream in = tunnel.getInputStream();
      byte[] buffer = new byte[CHUNK];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        add(ByteBuffer.wrap(Arrays.copyOf(buffer, count)));
      }
      end(Optional.empty());
    } catch (IOException e) {
      end(Optional.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      end(Optional.of(new InterruptedIOException("context canceled")));
    }
  }

  private synchronized void add(ByteBuffer chunk) throws IOException, InterruptedException {
    Deadline deadline = Deadline.after(patience);
    while (unread >= CAPACITY && !deadline.passed()) {
      wait(deadline.remaining().toMillis() + 1);
    }
    if (unread >= CAPACITY) {
      LOG.atWarn()
          .addKeyValue("backend", backend)
          .log("closing a Konnectivity tunnel whose client has stopped reading");
      tunnel.close();
      throw new IOException(
          "the tunnel to %s was closed, because it was not read for %d s"
              .formatted(backend, patience.toSeconds()));
    }
    if (!hasEnded) {
      chunks.add(chunk);
      unread += chunk.remaining();
      notifyAll();
    }
  }

  private synchronized void end(Optional<IOException> cause) {
    if (!hasEnded) {
      hasEnded = true;
      failure = cause;
      notifyAll();
    }
  }

  private synchronized void awaitChunkOrEnd() throws InterruptedIOException {
    try {
      while (chunks.isEmpty() && !hasEnded) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("context canceled");
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public synchronized int read(byte[] buffer, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    awaitChunkOrEnd();
    if (chunks.isEmpty()) {
      if (failure.isPresent()) {
        throw failure.get();
      }
      return -1;
    }
    ByteBuffer chunk = chunks.element();
    int count = Math.min(length, chunk.remaining());
    chunk.get(buffer, offset, count);
    if (!chunk.hasRemaining()) {
      chunks.remove();
    }
    unread -= count;
    notifyAll();
    return count;
  }

  /// Counts the end of the connection too, so that a pool does not take it for an idle one.
  @Override
  public synchronized int available() {
    return unread == 0 && hasEnded ? 1 : unread;
  }

  @Override
  public synchronized void close() throws IOException {
    chunks.clear();
    unread = 0;
    hasEnded = true;
    failure = Optional.of(new IOException("use of closed network connection"));
    notifyAll();
    tunnel.close();
  }
}
