package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.crypto.Certificates;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/// Creates socket factories for TLS connections that trust only the certificate authorities in a
/// PEM text.
final class TrustedCertificates {
  private static final String NO_CERTIFICATE =
      "data does not contain any valid RSA or ECDSA certificates";

  private TrustedCertificates() {}

  /// @throws SpiException when the text has no certificate
  static SSLSocketFactory of(String pem) throws SpiException {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate certificate : Certificates.parse(pem)) {
        store.setCertificateEntry("authority-" + store.size(), certificate);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (IOException | GeneralSecurityException e) {
      throw SpiException.misconfigured(NO_CERTIFICATE);
    }
  }
}
