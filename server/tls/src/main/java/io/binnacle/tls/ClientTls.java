package io.binnacle.tls;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.CertificatePool;
import io.binnacle.x509.Certificates;
import io.binnacle.x509.KeyDecoder;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// Creates TLS contexts for clients from CA certificates, a client certificate and its key, as in a
/// kubeconfig. HTTP requests use [TlsClient], which accepts more certificates.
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

  /// A client certificate with its issuers, and its key.
  record Identity(List<X509Certificate> chain, PrivateKey key) {
    /// Omits the key, so that it is not logged.
    @Override
    public String toString() {
      return "Identity[" + chain.getFirst().getSubjectX500Principal() + "]";
    }
  }

  /// Creates a context that verifies the server's chain and host name.
  ///
  /// @param cas the trusted CA certificates as PEM; empty for those of the Java runtime
  /// @param credentials the client certificate; empty for none
  /// @throws SpiException naming the value that cannot be read
  public static SSLContext context(Optional<String> cas, Optional<Credentials> credentials)
      throws SpiException {
    return context(trustManager(cas), identity(credentials));
  }

  /// Creates a context that does not verify the server (`insecure-skip-tls-verify`).
  ///
  /// @param credentials the client certificate; empty for none
  public static SSLContext unverifiedContext(Optional<Credentials> credentials)
      throws SpiException {
    return context(new AnyServerTrustManager(), identity(credentials));
  }

  static SSLContext context(TrustManager trust, Optional<Identity> identity) throws SpiException {
    KeyManager[] keys = identity.isPresent() ? keyManagers(identity.get()) : new KeyManager[0];
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new SpiException(ErrorKind.INTERNAL, "TLS", "cannot set up TLS", e);
    }
  }

  static ServerTrustManager trustManager(Optional<String> cas) throws SpiException {
    if (cas.isEmpty()) {
      return new ServerTrustManager(RuntimeTrustStore.ROOTS, Clock.systemUTC());
    }
    try {
      CertificatePool roots = CertificatePool.parse(cas.get());
      return new ServerTrustManager(() -> roots, Clock.systemUTC());
    } catch (GeneralSecurityException e) {
      throw unreadable("certificate authority", e);
    }
  }

  static Optional<Identity> identity(Optional<Credentials> credentials) throws SpiException {
    if (credentials.isEmpty()) {
      return Optional.empty();
    }
    try {
      List<X509Certificate> chain = Certificates.parse(credentials.get().certificate());
      PrivateKey key = KeyDecoder.privateKey(credentials.get().key());
      if (!new CertificateAndKey(chain.getFirst(), key).keyMatches()) {
        throw new IOException("the key does not match the certificate");
      }
      return Optional.of(new Identity(chain, key));
    } catch (GeneralSecurityException | IOException e) {
      throw unreadable("client certificate or key", e);
    }
  }

  static KeyManager[] keyManagers(Identity identity) throws SpiException {
    X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
    try {
      KeyStore keyStore =
          InMemoryKeyStores.create(
              store ->
                  store.setKeyEntry("own", identity.key(), InMemoryKeyStores.NO_PASSWORD, chain));
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(keyStore, InMemoryKeyStores.NO_PASSWORD);
      return factory.getKeyManagers();
    } catch (GeneralSecurityException e) {
      throw unreadable("client certificate or key", e);
    }
  }

  private static SpiException unreadable(String what, Exception cause) {
    return SpiException.misconfigured(
        "the " + what + " cannot be read (" + cause.getMessage() + ")");
  }
}
