package io.binnacle.benchmarks.sweep;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/// A kubelet that upgrades every connection and returns what it receives. An API server only copies
/// the bytes of a SPDY stream, so they need not be frames.
final class EchoKubelet implements AutoCloseable {
  static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: SPDY/3.1\r\n\r\n";

  private final ServerSocket listener;

  EchoKubelet(SSLContext tls, Executor threads) throws IOException {
    listener =
        tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    threads.execute(() -> accept(threads));
  }

  private void accept(Executor threads) {
    try {
      while (true) {
        Socket socket = listener.accept();
        threads.execute(() -> echo(socket));
      }
    } catch (IOException closed) {
      // The sweep has ended.
    }
  }

  private static void echo(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      readHead(socket.getInputStream());
      socket
          .getOutputStream()
          .write(
              ("HTTP/1.1 101 Switching Protocols\r\n" + UPGRADE).getBytes(StandardCharsets.UTF_8));
      socket.getInputStream().transferTo(socket.getOutputStream());
    } catch (IOException ended) {
      // The client notices if the stream has ended early.
    }
  }

  /// Reads the first line and the headers of a request or response.
  static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("the connection ended after: " + head);
      }
      head.append((char) next);
    }
    return head.toString();
  }

  int port() {
    return listener.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
