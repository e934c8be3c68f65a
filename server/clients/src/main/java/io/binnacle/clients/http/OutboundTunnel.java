package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.ByteTunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Copies bytes between a client and a backend whose connections were upgraded from HTTP, until
/// either closes or both are silent for the kubelet's idle timeout. What one side sent before it
/// closed still reaches the other side.
public final class OutboundTunnel implements ByteTunnel {
  private static final int CHUNK = 32 << 10;

  /// How long the backend may take to read the rest and close, after the client's input has ended.
  private static final Duration LINGER_TIMEOUT = Duration.ofSeconds(30);

  private final OutboundConnection backend;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean clientSent;
  private volatile boolean clientEnded;

  OutboundTunnel(OutboundConnection backend) {
    this.backend = backend;
  }

  @Override
  public void copyFromClient(InputStream fromClient) throws IOException {
    byte[] buffer = new byte[CHUNK];
    for (int count = fromClient.read(buffer); count >= 0; count = fromClient.read(buffer)) {
      clientSent = true;
      try {
        backend.out().write(buffer, 0, count);
        backend.out().flush();
      } catch (IOException backendClosed) {
        // The backend's last bytes may still wait for a slow client, so the tunnel must stay open.
        fromClient.transferTo(OutputStream.nullOutputStream());
        return;
      }
    }
    clientEnded = true;
    awaitBackendClose();
  }

  /// Closing at once would reset the connection if the backend sends anything more, and discard the
  /// client's last bytes.
  private void awaitBackendClose() throws IOException {
    backend.shutdownOutput();
    try {
      if (!ended.await(LINGER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new SocketTimeoutException("the backend did not close the connection");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void copyToClient(OutputStream toClient) throws IOException {
    byte[] buffer = new byte[CHUNK];
    try {
      for (int count = readBackend(buffer); count >= 0; count = readBackend(buffer)) {
        try {
          toClient.write(buffer, 0, count);
        } catch (IOException clientClosed) {
          // After the client's input has ended, the backend may still be reading it.
          if (!clientEnded) {
            throw clientClosed;
          }
        }
      }
    } finally {
      ended.countDown();
    }
  }

  private int readBackend(byte[] buffer) throws IOException {
    while (true) {
      try {
        return backend.in().read(buffer);
      } catch (SocketTimeoutException silent) {
        if (!clientSent) {
          throw silent;
        }
        clientSent = false;
      }
    }
  }

  @Override
  public void close() {
    ended.countDown();
    backend.close();
  }
}
