package io.binnacle.clients.http;

import io.binnacle.tls.TlsClient;

/// How a connection is secured by TLS.
///
/// @param client performs the handshake and decides which servers to trust
/// @param serverName the name that is sent as SNI, and that a verified certificate must be for
/// @param observer is told of defects of the server's certificate
public record TlsParameters(TlsClient client, String serverName, CertificateObserver observer) {
  public TlsParameters(TlsClient client, String serverName) {
    this(client, serverName, CertificateObserver.NONE);
  }

  public TlsParameters withObserver(CertificateObserver other) {
    return new TlsParameters(client, serverName, other);
  }
}
