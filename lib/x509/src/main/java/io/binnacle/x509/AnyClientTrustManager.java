package io.binnacle.x509;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Accepts any client certificate in the TLS handshake, as kube-apiserver and kubelets do:
/// certificates are verified at each request, so that a client with an invalid certificate can
/// still authenticate with a bearer token, or else gets an HTTP response with status 401.
public final class AnyClientTrustManager extends HandshakeTrustManager {
  private final Supplier<List<X509Certificate>> cas;

  /// @param cas the CAs that the server names when it requests a client certificate
  public AnyClientTrustManager(Supplier<List<X509Certificate>> cas) {
    this.cas = cas;
  }

  @Override
  protected void checkClient(X509Certificate[] chain, @Nullable SSLSession session) {}

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return cas.get().toArray(X509Certificate[]::new);
  }
}
