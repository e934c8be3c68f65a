package io.binnacle.embedded;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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

/// The certificate with which a test serves the webhooks that
/// [EmbeddedControlPlane#redirectWebhooks] points at it. It is valid for `localhost`, `127.0.0.1`
/// and `::1`. Immutable.
///
/// ```java
/// HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
/// server.setHttpsConfigurator(new HttpsConfigurator(certificate.sslContext()));
/// ```
///
/// @param caPem the certificate of the CA that signed it
/// @param keyPem an elliptic-curve private key in PKCS #8
public record WebhookCertificate(String caPem, String certificatePem, String keyPem)
    implements Serializable {
  /// Returns a context for a TLS server.
  ///
  /// @throws ControlPlaneException if the certificate or the key cannot be read
  public SSLContext sslContext() {
    try {
      Certificate certificate =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(
                  new ByteArrayInputStream(certificatePem.getBytes(StandardCharsets.US_ASCII)));
      byte[] encodedKey =
          Base64.getMimeDecoder().decode(keyPem.replaceAll("-----[A-Z ]+-----", ""));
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

  /// Writes `tls.crt`, `tls.key` and `ca.crt`, the files of a mounted TLS Secret, into an existing
  /// directory, such as a `@TempDir`.
  public void writeTo(Path directory) throws IOException {
    Files.writeString(directory.resolve("tls.crt"), certificatePem);
    Files.writeString(directory.resolve("tls.key"), keyPem);
    Files.writeString(directory.resolve("ca.crt"), caPem);
  }

  /// Leaves out the key.
  @Override
  public String toString() {
    return certificatePem;
  }
}
