package io.binnacle.auth.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import io.binnacle.auth.InvalidTokenException;
import io.binnacle.auth.Jwt;
import io.binnacle.auth.RegisteredClaims;
import io.binnacle.spi.SpiException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Verifies signature, algorithm, audience and time of the tokens of one issuer. Thread-safe.
final class IdTokenVerifier {
  private static final String GOOGLE = "https://accounts.google.com";

  /// How far `nbf` may be ahead, because clocks differ. There is no leeway for `exp`.
  private static final Duration LEEWAY = Duration.ofMinutes(1);

  private final String issuer;
  private final List<String> algorithms;
  private final List<String> audiences;
  private final Provider provider;
  private final Clock clock;

  /// @param issuer the issuer that tokens must name
  /// @param algorithms the algorithms that tokens may be signed with, all of them asymmetric
  /// @param audiences a token must be for one of these
  IdTokenVerifier(
      String issuer,
      List<String> algorithms,
      List<String> audiences,
      Provider provider,
      Clock clock) {
    this.issuer = issuer;
    this.algorithms = algorithms;
    this.audiences = audiences;
    this.provider = provider;
    this.clock = clock;
  }

  Provider provider() {
    return provider;
  }

  String issuer() {
    return issuer;
  }

  Clock clock() {
    return clock;
  }

  List<String> algorithms() {
    return algorithms;
  }

  List<String> audiences() {
    return audiences;
  }

  /// Returns the issuer that a token names, without verifying anything.
  static String untrustedIssuer(Jwt token) {
    // Google's tokens name their issuer in two ways.
    return token.issuer().equals("accounts.google.com") ? GOOGLE : token.issuer();
  }

  /// Returns the claims of a token.
  ///
  /// @throws InvalidTokenException when the token is refused
  /// @throws SpiException when the keys of the issuer cannot be read
  Claims verify(Jwt token) throws InvalidTokenException, SpiException {
    String algorithm = token.header().getAlgorithm().getName();
    if (!algorithms.contains(algorithm)) {
      throw new InvalidTokenException(
          "oidc: id token signed with unsupported algorithm, expected "
              + quoted(algorithms)
              + " got \""
              + algorithm
              + "\"");
    }
    if (!hasValidSignature(token)) {
      throw new InvalidTokenException(
          "failed to verify signature: failed to verify id token signature");
    }
    if (!untrustedIssuer(token).equals(issuer)) {
      throw new InvalidTokenException(
          "oidc: id token issued by a different provider, expected \""
              + issuer
              + "\" got \""
              + token.issuer()
              + "\"");
    }
    RegisteredClaims claims = new RegisteredClaims(token.claims());
    checkTypes(claims);
    if (claims.audiences().stream().noneMatch(audiences::contains)) {
      throw new InvalidTokenException(
          "oidc: expected audience in " + quoted(audiences) + " got " + quoted(claims.audiences()));
    }
    checkTime(claims);
    return new Claims(claims.payload());
  }

  /// Like go-oidc, checks the types of standard claims even if nothing uses them.
  private static void checkTypes(RegisteredClaims claims) throws InvalidTokenException {
    for (String name : List.of("sub", "nonce", "at_hash")) {
      claims.text(name);
    }
    claims.time("iat");
  }

  private void checkTime(RegisteredClaims claims) throws InvalidTokenException {
    Instant now = clock.instant();
    Optional<Instant> expires = claims.time("exp");
    if (expires.isEmpty() || expires.get().isBefore(now)) {
      throw new InvalidTokenException(
          "oidc: token is expired (Token Expiry: "
              + expires.map(Instant::toString).orElse("none")
              + ")");
    }
    Optional<Instant> notBefore = claims.time("nbf");
    if (notBefore.isPresent() && now.plus(LEEWAY).isBefore(notBefore.get())) {
      throw new InvalidTokenException(
          "oidc: current time " + now + " before the nbf (not before) time: " + notBefore.get());
    }
  }

  private boolean hasValidSignature(Jwt token) throws SpiException {
    Provider.KeySet cached = provider.keys();
    if (isSignedByAny(token, cached.keys())) {
      return true;
    }
    Provider.KeySet newer = provider.refresh(cached);
    return !newer.equals(cached) && isSignedByAny(token, newer.keys());
  }

  private static boolean isSignedByAny(Jwt token, List<JWK> keys) {
    String id = token.keyId();
    return keys.stream()
        .filter(key -> id.isEmpty() || id.equals(key.getKeyID()))
        .anyMatch(key -> isSignedBy(token, key));
  }

  private static boolean isSignedBy(Jwt token, JWK key) {
    try {
      return key instanceof AsymmetricJWK asymmetric
          && token.isSignedBy(
              new DefaultJWSVerifierFactory()
                  .createJWSVerifier(token.header(), asymmetric.toPublicKey()));
    } catch (JOSEException otherAlgorithm) {
      return false;
    }
  }

  private static String quoted(Collection<String> texts) {
    return "[" + String.join(" ", texts.stream().map(text -> '"' + text + '"').toList()) + "]";
  }
}
