package io.binnacle.tls;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.x509.HandshakeTrustManager;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the certificates on connections between members: accepts only members of this cluster,
/// over TLS 1.3. Thread-safe.
///
/// Host names are not verified: members are identified by the name in their certificate, at any
/// address.
final class PeerTrustManager extends HandshakeTrustManager {
  private static final Logger LOG = LoggerFactory.getLogger(PeerTrustManager.class);
  private static final String PROTOCOL = "TLSv1.3";
  private static final int MAX_LOGGED = 256;

  private final PeerCertificateCheck memberCheck;

  /// The refusals that were logged, so that repeated attempts do not fill the log.
  private final BoundedCache<String, AtomicBoolean> logged = new BoundedCache<>(MAX_LOGGED);

  PeerTrustManager(PeerCertificateCheck memberCheck) {
    this.memberCheck = memberCheck;
  }

  @Override
  protected void checkClient(X509Certificate[] chain, @Nullable SSLSession session)
      throws CertificateException {
    check(chain, PeerCertificateCheck.CLIENT, session);
  }

  @Override
  protected void checkServer(X509Certificate[] chain, @Nullable SSLSession session)
      throws CertificateException {
    check(chain, PeerCertificateCheck.SERVER, session);
  }

  /// Rejects a certificate without a session, since the TLS version is then unknown.
  private void check(X509Certificate[] chain, String purpose, @Nullable SSLSession session)
      throws CertificateException {
    if (chain == null || chain.length == 0) {
      throw refused("none", session, "it presents no certificate");
    }
    X509Certificate certificate = chain[0];
    Optional<String> error = memberCheck.error(certificate, purpose);
    if (error.isPresent()) {
      throw refused(certificate.getSubjectX500Principal().getName(), session, error.get());
    }
    if (session == null || !session.getProtocol().equals(PROTOCOL)) {
      throw refused(
          certificate.getSubjectX500Principal().getName(),
          session,
          "it does not support " + PROTOCOL);
    }
  }

  private CertificateException refused(
      String subject, @Nullable SSLSession session, String reason) {
    AtomicBoolean wasLogged = logged.get(subject + "\n" + reason, _ -> new AtomicBoolean());
    if (!wasLogged.getAndSet(true)) {
      LOG.atWarn()
          .addKeyValue("certificate", subject)
          .addKeyValue("address", session == null ? "" : String.valueOf(session.getPeerHost()))
          .addKeyValue("reason", reason)
          .log("rejected a peer");
    }
    return new CertificateException("rejected the peer's certificate: " + reason);
  }
}
