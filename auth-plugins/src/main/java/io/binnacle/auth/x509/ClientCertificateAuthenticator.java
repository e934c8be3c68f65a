package io.binnacle.auth.x509;

import io.binnacle.auth.Sha256;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.WeakHashMap;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/// Authenticates the user of a verified client certificate: the common name is the user name, the
/// organizations are the groups, and an attribute defined by Kubernetes is the UID.
final class ClientCertificateAuthenticator implements Authenticator {
  private static final String CREDENTIAL = "authentication.kubernetes.io/credential-id";
  private static final String UID = "KUBERNETESUID";
  private static final Map<String, String> ATTRIBUTE_NAMES = Map.of("1.3.6.1.4.1.57683.2", UID);

  /// Parsing the subject and hashing the certificate would be a twentieth of each request's cost.
  /// An entry lasts as long as a connection or the server's verifier keeps its certificate.
  private final Map<X509Certificate, AuthenticationResult> results =
      Collections.synchronizedMap(new WeakHashMap<>());

  @Override
  public AuthenticationResult authenticate(Credentials credentials) {
    if (credentials.verifiedChain().isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    return results.computeIfAbsent(
        credentials.verifiedChain().getFirst(), ClientCertificateAuthenticator::userOf);
  }

  private static AuthenticationResult userOf(X509Certificate certificate) {
    String name = "";
    List<String> groups = new ArrayList<>();
    List<String> uids = new ArrayList<>();
    try {
      String subject =
          certificate.getSubjectX500Principal().getName(X500Principal.RFC2253, ATTRIBUTE_NAMES);
      // The RFC 2253 text has the parts of the subject in reverse order, and LdapName reverses them
      // again. So the groups are in the certificate's order.
      for (Rdn part : new LdapName(subject).getRdns()) {
        // One part may have several attributes, joined by a plus sign.
        for (Attribute attribute : Collections.list(part.toAttributes().getAll())) {
          for (Object value : Collections.list(attribute.getAll())) {
            switch (attribute.getID().toUpperCase(Locale.ROOT)) {
              case "CN" -> name = String.valueOf(value);
              case "O" -> groups.add(String.valueOf(value));
              case UID -> uids.add(String.valueOf(value));
              default -> {
                // Other attributes do not concern the user.
              }
            }
          }
        }
      }
      if (name.isEmpty()) {
        return AuthenticationResult.noOpinion();
      }
      if (uids.size() > 1 || uids.contains("")) {
        return new AuthenticationResult.Rejected(
            "the certificate's subject has an empty uid, or more than one");
      }
      return new AuthenticationResult.Authenticated(
          new UserInfo(
              name,
              uids.isEmpty() ? "" : uids.getFirst(),
              groups,
              Map.of(CREDENTIAL, List.of("X509SHA256=" + Sha256.hex(certificate.getEncoded())))));
    } catch (NamingException | GeneralSecurityException e) {
      return new AuthenticationResult.Rejected("the certificate's subject cannot be read");
    }
  }
}
