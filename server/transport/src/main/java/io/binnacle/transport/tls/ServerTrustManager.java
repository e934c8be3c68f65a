package io.binnacle.transport.tls;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.crypto.DistinguishedName;
import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/// Verifies servers as the Java runtime does, but like Go accepts neither a host in the Common Name
/// nor a signature with SHA-1. Errors about these, and about a certificate that is not for the
/// requested host, have the words of Go's `crypto/x509`.
final class ServerTrustManager extends X509ExtendedTrustManager {
  /// The types of subject alternative names, as [X509Certificate] numbers them.
  private static final int DNS_NAME = 2;

  private static final int IP_ADDRESS = 7;

  private final X509ExtendedTrustManager verifier;

  ServerTrustManager(X509ExtendedTrustManager verifier) {
    this.verifier = verifier;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    // The runtime does not check the dates of a certificate that is itself trusted.
    chain[0].checkValidity();
    if (socket instanceof SSLSocket tls) {
      refuseDefects(chain, tls.getHandshakeSession());
    }
    try {
      verifier.checkServerTrusted(chain, type, socket);
    } catch (CertificateException e) {
      throw socket instanceof SSLSocket tls
          ? explainMismatch(e, chain, tls.getHandshakeSession())
          : e;
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    chain[0].checkValidity();
    refuseDefects(chain, engine.getHandshakeSession());
    try {
      verifier.checkServerTrusted(chain, type, engine);
    } catch (CertificateException e) {
      throw explainMismatch(e, chain, engine.getHandshakeSession());
    }
  }

  /// Goes before the runtime's checks: Go looks at the name before it looks for the issuer.
  private void refuseDefects(X509Certificate[] chain, SSLSession session)
      throws CertificateException {
    String host = session.getPeerHost();
    boolean isAddress = host.contains(":") || IpAddress.parse(host).isPresent();
    // Without any name of a host, the runtime would go by the Common Name.
    if (names(chain[0], DNS_NAME).isEmpty()
        && (!isAddress || names(chain[0], IP_ADDRESS).isEmpty())) {
      throw new CertificateException(mismatchMessage(chain[0], host));
    }
    refuseSha1(List.of(chain));
  }

  /// Follows the issuers from the server's certificate to a trusted one, whose own signature does
  /// not matter.
  private void refuseSha1(List<X509Certificate> chain) throws CertificateException {
    if (chain.stream().allMatch(one -> CertificateDefect.sha1Algorithm(one).isEmpty())) {
      return;
    }
    List<X509Certificate> trusted = List.of(verifier.getAcceptedIssuers());
    List<X509Certificate> candidates = new ArrayList<>(trusted);
    candidates.addAll(chain.subList(1, chain.size()));
    for (X509Certificate certificate = chain.getFirst(); !trusted.contains(certificate); ) {
      X500Principal name = certificate.getIssuerX500Principal();
      Optional<X509Certificate> issuer =
          candidates.stream().filter(one -> one.getSubjectX500Principal().equals(name)).findFirst();
      if (issuer.isEmpty()) {
        return;
      }
      Optional<String> algorithm = CertificateDefect.sha1Algorithm(certificate);
      if (algorithm.isPresent()) {
        throw new CertificateException(
            "certificate signed by unknown authority (possibly because of \"x509: "
                + CertificateDefect.INSECURE_SHA1.refusal()
                + " "
                + algorithm.get()
                + "\" while trying to verify candidate authority certificate \""
                + DistinguishedName.subjectOf(issuer.get()).commonName()
                + "\")");
      }
      certificate = issuer.get();
      candidates.remove(certificate);
    }
  }

  private static boolean isCommonName(String host, X509Certificate certificate) {
    String name = DistinguishedName.subjectOf(certificate).commonName();
    return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
  }

  private static List<String> names(X509Certificate certificate, int type)
      throws CertificateParsingException {
    Collection<List<?>> all =
        Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of());
    return all.stream()
        .filter(name -> name.getFirst().equals(type))
        .map(name -> String.valueOf(name.get(1)))
        .toList();
  }

  /// Returns the error for a certificate that is not for the requested host; the given failure if
  /// it has another reason.
  private static CertificateException explainMismatch(
      CertificateException failure, X509Certificate[] chain, SSLSession session)
      throws CertificateParsingException {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertPathBuilderException
          || cause instanceof CertPathValidatorException) {
        return failure; // The chain is not trusted, whatever its names.
      }
    }
    return new CertificateException(mismatchMessage(chain[0], session.getPeerHost()));
  }

  private static String mismatchMessage(X509Certificate certificate, String host)
      throws CertificateParsingException {
    if (!CertificateDefect.hasAlternativeNames(certificate) && isCommonName(host, certificate)) {
      return CertificateDefect.MISSING_SAN.refusal() + ", use SANs instead";
    }
    boolean address = IpAddress.parse(host).isPresent();
    List<String> names =
        names(certificate, address ? IP_ADDRESS : DNS_NAME).stream()
            .map(
                name ->
                    address ? IpAddress.parse(name).map(IpAddress::toString).orElse(name) : name)
            .toList();
    if (names.isEmpty()) {
      return address
          ? "cannot validate certificate for " + host + " because it doesn't contain any IP SANs"
          : "certificate is not valid for any names, but wanted to match " + host;
    }
    return "certificate is valid for " + String.join(", ", names) + ", not " + host;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verifier.checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    verifier.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    verifier.checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verifier.checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return verifier.getAcceptedIssuers();
  }
}
