package io.binnacle.apis.resource;

import static io.binnacle.apis.defaults.ListItems.mapObjectsAt;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.function.UnaryOperator;

/// The strategy for ResourceSlices: new taints of devices get the time at which they were added.
record ResourceSliceStrategy(KindTraits traits) implements Strategy {
  private static final String TIME_ADDED = "timeAdded";

  @Override
  public ObjectValue withTimeDefaults(ObjectValue slice, Instant time) {
    Value now = Value.of(time.toString());
    UnaryOperator<ObjectValue> stampTaint = t -> t.has(TIME_ADDED) ? t : t.with(TIME_ADDED, now);
    return mapObjectsAt(
        slice, device -> mapObjectsAt(device, stampTaint, "taints"), "spec", "devices");
  }
}
