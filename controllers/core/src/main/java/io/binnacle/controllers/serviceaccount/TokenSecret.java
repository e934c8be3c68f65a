package io.binnacle.controllers.serviceaccount;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/// The content of a Secret of the type `kubernetes.io/service-account-token`. Thread-safe.
///
/// @param authority the certificates by which clients with the token verify the API server
record TokenSecret(Optional<byte[]> authority, SecretTokenSigner signer) {
  static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
  static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";
  static final String TOKEN = "token";
  private static final String AUTHORITY = "ca.crt";
  private static final String NAMESPACE = "namespace";

  static boolean isToken(ObjectValue secret) {
    return secret.hasTextAt("kubernetes.io/service-account-token", "type");
  }

  /// Returns the Secret with a token of the account and what belongs to it; the same Secret if it
  /// is complete.
  ObjectValue complete(ObjectValue secret, ObjectValue account) throws SpiException {
    ObjectValue completed = secret;
    if (authority.isPresent()) {
      completed = completed.withAt(encode(authority.get()), "data", AUTHORITY);
    }
    if (isMissing(secret, NAMESPACE)) {
      completed = withData(completed, NAMESPACE, ObjectMeta.namespace(secret));
    }
    if (isMissing(secret, TOKEN)) {
      completed = withData(completed, TOKEN, signer.sign(account, secret));
    }
    return completed.equals(secret)
        ? secret
        : completed
            .withAt(Value.of(ObjectMeta.name(account)), "metadata", "annotations", ACCOUNT_NAME)
            .withAt(Value.of(ObjectMeta.uid(account)), "metadata", "annotations", ACCOUNT_UID);
  }

  private static boolean isMissing(ObjectValue secret, String name) {
    return secret.text("data", name).orElse("").isEmpty();
  }

  private static ObjectValue withData(ObjectValue secret, String name, String text) {
    return secret.withAt(encode(text.getBytes(StandardCharsets.UTF_8)), "data", name);
  }

  private static Value encode(byte[] bytes) {
    return Value.of(Base64.getEncoder().encodeToString(bytes));
  }
}
