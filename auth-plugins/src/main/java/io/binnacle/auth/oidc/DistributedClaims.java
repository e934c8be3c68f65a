package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.auth.InvalidTokenException;
import io.binnacle.auth.Jwt;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Resolves a distributed groups claim (OpenID Connect Core 1.0, section 5.6.2): reads it from
/// another server if a token refers to one instead of containing the claim. Thread-safe.
final class DistributedClaims {
  /// An endpoint can name another issuer in each response.
  private static final int MAX_ISSUERS = 16;

  private final String claim;
  private final ProviderClient client;
  private final IdTokenVerifier verifier;

  /// The verifiers of the tokens that contain distributed claims, by issuer.
  private final BoundedCache<String, IdTokenVerifier> verifiers = new BoundedCache<>(MAX_ISSUERS);

  /// @param verifier verifies the original tokens; its settings apply to tokens with distributed
  ///   claims too, except that any issuer is accepted
  DistributedClaims(String claim, ProviderClient client, IdTokenVerifier verifier) {
    this.claim = claim;
    this.client = client;
    this.verifier = verifier;
  }

  /// Returns the claims with the resolved groups claim.
  Claims resolve(Claims claims) throws InvalidTokenException, SpiException {
    Optional<String> source =
        claims.has(claim) ? Optional.empty() : claims.values().text("_claim_names", claim);
    if (source.isEmpty()) {
      return claims;
    }
    ObjectValue endpoint =
        claims
            .values()
            .object("_claim_sources", source.get())
            .orElseThrow(
                () ->
                    failure(
                        "id token _claim_names contained a source "
                            + source.get()
                            + " missing in _claims_sources"));
    String url = endpoint.text("endpoint").orElse("");
    if (url.isEmpty()) {
      return claims;
    }
    Jwt token =
        Jwt.parse(client.get(url, endpoint.text("access_token").orElse("")))
            .filter(parsed -> !parsed.issuer().isEmpty())
            .orElseThrow(
                () -> failure("getting untrusted issuer from endpoint " + url + " failed"));
    Claims found =
        verifiers.get(IdTokenVerifier.untrustedIssuer(token), this::verifier).verify(token);
    Value value =
        found
            .values()
            .get(claim)
            .orElseThrow(
                () ->
                    failure(
                        "jwt returned by distributed claim endpoint \""
                            + url
                            + "\" did not contain claim: "
                            + claim));
    return claims.with(claim, value);
  }

  private IdTokenVerifier verifier(String issuer) {
    return issuer.equals(verifier.issuer())
        ? verifier
        : new IdTokenVerifier(
            issuer,
            verifier.algorithms(),
            verifier.audiences(),
            new Provider(issuer, "", client, verifier.clock(), Optional.empty()),
            verifier.clock());
  }

  private static InvalidTokenException failure(String reason) {
    return new InvalidTokenException("oidc: could not expand distributed claims: " + reason);
  }
}
