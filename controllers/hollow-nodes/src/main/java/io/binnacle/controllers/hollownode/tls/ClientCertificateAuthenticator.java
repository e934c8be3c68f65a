package io.binnacle.controllers.hollownode.tls;

import io.binnacle.files.PemFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.x509.DistinguishedName;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/// Authenticates clients by their certificates.
///
/// @param authorities the CAs that sign the certificates of clients
public record ClientCertificateAuthenticator(List<X509Certificate> authorities) {
  private static final String CLIENT_AUTHENTICATION = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

  public ClientCertificateAuthenticator {
    authorities = List.copyOf(authorities);
  }

  /// Reads the CAs from PEM files.
  public static ClientCertificateAuthenticator read(List<Path> files) throws SpiException {
    List<X509Certificate> authorities = new ArrayList<>();
    for (Path file : files) {
      authorities.addAll(PemFile.read(file).certificates());
    }
    return new ClientCertificateAuthenticator(authorities);
  }

  /// Returns the user of a certificate: the common name is the name of the user, the organizations
  /// are the groups.
  ///
  /// @param chain the certificate chain, that of the client first
  /// @return empty if the certificate is not valid for a client
  public Optional<UserInfo> authenticate(List<X509Certificate> chain, Instant now) {
    try {
      X509Certificate client = chain.getFirst();
      List<String> usages = client.getExtendedKeyUsage();
      if (usages != null
          && !usages.contains(CLIENT_AUTHENTICATION)
          && !usages.contains(ANY_USAGE)) {
        return Optional.empty();
      }
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      Set<TrustAnchor> anchors =
          authorities.stream()
              .map(authority -> new TrustAnchor(authority, null))
              .collect(Collectors.toSet());
      PKIXParameters parameters = new PKIXParameters(anchors);
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(now));
      CertPathValidator.getInstance("PKIX")
          .validate(factory.generateCertPath(upToTrusted(chain, anchors)), parameters);
      return userOf(DistinguishedName.subjectOf(client));
    } catch (GeneralSecurityException invalid) {
      return Optional.empty();
    }
  }

  /// Cuts a chain after the first certificate that names a trusted issuer. What follows may lead to
  /// an authority that a rotation has dropped.
  private static List<X509Certificate> upToTrusted(
      List<X509Certificate> chain, Set<TrustAnchor> anchors) {
    Set<X500Principal> trusted =
        anchors.stream()
            .map(anchor -> anchor.getTrustedCert().getSubjectX500Principal())
            .collect(Collectors.toSet());
    for (int i = 0; i < chain.size(); i++) {
      if (trusted.contains(chain.get(i).getIssuerX500Principal())) {
        return chain.subList(0, i + 1);
      }
    }
    return chain;
  }

  private static Optional<UserInfo> userOf(DistinguishedName subject) {
    List<String> groups = new ArrayList<>(subject.organizations());
    groups.add(UserInfo.ALL_AUTHENTICATED);
    return subject.commonName().isEmpty()
        ? Optional.empty()
        : Optional.of(UserInfo.of(subject.commonName(), groups.toArray(String[]::new)));
  }
}
