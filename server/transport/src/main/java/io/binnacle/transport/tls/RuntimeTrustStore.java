package io.binnacle.transport.tls;

import io.binnacle.apimachinery.crypto.CertificatePool;
import io.binnacle.apimachinery.crypto.ParsedCertificate;
import io.binnacle.apimachinery.lazy.Lazy;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The CAs of the Java runtime, or those of `-Djavax.net.ssl.trustStore`.
final class RuntimeTrustStore {
  private static final Logger LOG = LoggerFactory.getLogger(RuntimeTrustStore.class);

  /// Read at the first use, and only once, like Go's system roots.
  static final Supplier<CertificatePool> ROOTS = new Lazy<>(RuntimeTrustStore::read);

  private RuntimeTrustStore() {}

  private static CertificatePool read() {
    List<ParsedCertificate> roots = new ArrayList<>();
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      for (TrustManager manager : factory.getTrustManagers()) {
        if (manager instanceof X509TrustManager trust) {
          for (X509Certificate root : trust.getAcceptedIssuers()) {
            parse(root).ifPresent(roots::add);
          }
        }
      }
    } catch (GeneralSecurityException e) {
      LOG.atWarn()
          .addKeyValue("reason", e.getMessage())
          .log("cannot read Java's trust store; only configured CAs are trusted");
    }
    return new CertificatePool(roots);
  }

  /// Like Go, skips a root that it cannot parse.
  private static Optional<ParsedCertificate> parse(X509Certificate root) {
    try {
      return Optional.of(ParsedCertificate.parse(root.getEncoded()));
    } catch (CertificateException malformed) {
      return Optional.empty();
    }
  }
}
