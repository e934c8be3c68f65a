package io.binnacle.auth.serviceaccount;

import io.binnacle.auth.InvalidTokenException;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Optional;

/// Validates the tokens that kube-controller-manager puts into Secrets. They do not expire, and are
/// valid as long as their Secret contains them. Thread-safe.
final class LegacyTokenValidator {
  static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
  private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";
  private static final GroupVersionResource ACCOUNTS = GroupVersionResource.core("serviceaccounts");
  private static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");

  private final ObjectReader objects;
  private final Clock clock;
  private final UseRecorder uses;
  private final TokenMetrics metrics;

  /// Records on which day a Secret's token was used, so that the
  /// legacy-service-account-token-cleaner can find unused ones.
  @FunctionalInterface
  interface UseRecorder {
    /// @param day the value for the label [#LAST_USED]
    void record(ObjectKey secret, String day);
  }

  LegacyTokenValidator(ObjectReader objects, Clock clock, UseRecorder uses, TokenMetrics metrics) {
    this.objects = objects;
    this.clock = clock;
    this.uses = uses;
    this.metrics = metrics;
  }

  /// @param claims the claims of a token whose signature is valid
  /// @param notes receives the warnings and audit annotations of a valid token
  void check(TokenClaims claims, String token, TokenNotes notes)
      throws InvalidTokenException, SpiException {
    String namespace = claims.namespace();
    String account = claims.account().name();
    ObjectKey key = new ObjectKey(namespace, claims.legacySecret().orElseThrow());
    Optional<ObjectValue> secret = objects.get(SECRETS, key);
    if (secret.isEmpty() || secret.get().at("metadata", "deletionTimestamp").isPresent()) {
      throw new InvalidTokenException("Token has been invalidated");
    }
    if (!MessageDigest.isEqual(tokenOf(secret.get()), token.getBytes(StandardCharsets.UTF_8))) {
      throw new InvalidTokenException("Token does not match server's copy");
    }
    ObjectValue found =
        validAccount(claims, objects.get(ACCOUNTS, new ObjectKey(namespace, account)));
    checkUse(key, secret.get(), found, notes);
  }

  /// Records the use of a token that this server's own controller has put into a Secret.
  ///
  /// @param claims the claims of a token that is bound to objects that exist
  /// @throws InvalidTokenException when the Secret has the label that invalidates its token
  void checkTokenInSecret(TokenClaims claims, TokenNotes notes)
      throws InvalidTokenException, SpiException {
    ObjectKey key = new ObjectKey(claims.namespace(), claims.secret().orElseThrow().name());
    Optional<ObjectValue> secret = objects.get(SECRETS, key);
    Optional<ObjectValue> account =
        objects.get(ACCOUNTS, new ObjectKey(claims.namespace(), claims.account().name()));
    if (secret.isPresent() && account.isPresent()) {
      checkUse(key, secret.get(), account.get(), notes);
    }
  }

  private void checkUse(ObjectKey key, ObjectValue secret, ObjectValue account, TokenNotes notes)
      throws InvalidTokenException {
    boolean isInvalid =
        secret.text("metadata", "labels", INVALID_SINCE).filter(t -> !t.isEmpty()).isPresent();
    recordUse(key, secret);
    if (isInvalid) {
      metrics.invalid().increment();
      throw new InvalidTokenException(
          "the token in secret "
              + key.namespace()
              + "/"
              + key.name()
              + " for service account "
              + key.namespace()
              + "/"
              + account.text("metadata", "name").orElse("")
              + " has been marked invalid. Use tokens from the TokenRequest API or manually created"
              + " secret-based tokens, or remove the '"
              + INVALID_SINCE
              + "' label from the secret to temporarily allow use of this token");
    }
    recordOrigin(account, key.name(), notes);
  }

  /// Records whether the Secret was created automatically. Earlier releases of Kubernetes created
  /// one for each account, and listed it in the account.
  private void recordOrigin(ObjectValue account, String secret, TokenNotes notes) {
    boolean isGenerated =
        account.objects("secrets").stream().anyMatch(item -> item.hasTextAt(secret, "name"));
    if (isGenerated) {
      notes.warn(
          "Use tokens from the TokenRequest API or manually created secret-based tokens instead of"
              + " auto-generated secret-based tokens.");
      notes.annotate("legacy-token-autogenerated-secret", secret);
      metrics.generated().increment();
    } else {
      notes.annotate("legacy-token-manual-secret", secret);
      metrics.manual().increment();
    }
  }

  private static byte[] tokenOf(ObjectValue secret) {
    try {
      return Base64.getDecoder().decode(secret.text("data", "token").orElse(""));
    } catch (IllegalArgumentException notBase64) {
      return new byte[0];
    }
  }

  private static ObjectValue validAccount(TokenClaims claims, Optional<ObjectValue> account)
      throws InvalidTokenException {
    if (account.isEmpty()) {
      throw new InvalidTokenException(
          "serviceaccounts \"" + claims.account().name() + "\" not found");
    }
    if (account.get().at("metadata", "deletionTimestamp").isPresent()) {
      throw new InvalidTokenException(
          "ServiceAccount "
              + claims.namespace()
              + "/"
              + claims.account().name()
              + " has been deleted");
    }
    String uid = account.get().text("metadata", "uid").orElse("");
    if (!uid.equals(claims.account().uid())) {
      throw new InvalidTokenException(
          "ServiceAccount UID (" + uid + ") does not match claim (" + claims.account().uid() + ")");
    }
    return account.get();
  }

  private void recordUse(ObjectKey key, ObjectValue secret) {
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    String recorded = secret.text("metadata", "labels", LAST_USED).orElse("");
    // The clock of another server may have passed midnight already.
    if (!recorded.equals(today.toString()) && !recorded.equals(today.plusDays(1).toString())) {
      uses.record(key, today.toString());
    }
  }
}
