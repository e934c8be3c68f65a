package io.binnacle.transport.outbound;

import io.binnacle.kernel.exchange.ByteTunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;

/// Copies bytes between a client and a backend whose connections were upgraded from HTTP, until
/// either closes or both are silent for the kubelet's idle timeout.
public final class OutboundTunnel implements ByteTunnel {
  private static final int CHUNK = 32 << 10;

  private final OutboundConnection backend;
  private volatile boolean clientSent;

  OutboundTunnel(OutboundConnection backend) {
    this.backend = backend;
  }

  @Override
  public void copyFromClient(InputStream fromClient) throws IOException {
    byte[] buffer = new byte[CHUNK];
    for (int count = fromClient.read(buffer); count >= 0; count = fromClient.read(buffer)) {
      clientSent = true;
      backend.out().write(buffer, 0, count);
      backend.out().flush();
    }
  }

  @Override
  public void copyToClient(OutputStream toClient) throws IOException {
    byte[] buffer = new byte[CHUNK];
    while (true) {
      try {
        int count = backend.in().read(buffer);
        if (count < 0) {
          return;
        }
        toClient.write(buffer, 0, count);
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
    backend.close();
  }
}
