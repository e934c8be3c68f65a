package io.binnacle.transport.outbound;

import javax.net.ssl.SSLSocketFactory;

/// How a connection is secured by TLS.
///
/// @param socketFactory makes the sockets and decides which CAs they trust
/// @param serverName the name of the server, for SNI
/// @param verifiesName whether the certificate must be for that name
/// @param observer is told of defects of the server's certificate
public record TlsParameters(
    SSLSocketFactory socketFactory,
    String serverName,
    boolean verifiesName,
    CertificateObserver observer) {
  public TlsParameters(SSLSocketFactory socketFactory, String serverName, boolean verifiesName) {
    this(socketFactory, serverName, verifiesName, CertificateObserver.NONE);
  }

  public TlsParameters withObserver(CertificateObserver other) {
    return new TlsParameters(socketFactory, serverName, verifiesName, other);
  }

  /// Returns the parameters of a connection on which the certificate must be for `serverName`.
  public static TlsParameters verifyingName(SSLSocketFactory socketFactory, String serverName) {
    return new TlsParameters(socketFactory, serverName, /* verifiesName= */ true);
  }
}
