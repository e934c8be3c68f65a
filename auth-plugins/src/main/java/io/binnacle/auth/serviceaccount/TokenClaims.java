package io.binnacle.auth.serviceaccount;

import io.binnacle.auth.InvalidTokenException;
import io.binnacle.auth.RegisteredClaims;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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

  /// @throws InvalidTokenException when a standard claim has the wrong type
  static TokenClaims of(ObjectValue payload) throws InvalidTokenException {
    RegisteredClaims claims = new RegisteredClaims(payload);
    ObjectValue kubernetes = payload.object("kubernetes.io").orElse(ObjectValue.empty());
    return new TokenClaims(
        claims.text("jti"),
        kubernetes.text("namespace").orElse(""),
        claims.audiences(),
        claims.time("exp"),
        claims.time("nbf"),
        claims.time("iat"),
        reference(kubernetes, "serviceaccount").orElse(new Reference("", "")),
        reference(kubernetes, "pod"),
        reference(kubernetes, "secret"),
        reference(kubernetes, "node"),
        new RegisteredClaims(kubernetes)
            .time("warnafter")
            .filter(time -> !time.equals(Instant.EPOCH)),
        Optional.empty());
  }

  /// @throws InvalidTokenException when a claim is missing or contradicts another
  static TokenClaims ofLegacy(ObjectValue payload) throws InvalidTokenException {
    RegisteredClaims claims = new RegisteredClaims(payload);
    if (claims.text("sub").isEmpty()) {
      throw new InvalidTokenException("sub claim is missing");
    }
    String namespace = legacyClaim(claims, "namespace", "namespace");
    String secret = legacyClaim(claims, "secret.name", "secretName");
    String account = legacyClaim(claims, "service-account.name", "serviceAccountName");
    String uid = legacyClaim(claims, "service-account.uid", "serviceAccountUID");
    if (!claims.text("sub").equals("system:serviceaccount:" + namespace + ":" + account)) {
      throw new InvalidTokenException("sub claim is invalid");
    }
    return new TokenClaims(
        "",
        namespace,
        claims.audiences(),
        claims.time("exp"),
        claims.time("nbf"),
        claims.time("iat"),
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

  private static String legacyClaim(RegisteredClaims claims, String name, String nameInErrors)
      throws InvalidTokenException {
    String text = claims.text(LEGACY_PREFIX + name);
    if (text.isEmpty()) {
      throw new InvalidTokenException(nameInErrors + " claim is missing");
    }
    return text;
  }

  private static Optional<Reference> reference(ObjectValue kubernetes, String name) {
    return kubernetes
        .object(name)
        .map(found -> new Reference(found.text("name").orElse(""), found.text("uid").orElse("")));
  }
}
