package io.binnacle.admission.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.ResourceQuota;
import java.util.Optional;
import java.util.Set;

/// What a ResourceQuota allows, and what has been charged to it. The limits are those in its
/// status, which the quota controller copies from the specification once it knows the usage.
/// Confined to one thread.
final class QuotaAccount {
  private final ResourceQuota stored;
  private final ResourceList hard;
  private ResourceList used;

  QuotaAccount(ResourceQuota stored) {
    this.stored = stored;
    this.hard = ResourceList.of(stored.status().hard());
    this.used = ResourceList.of(stored.status().used());
  }

  ResourceQuota stored() {
    return stored;
  }

  Set<String> limitedResources() {
    return hard.names();
  }

  boolean appliesTo(ObjectValue object, Evaluator evaluator) {
    return !evaluator.matchingResources(hard.names()).isEmpty()
        && evaluator.matchesScopes(stored.json(), object);
  }

  /// Returns why the account cannot tell whether an object fits.
  Optional<String> whyUndecidable(ObjectValue object, Evaluator evaluator) {
    Set<String> tracked = evaluator.matchingResources(hard.names());
    Optional<String> unknown =
        used.names().containsAll(tracked)
            ? Optional.empty()
            : Optional.of(
                "status unknown for quota: "
                    + stored.name()
                    + ", resources: "
                    + String.join(",", tracked));
    return evaluator
        .constraintError(tracked, object)
        .map(error -> "failed quota: " + stored.name() + ": " + error)
        .or(() -> unknown);
  }

  /// Returns the error for an amount that does not fit.
  Optional<String> whyExceeded(ResourceList amount) {
    Set<String> over = used.plus(amount).only(amount.names()).namesExceeding(hard);
    return over.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "exceeded quota: %s, requested: %s, used: %s, limited: %s"
                .formatted(
                    stored.name(),
                    amount.only(over).formatted(),
                    used.only(over).formatted(),
                    hard.only(over).formatted()));
  }

  void charge(ResourceList amount) {
    used = used.plus(amount);
  }

  /// Returns the quota to write; empty if nothing was charged.
  Optional<ResourceQuota> changedQuota() {
    return used.hasEqualQuantities(ResourceList.of(stored.status().used()))
        ? Optional.empty()
        : Optional.of(stored.withStatus(status -> status.withUsed(used.byName())));
  }
}
