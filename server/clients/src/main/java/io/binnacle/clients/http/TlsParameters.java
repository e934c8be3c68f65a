package io.binnacle.clients.http;

import io.binnacle.tls.TlsChannel;
import io.binnacle.tls.TlsClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/// How a connection is secured by TLS.
///
/// @param client performs the handshake and decides which servers to trust
/// @param serverName the name that is sent as SNI, and that a verified certificate must be for
/// @param observer is told of defects of the server's certificate
/// @param offersHttp2 whether the server can choose HTTP/2; only for a [PersistentClient]
public record TlsParameters(
    TlsClient client,
    String serverName,
    CertificateObserver observer,
    boolean offersHttp2,
    Duration handshakeTimeout) {
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  public TlsParameters(TlsClient client, String serverName) {
    this(client, serverName, CertificateObserver.NONE, /* offersHttp2= */ false, HANDSHAKE_TIMEOUT);
  }

  public TlsParameters withHttp2(boolean isOffered) {
    return new TlsParameters(client, serverName, observer, isOffered, handshakeTimeout);
  }

  TlsChannel handshake(Socket line, int port) throws IOException {
    return offersHttp2
        ? client.handshakeOfferingHttp2(line, serverName, port)
        : client.handshake(line, serverName, port);
  }

  public TlsParameters withObserver(CertificateObserver other) {
    return new TlsParameters(client, serverName, other, offersHttp2, handshakeTimeout);
  }

  public TlsParameters withHandshakeTimeout(Duration timeout) {
    return new TlsParameters(client, serverName, observer, offersHttp2, timeout);
  }
}
