package io.binnacle.tls;

import io.binnacle.apimachinery.cache.BoundedCache;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the certificates on connections between members: accepts only members of this cluster,
/// over TLS 1.3. Thread-safe.
///
/// Host names are not verified: members are identified by the name in their certificate, at any
/// address.
final class PeerTrustManager extends X509ExtendedTrustManager {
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
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, PeerCertificateCheck.CLIENT, session(socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, PeerCertificateCheck.CLIENT, engine.getHandshakeSession());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, PeerCertificateCheck.SERVER, session(socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, PeerCertificateCheck.SERVER, engine.getHandshakeSession());
  }

  /// Refused, since without a connection the TLS version is unknown.
  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, PeerCertificateCheck.CLIENT, null);
  }

  /// Refused, since without a connection the TLS version is unknown.
  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, PeerCertificateCheck.SERVER, null);
  }

  private static @Nullable SSLSession session(Socket socket) {
    return socket instanceof SSLSocket secured ? secured.getHandshakeSession() : null;
  }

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

  /// Empty, so that clients send their certificate whichever cluster's CA signed it.
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
