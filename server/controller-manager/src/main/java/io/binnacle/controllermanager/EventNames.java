package io.binnacle.controllermanager;

import io.binnacle.apimachinery.name.NameRules;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/// Names Events after their object and their time, as client-go does. Not thread-safe.
final class EventNames {
  /// Keeps names unique while the clock stands still, as a test's clock does.
  private long lastNanos = Long.MIN_VALUE;

  /// Returns a unique name. It begins with the object's name unless that makes it invalid, for
  /// example too long.
  String next(String regarding, Instant time) {
    lastNanos = Math.max(lastNanos + 1, ChronoUnit.NANOS.between(Instant.EPOCH, time));
    String name = regarding + "." + Long.toHexString(lastNanos);
    return NameRules.dnsSubdomain(name).isEmpty() ? name : UUID.randomUUID().toString();
  }
}
