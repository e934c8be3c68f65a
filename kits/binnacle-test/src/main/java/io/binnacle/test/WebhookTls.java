package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.WebhookCertificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Configures TLS for the webhook server of a test.
final class WebhookTls {
  private WebhookTls() {}

  /// Returns a context for a TLS server.
  ///
  /// @throws ControlPlaneException if the certificate or the key cannot be read
  static SSLContext context(WebhookCertificate pem) {
    try {
      Certificate certificate =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(
                  new ByteArrayInputStream(
                      pem.certificatePem().getBytes(StandardCharsets.US_ASCII)));
      byte[] encodedKey =
          Base64.getMimeDecoder().decode(pem.keyPem().replaceAll("-----[A-Z ]+-----", ""));
      PrivateKey key =
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encodedKey));
      char[] password = new char[0];
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, password);
      store.setKeyEntry("webhook", key, password, new Certificate[] {certificate});
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new ControlPlaneException("cannot use the webhook certificate: " + e, e);
    }
  }
}
