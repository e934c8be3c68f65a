package io.binnacle.cluster.join;

import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Verifies the tokens with which servers join the cluster, by the Secrets that store them, and
/// binds each token to the server that uses it. Thread-safe.
final class JoinTokenSecrets {
  private static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");

  /// The key under which a kubelet's bootstrap token has its secret part, in plain text.
  private static final String PLAIN_SECRET = "token-secret";

  private static final String SERVER = "joined-node";
  private static final String SERVER_KEY = "joined-node-key-sha256";

  private final Clock clock;

  JoinTokenSecrets(Clock clock) {
    this.clock = clock;
  }

  /// The result of verifying a token.
  sealed interface Verification {}

  /// The token is valid.
  ///
  /// @param secret the Secret as it was read
  record ValidToken(ObjectValue secret) implements Verification {}

  /// The token is invalid.
  ///
  /// @param reason the reason, for the log only; does not contain the token's secret part
  record InvalidToken(String reason) implements Verification {}

  /// @throws SpiException when the store is unavailable
  Verification verify(String text, JoinTokenStore store) throws SpiException {
    Optional<JoinToken> token = JoinToken.parse(text);
    if (token.isEmpty()) {
      return new InvalidToken("malformed token");
    }
    Optional<ObjectValue> secret = store.find(token.get());
    if (secret.isEmpty()) {
      return new InvalidToken("no such token: " + token.get().id());
    }
    return reasonForRefusal(secret.get(), token.get())
        .<Verification>map(InvalidToken::new)
        .orElseGet(() -> new ValidToken(secret.get()));
  }

  private Optional<String> reasonForRefusal(ObjectValue secret, JoinToken token) {
    String id = token.id();
    if (value(secret, JoinToken.HASH).isEmpty() && !value(secret, PLAIN_SECRET).isEmpty()) {
      return Optional.of(
          "token " + id + " is not a join token: create one with \"binnacle member token\"");
    }
    if (!token.hasHash(value(secret, JoinToken.HASH))) {
      return Optional.of("wrong secret for token " + id);
    }
    if (!secret.text("type").orElse("").equals(JoinToken.TYPE)
        || !value(secret, JoinToken.ID).equals(id)) {
      return Optional.of("the Secret of token " + id + " is not a bootstrap token");
    }
    if (secret.at("metadata", "deletionTimestamp").isPresent()) {
      return Optional.of("token " + id + " is being deleted");
    }
    if (hasExpired(secret)) {
      return Optional.of("token " + id + " has expired");
    }
    if (!new BootstrapTokenSecret(secret).isJoinToken()) {
      return Optional.of("token " + id + " lacks " + JoinToken.USAGE);
    }
    return Optional.empty();
  }

  /// Returns the user of a token, named like the user of any bootstrap token.
  static UserInfo userOf(ValidToken token) {
    return UserInfo.of(
        "system:bootstrap:" + value(token.secret(), JoinToken.ID),
        "system:bootstrappers",
        UserInfo.ALL_AUTHENTICATED);
  }

  /// Returns the name of the server that joined with the token; empty if the token is unused.
  static String joinedServer(ValidToken token) {
    return value(token.secret(), SERVER);
  }

  /// Returns whether the server in a request is the one that joined with the token: it has the same
  /// name and the same key. If the name were enough, anybody else who has the token could join too.
  static boolean wasUsedBy(ValidToken token, JoinRequest join) {
    return joinedServer(token).equals(join.name())
        && !join.serverKey().isEmpty()
        && MessageDigest.isEqual(
            JoinToken.hash(join.serverKey()).getBytes(StandardCharsets.US_ASCII),
            value(token.secret(), SERVER_KEY).getBytes(StandardCharsets.UTF_8));
  }

  /// Returns the token's Secret bound to the server in the request, so that no other server can
  /// join with it.
  static ObjectValue bindToServer(ValidToken token, JoinRequest join) {
    ObjectValue secret = token.secret().withAt(encodeBase64(join.name()), "data", SERVER);
    return join.serverKey().isEmpty()
        ? secret
        : secret.withAt(encodeBase64(JoinToken.hash(join.serverKey())), "data", SERVER_KEY);
  }

  /// Returns the Secrets of expired join tokens.
  ///
  /// @throws SpiException when the store is unavailable
  List<ObjectValue> expiredSecrets(ObjectReader objects) throws SpiException {
    return objects.list(SECRETS, JoinToken.NAMESPACE).stream()
        .filter(secret -> secret.text("type").orElse("").equals(JoinToken.TYPE))
        .filter(secret -> new BootstrapTokenSecret(secret).isJoinToken())
        .filter(this::hasExpired)
        .toList();
  }

  boolean hasExpired(ObjectValue secret) {
    return new BootstrapTokenSecret(secret).hasExpired(clock.instant());
  }

  static Value encodeBase64(String text) {
    return Value.of(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
  }

  static String value(ObjectValue secret, String key) {
    return new BootstrapTokenSecret(secret).data(key);
  }
}
