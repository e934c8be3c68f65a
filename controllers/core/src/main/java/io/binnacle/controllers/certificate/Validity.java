package io.binnacle.controllers.certificate;

import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The validity period of a certificate.
record Validity(Instant begin, Instant end) {
  /// A certificate is valid from this long before it is signed, for clients whose clocks are slow.
  private static final Duration BACKDATE = Duration.ofMinutes(5);

  private static final Duration MIN_DURATION = Duration.ofMinutes(10);

  /// A certificate that is valid for this long or longer also ends earlier by [#BACKDATE].
  private static final Duration LONG_DURATION = Duration.ofHours(8);

  /// @param requested the `spec.expirationSeconds` of the request
  /// @param maximum the configured maximum
  /// @param authorityEnd when the certificate of the authority expires
  /// @throws SpiException when the certificate of the authority has expired
  static Validity of(Optional<Long> requested, Duration maximum, Instant now, Instant authorityEnd)
      throws SpiException {
    if (!now.isBefore(authorityEnd)) {
      throw SpiException.misconfigured("the signing CA certificate expired at " + authorityEnd);
    }
    Duration duration = requested.map(seconds -> clamp(seconds, maximum)).orElse(maximum);
    Instant end =
        now.plus(duration.compareTo(LONG_DURATION) < 0 ? duration : duration.minus(BACKDATE));
    return new Validity(now.minus(BACKDATE), end.isBefore(authorityEnd) ? end : authorityEnd);
  }

  private static Duration clamp(long seconds, Duration maximum) {
    Duration duration = Duration.ofSeconds(seconds);
    if (duration.compareTo(maximum) > 0) {
      return maximum;
    }
    return duration.compareTo(MIN_DURATION) < 0 ? MIN_DURATION : duration;
  }
}
