package io.binnacle.apis.core.node;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The strategy for Nodes: field selectors can use `spec.unschedulable`.
record NodeStrategy(KindTraits traits) implements Strategy {

  @Override
  public Optional<String> selectableField(ObjectValue object, String field) {
    return field.equals("spec.unschedulable")
        ? Optional.of(Boolean.toString(object.flag("spec", "unschedulable")))
        : Optional.empty();
  }
}
