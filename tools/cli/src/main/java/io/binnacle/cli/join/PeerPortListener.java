package io.binnacle.cli.join;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.tls.ClientTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// Listens on the peer port of a server without data. If a member calls, this server has been part
/// of a cluster, whatever its own configuration says. Thread-safe.
///
/// The caller cannot be authenticated without the cluster's keys. A stranger can therefore delay a
/// new cluster, but cause nothing else.
public final class PeerPortListener implements AutoCloseable {
  /// A member calls each of the others every second.
  static final Duration CALL_INTERVAL = Duration.ofMillis(1500);

  private static final Duration REMEMBERED_FOR = Duration.ofSeconds(10);
  private static final int HANDSHAKE_MILLIS = 1000;
  private static final int MAX_HANDSHAKES = 16;

  /// What members of the Raft store offer with ALPN.
  private static final String PROTOCOL = "binnacle-peer/";

  private final ServerSocket port;
  private final SSLSocketFactory tls;
  private final Semaphore handshakes = new Semaphore(MAX_HANDSHAKES);
  private final Thread acceptor;
  private volatile Optional<Call> last = Optional.empty();

  private record Call(String from, Deadline forgotten) {}

  /// @throws SpiException if the port is in use
  PeerPortListener(InetSocketAddress address) throws SpiException {
    // Without a key, each handshake fails after the client's first message.
    tls = ClientTls.unverifiedContext(Optional.empty()).getSocketFactory();
    try {
      port = new ServerSocket(address.getPort(), /* backlog= */ 0, address.getAddress());
    } catch (IOException e) {
      throw CommandErrors.failure(
          "cannot listen on the peer port " + address + ": " + e.getMessage(), e);
    }
    acceptor = Thread.ofVirtual().name("peer-port").start(this::accept);
  }

  /// Returns why a server must not create a cluster with this peer port. Takes [#CALL_INTERVAL].
  public static Optional<String> objection(InetSocketAddress address)
      throws SpiException, InterruptedException {
    try (PeerPortListener listener = new PeerPortListener(address)) {
      Thread.sleep(CALL_INTERVAL);
      return listener
          .caller()
          .map(
              from ->
                  "a server at %s calls this one as a member of its cluster; join that cluster, or stop its servers"
                      .formatted(from));
    }
  }

  /// Returns the IP address of a member that has called lately.
  Optional<String> caller() {
    return last.filter(call -> !call.forgotten().passed()).map(Call::from);
  }

  private void accept() {
    try {
      while (true) {
        handshakes.acquire();
        Socket socket = port.accept();
        Thread.ofVirtual().name("peer-port-handshake").start(() -> readHello(socket));
      }
    } catch (IOException | InterruptedException closed) {
      // The store takes over the port.
    }
  }

  private void readHello(Socket plain) {
    String from = plain.getInetAddress().getHostAddress();
    try (plain;
        SSLSocket socket = (SSLSocket) tls.createSocket(plain, null, /* autoClose= */ true)) {
      socket.setSoTimeout(HANDSHAKE_MILLIS);
      socket.setHandshakeApplicationProtocolSelector(
          (_, offered) -> {
            if (offered.stream().anyMatch(protocol -> protocol.startsWith(PROTOCOL))) {
              last = Optional.of(new Call(from, Deadline.after(REMEMBERED_FOR)));
            }
            return "";
          });
      socket.startHandshake();
    } catch (IOException expected) {
      // The client's first message has been read.
    } finally {
      handshakes.release();
    }
  }

  /// Returns when the port is free.
  @Override
  public void close() throws SpiException {
    try {
      port.close();
      acceptor.interrupt();
      acceptor.join();
    } catch (IOException e) {
      throw CommandErrors.failure("cannot close the peer port: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
