package io.binnacle.tls;

import io.binnacle.x509.HandshakeTrustManager;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Accepts any server certificate, for connections on which the server is not verified, or is
/// verified by other means.
final class AnyServerTrustManager extends HandshakeTrustManager {
  @Override
  protected void checkServer(X509Certificate[] chain, @Nullable SSLSession session) {}
}
