package io.binnacle.x509;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/// Accepts any client certificate in the TLS handshake, as kube-apiserver and kubelets do:
/// certificates are verified at each request, so that a client with an invalid certificate can
/// still authenticate with a bearer token, or else gets an HTTP response with status 401.
public final class AnyClientTrustManager extends X509ExtendedTrustManager {
  private final Supplier<List<X509Certificate>> cas;

  /// @param cas the CAs that the server names when it requests a client certificate
  public AnyClientTrustManager(Supplier<List<X509Certificate>> cas) {
    this.cas = cas;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) {}

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw new CertificateException("this trust manager is for clients only");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw new CertificateException("this trust manager is for clients only");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("this trust manager is for clients only");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return cas.get().toArray(X509Certificate[]::new);
  }
}
