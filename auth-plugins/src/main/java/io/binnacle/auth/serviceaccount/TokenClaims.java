package io.binnacle.auth.serviceaccount;

import com.nimbusds.jwt.JWTClaimsSet;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The claims of a service account token.
///
/// @param id the token's ID; empty if it has none
/// @param namespace the namespace of the service account
/// @param audiences the audiences that the token is valid for
/// @param account the service account
/// @param warnAfter the time by which the client should have refreshed the token; empty if the
///   token has no such claim
/// @param legacySecret the Secret that contains the token, if kube-controller-manager created it
record TokenClaims(
    String id,
    String namespace,
    List<String> audiences,
    Optional<Instant> expires,
    Optional<Instant> notBefore,
    Optional<Instant> issued,
    Reference account,
    Optional<Reference> pod,
    Optional<Reference> secret,
    Optional<Reference> node,
    Optional<Instant> warnAfter,
    Optional<String> legacySecret) {
  /// The issuer of the tokens that kube-controller-manager puts into Secrets.
  static final String LEGACY_ISSUER = "kubernetes/serviceaccount";

  private static final String LEGACY_PREFIX = "kubernetes.io/serviceaccount/";

  /// An object that the token is bound to, with its UID when the token was issued.
  record Reference(String name, String uid) {}

  static TokenClaims of(JWTClaimsSet claims) {
    Map<?, ?> kubernetes = members(claims.getClaim("kubernetes.io"));
    return new TokenClaims(
        text(claims.getJWTID()),
        text(kubernetes.get("namespace")),
        claims.getAudience(),
        time(claims.getExpirationTime()),
        time(claims.getNotBeforeTime()),
        time(claims.getIssueTime()),
        reference(kubernetes, "serviceaccount").orElse(new Reference("", "")),
        reference(kubernetes, "pod"),
        reference(kubernetes, "secret"),
        reference(kubernetes, "node"),
        kubernetes.get("warnafter") instanceof Number seconds && seconds.longValue() != 0
            ? Optional.of(
                Instant.ofEpochSecond(
                    Math.clamp(
                        seconds.longValue(),
                        Instant.MIN.getEpochSecond(),
                        Instant.MAX.getEpochSecond())))
            : Optional.empty(),
        Optional.empty());
  }

  /// @throws InvalidTokenException when a claim is missing or contradicts another
  static TokenClaims ofLegacy(JWTClaimsSet claims) throws InvalidTokenException {
    if (text(claims.getSubject()).isEmpty()) {
      throw new InvalidTokenException("sub claim is missing");
    }
    String namespace = legacyClaim(claims, "namespace", "namespace");
    String secret = legacyClaim(claims, "secret.name", "secretName");
    String account = legacyClaim(claims, "service-account.name", "serviceAccountName");
    String uid = legacyClaim(claims, "service-account.uid", "serviceAccountUID");
    if (!claims.getSubject().equals("system:serviceaccount:" + namespace + ":" + account)) {
      throw new InvalidTokenException("sub claim is invalid");
    }
    return new TokenClaims(
        "",
        namespace,
        claims.getAudience(),
        time(claims.getExpirationTime()),
        time(claims.getNotBeforeTime()),
        time(claims.getIssueTime()),
        new Reference(account, uid),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(secret));
  }

  /// Returns whether the token is in a Secret and does not expire.
  boolean isPermanent() {
    return secret.isPresent() && expires.isEmpty();
  }

  /// Returns the user name of the service account.
  String userName() {
    return "system:serviceaccount:" + namespace + ":" + account.name();
  }

  private static String legacyClaim(JWTClaimsSet claims, String name, String nameInErrors)
      throws InvalidTokenException {
    String text = text(claims.getClaim(LEGACY_PREFIX + name));
    if (text.isEmpty()) {
      throw new InvalidTokenException(nameInErrors + " claim is missing");
    }
    return text;
  }

  private static Map<?, ?> members(@Nullable Object claim) {
    return claim instanceof Map<?, ?> map ? map : Map.of();
  }

  private static String text(@Nullable Object claim) {
    return claim instanceof String text ? text : "";
  }

  private static Optional<Instant> time(@Nullable Date date) {
    return Optional.ofNullable(date).map(Date::toInstant);
  }

  private static Optional<Reference> reference(Map<?, ?> claims, String name) {
    return claims.get(name) instanceof Map<?, ?> found
        ? Optional.of(new Reference(text(found.get("name")), text(found.get("uid"))))
        : Optional.empty();
  }
}
