package io.binnacle.controllers.hollownode.tls;

import io.binnacle.spi.model.UserInfo;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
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
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/// Authenticates clients by their certificates.
///
/// @param bundle the certificates of the authorities that sign those of clients, as PEM
public record ClientCertificateAuthenticator(String bundle) {
  private static final String CLIENT_AUTHENTICATION = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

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
          factory
              .generateCertificates(
                  new ByteArrayInputStream(bundle.getBytes(StandardCharsets.US_ASCII)))
              .stream()
              .map(authority -> new TrustAnchor((X509Certificate) authority, null))
              .collect(Collectors.toSet());
      PKIXParameters parameters = new PKIXParameters(anchors);
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(now));
      var _ =
          CertPathValidator.getInstance("PKIX")
              .validate(factory.generateCertPath(upToTrusted(chain, anchors)), parameters);
      return userOf(new LdapName(client.getSubjectX500Principal().getName()));
    } catch (GeneralSecurityException | NamingException invalid) {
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

  private static Optional<UserInfo> userOf(LdapName subject) throws NamingException {
    List<String> names = values(subject, "CN"); // The last one counts, as in the API server.
    List<String> groups = values(subject, "O");
    groups.add(UserInfo.ALL_AUTHENTICATED);
    return names.isEmpty() || names.getLast().isEmpty()
        ? Optional.empty()
        : Optional.of(UserInfo.of(names.getLast(), groups.toArray(String[]::new)));
  }

  private static List<String> values(LdapName subject, String type) throws NamingException {
    List<String> values = new ArrayList<>();
    for (Rdn part : subject.getRdns()) {
      Attribute attribute = part.toAttributes().get(type);
      for (int i = 0; attribute != null && i < attribute.size(); i++) {
        values.add(String.valueOf(attribute.get(i)));
      }
    }
    return values;
  }
}
