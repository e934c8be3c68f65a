package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.apimachinery.name.RandomUuids;
import java.util.random.RandomGenerator;

/// Chooses the audit ID of a request: that of its `Audit-Id` header, or a random UUID. Thread-safe
/// if its generator is.
public final class AuditIds {
  private static final int MAX_LENGTH = 64;

  private final RandomGenerator random;

  public AuditIds(RandomGenerator random) {
    this.random = random;
  }

  String of(RawRequest request) {
    return request
        .headers()
        .first("audit-id")
        .filter(
            id ->
                !id.isEmpty()
                    && id.length() <= MAX_LENGTH
                    && id.chars().allMatch(c -> c > 0x20 && c < 0x7f))
        .orElseGet(() -> RandomUuids.next(random).toString());
  }
}
