package io.binnacle.backend.etcd.client;

import io.binnacle.files.PemFile;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// The PEM files for connections to etcd.
///
/// @param ca the CAs that sign etcd's certificates; empty for those of the Java runtime
/// @param certificate the client certificate; present if `key` is
public record TlsFiles(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
  private static final char[] NO_PASSWORD = {};

  public List<Path> paths() {
    return Stream.of(ca, certificate, key).flatMap(Optional::stream).toList();
  }

  /// @throws SpiException naming a file that cannot be used
  public SSLContext load() throws SpiException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keyManagers(), trustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw SpiException.misconfigured(
          "cannot use " + paths() + " to connect to etcd: " + e.getMessage());
    }
  }

  private KeyManager[] keyManagers() throws SpiException, GeneralSecurityException, IOException {
    KeyStore keys = emptyKeyStore();
    if (certificate.isPresent()) {
      keys.setKeyEntry(
          "client",
          PemFile.read(key.orElseThrow()).privateKey(),
          NO_PASSWORD,
          PemFile.read(certificate.get()).certificates().toArray(X509Certificate[]::new));
    }
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(keys, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private TrustManager[] trustManagers()
      throws SpiException, GeneralSecurityException, IOException {
    KeyStore trusted = null;
    if (ca.isPresent()) {
      trusted = emptyKeyStore();
      for (X509Certificate each : PemFile.read(ca.get()).certificates()) {
        trusted.setCertificateEntry("ca-" + trusted.size(), each);
      }
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    return factory.getTrustManagers();
  }

  private static KeyStore emptyKeyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
