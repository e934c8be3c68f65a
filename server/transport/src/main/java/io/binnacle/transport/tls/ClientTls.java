package io.binnacle.transport.tls;

import io.binnacle.apimachinery.crypto.Certificates;
import io.binnacle.apimachinery.crypto.KeyDecoder;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// Creates TLS contexts for clients from CA certificates, a client certificate and its key, as in a
/// kubeconfig.
public final class ClientTls {
  private ClientTls() {}

  /// A client certificate and its key, both as PEM.
  public record Credentials(String certificate, String key) {
    /// Omits the key, so that it is not logged.
    @Override
    public String toString() {
      return "Credentials[" + certificate + "]";
    }
  }

  /// Creates a context that verifies the server.
  ///
  /// @param authorities the trusted CA certificates as PEM; empty for those of the Java runtime
  /// @param credentials the client certificate; empty for none
  /// @throws SpiException naming the value that cannot be read
  public static SSLContext context(Optional<String> authorities, Optional<Credentials> credentials)
      throws SpiException {
    return context(trustManagers(authorities), credentials);
  }

  /// Creates a context that does not verify the server (`insecure-skip-tls-verify`).
  ///
  /// @param credentials the client certificate; empty for none
  public static SSLContext unverifiedContext(Optional<Credentials> credentials)
      throws SpiException {
    return context(new TrustManager[] {new AnyServerTrustManager()}, credentials);
  }

  private static SSLContext context(TrustManager[] trust, Optional<Credentials> credentials)
      throws SpiException {
    KeyManager[] keys =
        credentials.isPresent() ? keyManagers(credentials.get()) : new KeyManager[0];
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new SpiException(ErrorKind.INTERNAL, "TLS", "cannot set up TLS", e);
    }
  }

  private static TrustManager[] trustManagers(Optional<String> pem) throws SpiException {
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      // With a null key store the factory trusts the runtime's CAs; without initialization, none.
      factory.init(pem.isPresent() ? authorities(pem.get()) : null);
      return Arrays.stream(factory.getTrustManagers())
          .map(
              manager ->
                  manager instanceof X509ExtendedTrustManager verifier
                      ? new ServerTrustManager(verifier)
                      : manager)
          .toArray(TrustManager[]::new);
    } catch (GeneralSecurityException | IOException e) {
      throw unreadable("certificate authority", e);
    }
  }

  private static KeyStore authorities(String pem)
      throws GeneralSecurityException, IOException, SpiException {
    List<X509Certificate> authorities = Certificates.parse(pem);
    return InMemoryKeyStores.create(
        store -> {
          for (int i = 0; i < authorities.size(); i++) {
            store.setCertificateEntry("authority-" + i, authorities.get(i));
          }
        });
  }

  static KeyManager[] keyManagers(Credentials credentials) throws SpiException {
    try {
      X509Certificate[] chain =
          Certificates.parse(credentials.certificate()).toArray(X509Certificate[]::new);
      PrivateKey key = KeyDecoder.privateKey(credentials.key());
      if (!new CertificateAndKey(chain[0], key).keyMatches()) {
        throw new IOException("the key does not match the certificate");
      }
      KeyStore keyStore =
          InMemoryKeyStores.create(
              store -> store.setKeyEntry("own", key, InMemoryKeyStores.NO_PASSWORD, chain));
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(keyStore, InMemoryKeyStores.NO_PASSWORD);
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw unreadable("client certificate or key", e);
    }
  }

  private static SpiException unreadable(String what, Exception cause) {
    return SpiException.misconfigured(
        "the " + what + " cannot be read (" + cause.getMessage() + ")");
  }
}
