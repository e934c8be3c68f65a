package io.binnacle.httpserver;

import io.binnacle.kernel.exchange.ByteTunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Blocker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A client's connection after it was upgraded from HTTP. Two virtual threads copy its bytes to and
/// from a [ByteTunnel] by blocking calls.
///
/// When the tunnel ends, the connection is only half-closed, and stays open until the client closes
/// it. The end of the stream may still be in the socket's send buffer. If the socket were closed,
/// the next bytes from the client, such as kubectl's periodic ping, would make the operating system
/// reset the connection and discard that buffer.
final class TunnelConnection extends AbstractConnection implements Connection.UpgradeTo {
  private static final Logger LOG = LoggerFactory.getLogger(TunnelConnection.class);

  private static final int CHUNK = 32 << 10;

  private final ByteTunnel tunnel;
  private final Duration lingerTimeout;
  private final Runnable onClosed;
  private volatile boolean outputEnded;

  /// The bytes that the client sent right after the request, before the upgrade.
  private ByteBuffer earlyBytes = ByteBuffer.allocate(0);

  /// @param lingerTimeout how long a silent client may keep the connection after the tunnel ended
  /// @param onClosed called when the connection is closed
  TunnelConnection(
      EndPoint endPoint,
      Executor executor,
      ByteTunnel tunnel,
      Duration lingerTimeout,
      Runnable onClosed) {
    super(endPoint, executor);
    this.tunnel = tunnel;
    this.lingerTimeout = lingerTimeout;
    this.onClosed = onClosed;
  }

  /// Keeps the bytes that the client sent right after the request.
  @Override
  public void onUpgradeTo(ByteBuffer buffer) {
    ByteBuffer copy = ByteBuffer.allocate(buffer.remaining());
    copy.put(buffer).flip();
    earlyBytes = copy;
  }

  @Override
  public void onOpen() {
    super.onOpen();
    // The tunnel has its own idle timeout.
    getEndPoint().setIdleTimeout(0);
    Thread.ofVirtual().name("tunnel-in").start(this::copyFromClient);
    Thread.ofVirtual().name("tunnel-out").start(this::copyToClient);
  }

  private void copyFromClient() {
    InputStream in = new FromClient();
    try (tunnel) {
      copy(() -> tunnel.copyFromClient(in));
      if (outputEnded) {
        copy(() -> in.transferTo(OutputStream.nullOutputStream()));
      }
    } finally {
      getEndPoint().close();
    }
  }

  private void copyToClient() {
    try (tunnel) {
      copy(() -> tunnel.copyToClient(new ToClient()));
      outputEnded = true;
    } finally {
      getEndPoint().setIdleTimeout(lingerTimeout.toMillis());
      getEndPoint().shutdownOutput();
    }
  }

  /// Copies bytes in one direction until the connection or the tunnel closes.
  @FunctionalInterface
  private interface Direction {
    void run() throws IOException;
  }

  private static void copy(Direction direction) {
    try {
      direction.run();
    } catch (IOException | RuntimeException brokenOff) {
      LOG.atDebug().addKeyValue("reason", brokenOff.getMessage()).log("upgraded connection failed");
    }
  }

  /// Closes the tunnel too, even if the connection broke before a thread used it.
  @Override
  public void onClose(Throwable cause) {
    super.onClose(cause);
    tunnel.close();
    onClosed.run();
  }

  /// Never called: [FromClient] waits for bytes by callbacks of its own.
  @Override
  public void onFillable() {}

  private final class FromClient extends InputStream {
    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      if (earlyBytes.hasRemaining()) {
        int count = Math.min(length, earlyBytes.remaining());
        earlyBytes.get(bytes, offset, count);
        return count;
      }
      // For Jetty a buffer is empty when its limit is zero.
      ByteBuffer into = ByteBuffer.wrap(bytes, offset, length).slice().limit(0);
      while (true) {
        int count = getEndPoint().fill(into);
        if (count != 0) {
          return count;
        }
        try (Blocker.Callback readable = Blocker.callback()) {
          getEndPoint().fillInterested(readable);
          readable.block();
        }
      }
    }
  }

  private final class ToClient extends OutputStream {
    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int end = offset + length;
      for (int start = offset; start < end; start += CHUNK) {
        try (Blocker.Callback written = Blocker.callback()) {
          getEndPoint().write(written, ByteBuffer.wrap(bytes, start, Math.min(CHUNK, end - start)));
          written.block();
        }
      }
    }
  }
}
