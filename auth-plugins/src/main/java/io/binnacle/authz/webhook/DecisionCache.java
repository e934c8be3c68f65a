package io.binnacle.authz.webhook;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Decision;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// An LRU cache of a webhook's decisions, which expire after a configured time. Thread-safe.
final class DecisionCache {
  private static final int MAX_DECISIONS = 8192;

  /// Longer requests are not cached, since clients choose their length.
  private static final int MAX_LENGTH = 10_000;

  private final Clock clock;
  private final Duration authorizedTtl;
  private final Duration unauthorizedTtl;

  private final Map<AccessRequest, CachedDecision> decisions = new LruMap<>(MAX_DECISIONS);

  private record CachedDecision(Decision decision, Instant expires) {}

  DecisionCache(Clock clock, Duration authorizedTtl, Duration unauthorizedTtl) {
    this.clock = clock;
    this.authorizedTtl = authorizedTtl;
    this.unauthorizedTtl = unauthorizedTtl;
  }

  synchronized Optional<Decision> find(AccessRequest request) {
    return Optional.ofNullable(decisions.get(request))
        .filter(cached -> clock.instant().isBefore(cached.expires()))
        .map(CachedDecision::decision);
  }

  synchronized void put(AccessRequest request, Decision decision) {
    Duration ttl = decision instanceof Decision.Allow ? authorizedTtl : unauthorizedTtl;
    if (ttl.isPositive() && length(request) < MAX_LENGTH) {
      decisions.put(request, new CachedDecision(decision, clock.instant().plus(ttl)));
    }
  }

  private static int length(AccessRequest request) {
    return request.verb().length()
        + switch (request) {
          case PathAccess access -> access.path().length();
          case ResourceAccess access ->
              access.namespace().length()
                  + access.group().length()
                  + access.version().length()
                  + access.resource().length()
                  + access.subresource().length()
                  + access.name().length()
                  + access.selectors().toString().length();
        };
  }
}
