package io.binnacle.admission.eventrate;

import io.binnacle.spi.Default;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// The configuration of EventRateLimit: kube-apiserver's `Configuration` of the group
/// `eventratelimit.admission.k8s.io`.
///
/// @param limits the rate limits; an Event must be within all of them
public record EventRateSettings(List<Limit> limits) {
  public EventRateSettings {
    if (limits.isEmpty()) {
      throw new IllegalArgumentException("limits: must not be empty");
    }
  }

  /// A limit for each bucket of Events.
  ///
  /// @param type what the limit applies to: `Server`, `Namespace`, `User` or `SourceAndObject`
  /// @param qps the number of Events allowed per second
  /// @param burst the number of Events allowed in a burst
  /// @param cacheSize the number of buckets to keep; 0 selects the default
  record Limit(
      String type, @Default("0") int qps, @Default("0") int burst, @Default("0") int cacheSize) {
    Limit {
      if (BucketKey.of(type).isEmpty()) {
        throw new IllegalArgumentException(
            "type: \""
                + type
                + "\" is not one of "
                + Arrays.stream(BucketKey.values())
                    .map(BucketKey::type)
                    .collect(Collectors.joining(", ")));
      }
      if (burst <= 0) {
        throw new IllegalArgumentException("burst: must be positive");
      }
      if (qps <= 0) {
        throw new IllegalArgumentException("qps: must be positive");
      }
      if (cacheSize < 0) {
        throw new IllegalArgumentException("cache-size: must not be negative");
      }
    }
  }
}
