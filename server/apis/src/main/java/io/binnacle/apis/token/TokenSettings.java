package io.binnacle.apis.token;

import java.util.List;
import java.util.Optional;

/// The settings for tokens of service accounts.
///
/// @param issuers the accepted issuers; new tokens have the first. Not empty
/// @param audiences the audiences of this server, and the default for new tokens. Not empty
/// @param maxSeconds the longest expiration of a token in seconds; 0 for no limit
/// @param jwksUri the URL of the key set in the discovery document; empty for this server's own
/// @param extendsExpiration whether the tokens that kubelets request for pods live for a year
public record TokenSettings(
    List<String> issuers,
    List<String> audiences,
    long maxSeconds,
    Optional<String> jwksUri,
    boolean extendsExpiration) {
  public TokenSettings {
    issuers = List.copyOf(issuers);
    audiences = List.copyOf(audiences);
    if (issuers.isEmpty() || audiences.isEmpty()) {
      throw new IllegalArgumentException("issuers and audiences must not be empty");
    }
  }

  public TokenSettings(List<String> issuers, List<String> audiences, long maxSeconds) {
    this(issuers, audiences, maxSeconds, Optional.empty(), /* extendsExpiration= */ true);
  }

  public String issuer() {
    return issuers.getFirst();
  }
}
