package io.binnacle.apis.coordination;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;

/// The strategy for Leases: the fields of coordinated leader election, which is off by default in
/// Kubernetes 1.36, are dropped unless the stored Lease has them.
record LeaseStrategy(KindTraits traits) implements Strategy {
  private static final String STRATEGY = "strategy";
  private static final String PREFERRED = "preferredHolder";

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return withoutElectionFields(traits.beginGeneration(traits.dropStatus(object)));
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue changed = traits.raiseGeneration(traits.keepStatus(object, old), old);
    boolean stored = old.at("spec", STRATEGY).isPresent() || old.at("spec", PREFERRED).isPresent();
    return stored ? changed : withoutElectionFields(changed);
  }

  private static ObjectValue withoutElectionFields(ObjectValue lease) {
    boolean present =
        lease.at("spec", STRATEGY).isPresent() || lease.at("spec", PREFERRED).isPresent();
    return present ? lease.withoutAt("spec", STRATEGY).withoutAt("spec", PREFERRED) : lease;
  }
}
