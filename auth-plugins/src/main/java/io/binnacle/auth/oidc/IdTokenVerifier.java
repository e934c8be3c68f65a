package io.binnacle.auth.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.binnacle.spi.SpiException;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;

/// Verifies signature, algorithm, audience and time of the tokens of one issuer. Thread-safe.
///
/// @param issuer the issuer that tokens must name
/// @param algorithms the algorithms that tokens may be signed with, all of them asymmetric
/// @param audiences a token must be for one of these
record IdTokenVerifier(
    String issuer,
    List<String> algorithms,
    List<String> audiences,
    Provider provider,
    Clock clock) {
  private static final String GOOGLE = "https://accounts.google.com";

  /// How far `nbf` may be ahead, because clocks differ. There is no leeway for `exp`.
  private static final Duration LEEWAY = Duration.ofMinutes(1);

  /// Returns the issuer that a token names; empty if it is no signed JSON Web Token. Nothing of the
  /// token is verified.
  static String untrustedIssuer(String token) {
    try {
      String issuer = SignedJWT.parse(token).getJWTClaimsSet().getIssuer();
      // Google's tokens name their issuer in two ways.
      return issuer == null ? "" : issuer.equals("accounts.google.com") ? GOOGLE : issuer;
    } catch (ParseException | RuntimeException other) {
      // Nimbus fails by NullPointerException on some malformed headers, such as `null`.
      return "";
    }
  }

  /// Returns the claims of a token.
  ///
  /// @throws InvalidTokenException when the token is refused
  /// @throws SpiException when the keys of the issuer cannot be read
  Map<String, Object> verify(String token) throws InvalidTokenException, SpiException {
    SignedJWT parsed;
    JWTClaimsSet claims;
    try {
      parsed = SignedJWT.parse(token);
      claims = parsed.getJWTClaimsSet();
    } catch (ParseException | RuntimeException e) {
      throw new InvalidTokenException("oidc: malformed jwt: " + e.getMessage());
    }
    String algorithm = parsed.getHeader().getAlgorithm().getName();
    if (!algorithms.contains(algorithm)) {
      throw new InvalidTokenException(
          "oidc: id token signed with unsupported algorithm, expected "
              + quoted(algorithms)
              + " got \""
              + algorithm
              + "\"");
    }
    if (!hasValidSignature(parsed)) {
      throw new InvalidTokenException(
          "failed to verify signature: failed to verify id token signature");
    }
    if (!untrustedIssuer(token).equals(issuer)) {
      throw new InvalidTokenException(
          "oidc: id token issued by a different provider, expected \""
              + issuer
              + "\" got \""
              + claims.getIssuer()
              + "\"");
    }
    if (claims.getAudience().stream().noneMatch(audiences::contains)) {
      throw new InvalidTokenException(
          "oidc: expected audience in "
              + quoted(audiences)
              + " got "
              + quoted(claims.getAudience()));
    }
    checkTime(claims);
    return claims.toJSONObject();
  }

  private void checkTime(JWTClaimsSet claims) throws InvalidTokenException {
    Instant now = clock.instant();
    Date expires = claims.getExpirationTime();
    if (expires == null || expires.toInstant().isBefore(now)) {
      throw new InvalidTokenException(
          "oidc: token is expired (Token Expiry: "
              + (expires == null ? "none" : expires.toInstant())
              + ")");
    }
    Date notBefore = claims.getNotBeforeTime();
    if (notBefore != null && now.plus(LEEWAY).isBefore(notBefore.toInstant())) {
      throw new InvalidTokenException(
          "oidc: current time "
              + now
              + " before the nbf (not before) time: "
              + notBefore.toInstant());
    }
  }

  private boolean hasValidSignature(SignedJWT token) throws SpiException {
    Provider.KeySet cached = provider.keys();
    if (isSignedByAny(token, cached.keys())) {
      return true;
    }
    Provider.KeySet newer = provider.refresh(cached);
    return !newer.equals(cached) && isSignedByAny(token, newer.keys());
  }

  private static boolean isSignedByAny(SignedJWT token, List<JWK> keys) {
    String id = token.getHeader().getKeyID();
    return keys.stream()
        .filter(key -> id == null || id.isEmpty() || id.equals(key.getKeyID()))
        .anyMatch(key -> isSignedBy(token, key));
  }

  private static boolean isSignedBy(SignedJWT token, JWK key) {
    JWSHeader header = token.getHeader();
    try {
      return key instanceof AsymmetricJWK asymmetric
          && token.verify(
              new DefaultJWSVerifierFactory().createJWSVerifier(header, asymmetric.toPublicKey()));
    } catch (JOSEException otherAlgorithm) {
      return false;
    }
  }

  private static String quoted(Collection<String> texts) {
    return "[" + String.join(" ", texts.stream().map(text -> '"' + text + '"').toList()) + "]";
  }
}
