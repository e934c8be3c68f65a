package io.binnacle.etcd.auth;

import com.google.common.hash.Hashing;
import io.etcd.jetcd.api.User;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/// Issues and verifies the tokens that clients get for their passwords. A token is signed with a
/// key from the store, so every member accepts it. The signature covers the password's hash: a new
/// password ends all tokens of the user.
final class Tokens {
  /// Clients get a new token by themselves when one is refused.
  private static final Duration LIFE = Duration.ofHours(1);

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private Tokens() {}

  static String issue(AuthState auth, User user, Instant now) {
    return token(auth, user, now.plus(LIFE).getEpochSecond());
  }

  /// Returns the name of the token's user; empty if the token is not valid.
  static Optional<String> verify(AuthState auth, String token, Instant now) {
    String[] parts = token.split("\\.", -1);
    if (parts.length != 3) {
      return Optional.empty();
    }
    try {
      String name = new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8);
      long expiry = Long.parseLong(parts[1]);
      User user = auth.users().get(name);
      boolean isValid =
          user != null
              && now.getEpochSecond() < expiry
              && MessageDigest.isEqual(
                  token(auth, user, expiry).getBytes(StandardCharsets.UTF_8),
                  token.getBytes(StandardCharsets.UTF_8));
      return isValid ? Optional.of(name) : Optional.empty();
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static String token(AuthState auth, User user, long expiry) {
    String claims = BASE64.encodeToString(user.getName().toByteArray()) + "." + expiry + ".";
    byte[] signature =
        Hashing.hmacSha256(auth.tokenKey().toByteArray())
            .newHasher()
            .putString(claims, StandardCharsets.UTF_8)
            .putBytes(user.getPassword().toByteArray())
            .hash()
            .asBytes();
    return claims + BASE64.encodeToString(signature);
  }
}
