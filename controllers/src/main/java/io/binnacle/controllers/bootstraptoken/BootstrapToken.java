package io.binnacle.controllers.bootstraptoken;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/// A bootstrap token, as its Secret in `kube-system` contains it.
record BootstrapToken(ObjectValue secret) {
  static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");

  private static final String NAMESPACE = "kube-system";
  private static final String TYPE = "bootstrap.kubernetes.io/token";
  private static final String NAME_PREFIX = "bootstrap-token-";
  private static final Pattern ID = Pattern.compile("[a-z0-9]{6}");

  /// Returns the token in a Secret; empty if the Secret has another type.
  static Optional<BootstrapToken> of(ObjectValue secret) {
    return ObjectMeta.namespace(secret).equals(NAMESPACE)
            && secret.text("type").equals(Optional.of(TYPE))
        ? Optional.of(new BootstrapToken(secret))
        : Optional.empty();
  }

  private String data(String key) {
    try {
      return secret
          .text("data", key)
          .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8))
          .orElse("");
    } catch (IllegalArgumentException malformed) {
      return "";
    }
  }

  String id() {
    return data("token-id");
  }

  String tokenSecret() {
    return data("token-secret");
  }

  /// Returns when the token expires; empty if never. A malformed time counts as expired.
  Optional<Instant> expiration() {
    String text = data("expiration");
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException malformed) {
      return Optional.of(Instant.EPOCH);
    }
  }

  boolean hasExpired(Instant now) {
    return expiration().filter(end -> !end.isAfter(now)).isPresent();
  }

  /// Whether `cluster-info` must be signed with this token.
  boolean isForSigning(Instant now) {
    return ID.matcher(id()).matches()
        && ObjectMeta.name(secret).equals(NAME_PREFIX + id())
        && !tokenSecret().isEmpty()
        && data("usage-bootstrap-signing").equals("true")
        && !hasExpired(now);
  }
}
