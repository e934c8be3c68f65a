package io.binnacle.controllers.serviceaccount;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.views.core.v1.Secret;
import io.binnacle.views.core.v1.ServiceAccount;
import java.util.Optional;

/// The content of a Secret of the type `kubernetes.io/service-account-token`. Thread-safe.
///
/// @param caBundle the certificates by which clients with the token verify the API server
record TokenSecret(Optional<byte[]> caBundle, SecretTokenSigner signer) {
  static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
  static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";
  static final String TOKEN = "token";
  private static final String CA_BUNDLE = "ca.crt";
  private static final String NAMESPACE = "namespace";

  static boolean isToken(Secret secret) {
    return secret.type().equals("kubernetes.io/service-account-token");
  }

  /// Returns the Secret with a token of the account and what belongs to it; the same Secret if it
  /// is complete.
  Secret complete(Secret secret, ServiceAccount account) throws SpiException {
    Secret completed = secret;
    if (caBundle.isPresent()) {
      completed = withData(completed, CA_BUNDLE, Bytes.wrap(caBundle.get()));
    }
    if (isMissing(secret, NAMESPACE)) {
      completed = withData(completed, NAMESPACE, Bytes.utf8(secret.namespace()));
    }
    if (isMissing(secret, TOKEN)) {
      completed = withData(completed, TOKEN, Bytes.utf8(signer.sign(account, secret)));
    }
    return completed.equals(secret)
        ? secret
        : completed
            .withAnnotation(ACCOUNT_NAME, account.name())
            .withAnnotation(ACCOUNT_UID, account.uid());
  }

  private static boolean isMissing(Secret secret, String name) {
    return secret.data().getOrDefault(name, Bytes.empty()).length() == 0;
  }

  private static Secret withData(Secret secret, String name, Bytes value) {
    return secret.withData(secret.data().with(name, value));
  }
}
