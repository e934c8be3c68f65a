package io.binnacle.controllers.serviceaccount;

import io.binnacle.spi.value.Bytes;
import io.binnacle.views.core.v1.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Optional;

/// Decides by the last use of a legacy token whether it is kept, invalidated or deleted.
///
/// @param period how long a token must be unused
record LegacyTokenUse(Instant now, Duration period) {
  static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";
  private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";

  /// What happens to the Secret of a token.
  enum Verdict {
    KEEP,
    /// The token gets a label and is no longer valid.
    INVALIDATE,
    DELETE
  }

  /// @param secret the Secret of a token that Kubernetes itself has created
  Verdict verdictOn(Secret secret) {
    String oldest = date(now.minus(period));
    boolean isOld =
        secret
            .metadata()
            .creationTimestamp()
            .filter(created -> created.isBefore(now.minus(period)))
            .isPresent();
    Optional<String> lastUsed = secret.label(LAST_USED);
    boolean isUnused =
        lastUsed.isEmpty() || (isDate(lastUsed.get()) && lastUsed.get().compareTo(oldest) < 0);
    if (!isOld || !isUnused || secret.isBeingDeleted() || !isLegacy(secret)) {
      return Verdict.KEEP;
    }
    Optional<String> invalidSince = secret.label(INVALID_SINCE).filter(LegacyTokenUse::isDate);
    if (invalidSince.isEmpty()) {
      return Verdict.INVALIDATE;
    }
    return invalidSince.get().compareTo(oldest) < 0 ? Verdict.DELETE : Verdict.KEEP;
  }

  /// Whether kube-controller-manager has created the token. This server does not record the use of
  /// the tokens that it creates itself, so these never count as unused.
  private static boolean isLegacy(Secret secret) {
    try {
      byte[] token = secret.data().getOrDefault(TokenSecret.TOKEN, Bytes.empty()).toArray();
      String[] parts = new String(token, StandardCharsets.US_ASCII).split("\\.", -1);
      return parts.length == 3
          && new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8)
              .contains("\"kubernetes.io/serviceaccount/secret.name\"");
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  static String date(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  static boolean isDate(String text) {
    try {
      LocalDate.parse(text);
      return true;
    } catch (DateTimeParseException malformed) {
      return false;
    }
  }
}
