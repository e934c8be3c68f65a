package io.binnacle.apis.resource;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;

/// The strategy for DeviceTaintRules. Tolerations count from the `timeAdded` of the taint, so a new
/// effect gets a new time, unless the client sets one itself.
record DeviceTaintRuleStrategy(KindTraits traits) implements Strategy {

  private static final String[] TIME_ADDED = {"spec", "taint", "timeAdded"};
  private static final String[] EFFECT = {"spec", "taint", "effect"};

  @Override
  public ObjectValue withTimeDefaults(ObjectValue rule, Instant now) {
    return rule.text(TIME_ADDED).isPresent() ? rule : addedAt(now, rule);
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue rule, ObjectValue old, WriteContext context) {
    boolean restarts =
        !rule.at(EFFECT).equals(old.at(EFFECT)) && rule.at(TIME_ADDED).equals(old.at(TIME_ADDED));
    return Strategy.super.prepareForUpdate(
        restarts ? addedAt(context.now(), rule) : rule, old, context);
  }

  private static ObjectValue addedAt(Instant time, ObjectValue rule) {
    return rule.withAt(Value.of(time.toString()), TIME_ADDED);
  }
}
