package io.binnacle.auth.x509;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.x509.DistinguishedName;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/// Authenticates the user of a verified client certificate: the common name is the user name, the
/// organizations are the groups, and an attribute defined by Kubernetes is the UID.
public final class ClientCertificateAuthenticator implements Authenticator {
  private static final String CREDENTIAL = "authentication.kubernetes.io/credential-id";

  /// The attribute that Kubernetes defines for the UID of a user.
  private static final String UID = "1.3.6.1.4.1.57683.2";

  /// Parsing the subject and hashing the certificate would be a twentieth of each request's cost.
  /// An entry lasts as long as a connection keeps its certificate.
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
    DistinguishedName subject = DistinguishedName.subjectOf(certificate);
    if (subject.commonName().isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    List<String> uids = subject.values(UID);
    if (uids.size() > 1 || uids.contains("")) {
      return new AuthenticationResult.Rejected(
          "the certificate's subject has an empty uid, or more than one");
    }
    try {
      return new AuthenticationResult.Authenticated(
          new UserInfo(
              subject.commonName(),
              subject.last(UID),
              subject.organizations(),
              Map.of(CREDENTIAL, List.of("X509SHA256=" + Sha256.hex(certificate.getEncoded())))));
    } catch (CertificateEncodingException e) {
      return new AuthenticationResult.Rejected("the certificate cannot be encoded");
    }
  }
}
