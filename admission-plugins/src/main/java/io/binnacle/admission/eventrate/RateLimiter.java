package io.binnacle.admission.eventrate;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.admission.AdmissionRequest;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// One limit of EventRateLimit, with a bucket of tokens for each key. An Event takes a token, and
/// tokens are added at a constant rate. Thread-safe.
final class RateLimiter {
  private static final int DEFAULT_SIZE = 4096;
  private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  private final EventRateSettings.Limit limit;
  private final BucketKey key;
  private final Ticker ticker;

  /// A bucket that is dropped begins again with all its tokens.
  private final Map<String, Bucket> buckets;

  /// @param tokens how many there were at `nanos`
  private record Bucket(double tokens, long nanos) {}

  RateLimiter(EventRateSettings.Limit limit, Ticker ticker) {
    this.limit = limit;
    this.key = BucketKey.of(limit.type()).orElseThrow();
    this.ticker = ticker;
    this.buckets = new LruMap<>(limit.cacheSize() == 0 ? DEFAULT_SIZE : limit.cacheSize());
  }

  /// Takes a token for the Event in a request.
  ///
  /// @return false if there is none
  synchronized boolean accept(AdmissionRequest request) {
    long now = ticker.nanoTime();
    String name = key.of(request);
    Bucket bucket = buckets.getOrDefault(name, new Bucket(limit.burst(), now));
    double added = (now - bucket.nanos()) / NANOS_PER_SECOND * limit.qps();
    double tokens = Math.min(limit.burst(), bucket.tokens() + added);
    boolean accepted = tokens >= 1;
    buckets.put(name, new Bucket(accepted ? tokens - 1 : tokens, now));
    return accepted;
  }

  /// Returns the message for an Event that was not accepted.
  String reached(AdmissionRequest request) {
    return "limit reached on type " + limit.type() + " for key " + key.of(request);
  }
}
