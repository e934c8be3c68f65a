package io.binnacle.apis.resource;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/// The strategy for ResourceSlices: new taints of devices get the time at which they were added.
record ResourceSliceStrategy(KindTraits traits) implements Strategy {
  private static final String TIME_ADDED = "timeAdded";

  @Override
  public ObjectValue withTimeDefaults(ObjectValue slice, Instant time) {
    List<Value> devices = slice.items("spec", "devices");
    if (devices.isEmpty()) {
      return slice;
    }
    Value now = Value.of(time.toString());
    UnaryOperator<ObjectValue> stampTaint = t -> t.has(TIME_ADDED) ? t : t.with(TIME_ADDED, now);
    UnaryOperator<ObjectValue> stampDevice =
        d ->
            d.items("taints").isEmpty()
                ? d
                : d.with("taints", mapObjects(d.items("taints"), stampTaint));
    return slice.withAt(mapObjects(devices, stampDevice), "spec", "devices");
  }

  private static ListValue mapObjects(List<Value> items, UnaryOperator<ObjectValue> change) {
    return new ListValue(
        items.stream()
            .<Value>map(item -> item instanceof ObjectValue o ? change.apply(o) : item)
            .toList());
  }
}
