package io.binnacle.apis.coordination;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import java.util.List;

/// Validates Leases, as `ValidateLeaseSpec` of Kubernetes does.
final class LeaseRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    spec.field("leaseDurationSeconds").requirePositive();
    spec.field("leaseTransitions").requireNotNegative();
    ValidatedField strategy = spec.field("strategy");
    if (strategy.isPresent()) {
      // Upstream's path repeats the field name.
      checkStrategy(strategy.withPath(strategy.path() + ".strategy"));
    }
    ValidatedField preferred = spec.field("preferredHolder");
    if (!preferred.isEmpty() && strategy.isEmpty()) {
      preferred.reportForbidden("may only be specified if `strategy` is defined");
    }
  }

  private static void checkStrategy(ValidatedField strategy) {
    if (strategy.text().contains("/")) {
      strategy.check(strategy::labelKeyErrors);
    } else {
      strategy.requireOneOf(List.of("OldestEmulationVersion"));
    }
  }
}
