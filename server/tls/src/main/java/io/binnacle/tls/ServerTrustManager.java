package io.binnacle.tls;

import io.binnacle.x509.CertificatePool;
import io.binnacle.x509.HandshakeTrustManager;
import io.binnacle.x509.ServerCertificateChain;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Verifies the chain and the host name of servers with Go's rules, in place of the JDK's.
final class ServerTrustManager extends HandshakeTrustManager {
  private final Supplier<CertificatePool> roots;
  private final Clock clock;

  ServerTrustManager(Supplier<CertificatePool> roots, Clock clock) {
    this.roots = roots;
    this.clock = clock;
  }

  /// Parses certificates that the JDK has received.
  static ServerCertificateChain chainOf(Certificate[] certificates) throws CertificateException {
    List<byte[]> encoded = new ArrayList<>();
    for (Certificate certificate : certificates) {
      encoded.add(certificate.getEncoded());
    }
    return ServerCertificateChain.parse(encoded);
  }

  void verify(ServerCertificateChain chain, String host) throws CertificateException {
    chain.verify(roots.get(), host, clock.instant());
  }

  @Override
  protected void checkServer(X509Certificate[] chain, @Nullable SSLSession session)
      throws CertificateException {
    if (!(session instanceof ExtendedSSLSession handshake)) {
      throw new CertificateException("a server cannot be verified without its host name");
    }
    ServerCertificateChain parsed = chainOf(chain);
    // A server's own certificate is requested by a name other than the URL's. Either may match.
    verify(
        parsed,
        handshake.getRequestedServerNames().stream()
            .map(name -> new String(name.getEncoded(), StandardCharsets.US_ASCII))
            .filter(parsed::isFor)
            .findFirst()
            .orElseGet(handshake::getPeerHost));
  }
}
