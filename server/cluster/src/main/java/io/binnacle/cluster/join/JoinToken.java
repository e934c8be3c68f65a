package io.binnacle.cluster.join;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.kinds.token.BootstrapToken;
import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A token with which one server can join the cluster: a Kubernetes bootstrap token, `ID.SECRET`.
///
/// The cluster stores it as a Secret with a hash of the secret part, so that reading Secrets is not
/// enough to join. The secret part is random and long enough for a plain SHA-256.
///
/// @param id identifies the token; not secret
/// @param secret the secret part
public record JoinToken(String id, String secret) {
  static final String USAGE = BootstrapTokenSecret.JOIN_USAGE;
  static final String NAMESPACE = BootstrapTokenSecret.NAMESPACE;
  static final String TYPE = BootstrapTokenSecret.TYPE;
  static final String ID = "token-id";
  static final String HASH = "token-secret-sha256";
  static final String EXPIRATION = "expiration";

  private static final String CHARACTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
  private static final int ID_LENGTH = 6;
  private static final int SECRET_LENGTH = 16;

  /// @param random a cryptographically strong generator
  public static JoinToken random(RandomGenerator random) {
    return new JoinToken(randomText(random, ID_LENGTH), randomText(random, SECRET_LENGTH));
  }

  private static String randomText(RandomGenerator random, int length) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
    }
    return text.toString();
  }

  /// @return empty for a malformed token
  static Optional<JoinToken> parse(String text) {
    return BootstrapToken.parse(text).map(token -> new JoinToken(token.id(), token.secret()));
  }

  /// Returns the whole token, `ID.SECRET`.
  public String text() {
    return id + "." + secret;
  }

  /// Returns the Secret that stores the token.
  public ObjectValue toSecret(Instant expiration) {
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "Secret")
        .put(
            "metadata",
            ObjectValue.builder().put("name", secretName()).put("namespace", NAMESPACE).build())
        .put("type", TYPE)
        .put(
            "stringData",
            ObjectValue.builder()
                .put("description", "Lets one server join. The token shown is a placeholder.")
                .put(ID, id)
                .put("token-secret", placeholder())
                .put(HASH, hash(secret))
                .put(EXPIRATION, expiration.truncatedTo(ChronoUnit.SECONDS).toString())
                .put(USAGE, "true")
                .build())
        .build();
  }

  /// Returns a stand-in for the secret part, without which `kubeadm token list` prints an error.
  /// Servers verify the hash instead. It is not a constant, so that it cannot be guessed if a
  /// Secret is ever edited into an ordinary bootstrap token.
  private String placeholder() {
    return hash("placeholder:" + secret).substring(0, SECRET_LENGTH);
  }

  String secretName() {
    return BootstrapTokenSecret.keyOf(id).name();
  }

  /// Returns whether a hash is the SHA-256 of the secret part.
  boolean hasHash(String hash) {
    return MessageDigest.isEqual(
        hash(secret).getBytes(StandardCharsets.US_ASCII), hash.getBytes(StandardCharsets.UTF_8));
  }

  static String hash(String secret) {
    return Sha256.hex(secret);
  }

  /// Omits the secret part, so that it is not logged.
  @Override
  public String toString() {
    return "JoinToken[" + id + "]";
  }
}
