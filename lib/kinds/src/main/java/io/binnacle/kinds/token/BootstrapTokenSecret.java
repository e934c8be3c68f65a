package io.binnacle.kinds.token;

import io.binnacle.apimachinery.schema.Base64Text;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Pattern;

/// The Secret that stores a [BootstrapToken].
public record BootstrapTokenSecret(ObjectValue secret) {
  public static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");
  public static final String NAMESPACE = "kube-system";
  public static final String TYPE = "bootstrap.kubernetes.io/token";

  /// The key that marks a token with which a server joins the cluster.
  public static final String JOIN_USAGE = "usage-bootstrap-binnacle-member";

  private static final Pattern ID = Pattern.compile(BootstrapToken.ID);

  /// Returns where the Secret of a token is.
  public static ObjectKey keyOf(String tokenId) {
    return new ObjectKey(NAMESPACE, "bootstrap-token-" + tokenId);
  }

  /// Returns empty if the Secret has another type or namespace.
  public static Optional<BootstrapTokenSecret> of(ObjectValue secret) {
    return secret.text("metadata", "namespace").equals(Optional.of(NAMESPACE))
            && secret.text("type").equals(Optional.of(TYPE))
        ? Optional.of(new BootstrapTokenSecret(secret))
        : Optional.empty();
  }

  /// Returns a decoded value; `""` if it is missing or malformed.
  public String data(String key) {
    try {
      return new String(
          Base64Text.bytes(secret.text("data", key).orElse("")), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return "";
    }
  }

  public String id() {
    return data("token-id");
  }

  public String tokenSecret() {
    return data("token-secret");
  }

  /// Returns when the token expires; empty if never. As upstream, a malformed time has passed.
  public Optional<Instant> expiration() {
    String text = data("expiration");
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException malformed) {
      return Optional.of(Instant.EPOCH);
    }
  }

  public boolean hasExpired(Instant now) {
    return expiration().filter(end -> !end.isAfter(now)).isPresent();
  }

  /// Whether a server can join the cluster with this token, unless it has expired.
  public boolean isJoinToken() {
    return data(JOIN_USAGE).equals("true");
  }

  /// Whether `cluster-info` must be signed with this token.
  public boolean isForSigning(Instant now) {
    return ID.matcher(id()).matches()
        && secret.text("metadata", "name").equals(Optional.of(keyOf(id()).name()))
        && !tokenSecret().isEmpty()
        && data("usage-bootstrap-signing").equals("true")
        && !hasExpired(now);
  }

  /// Omits the data, so that the token is not logged.
  @Override
  public String toString() {
    return "BootstrapTokenSecret[" + id() + "]";
  }
}
