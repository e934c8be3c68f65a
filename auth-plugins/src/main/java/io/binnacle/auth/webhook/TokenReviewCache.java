package io.binnacle.auth.webhook;

import io.binnacle.auth.TokenCache;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/// Caches a webhook's results of TokenReviews. Thread-safe.
final class TokenReviewCache {
  private final Duration ttl;
  private final Clock clock;

  private final TokenCache<AuthenticationResult> results = new TokenCache<>();

  /// Sends a TokenReview to the webhook.
  @FunctionalInterface
  interface Review {
    AuthenticationResult send() throws SpiException;
  }

  TokenReviewCache(Duration ttl, Clock clock) {
    this.ttl = ttl;
    this.clock = clock;
  }

  /// Returns the cached result for a token, or that of a new review.
  AuthenticationResult get(String token, Collection<String> audiences, Review review)
      throws SpiException {
    String key = TokenCache.key(token, audiences);
    Optional<AuthenticationResult> cached = results.find(key, clock.instant());
    if (cached.isPresent()) {
      return cached.get();
    }
    AuthenticationResult result = review.send();
    // As upstream, errors that the webhook reports are not cached.
    if (!(result instanceof AuthenticationResult.Rejected)) {
      results.put(key, result, clock.instant().plus(ttl));
    }
    return result;
  }
}
