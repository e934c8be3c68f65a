package io.binnacle.controllers.scheduler.devices;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Computes what a request consumes of the `capacity` of a device.
final class DeviceCapacity {
  private DeviceCapacity() {}

  /// Returns the amount of each capacity that a request consumes; empty if the device cannot
  /// provide it.
  ///
  /// @param used what other requests consume
  static Optional<ResourceList> consume(Device device, ResourceList requested, ResourceList used) {
    ObjectValue capacities = device.spec().object("capacity").orElse(ObjectValue.empty());
    if (!requested.names().stream().allMatch(capacities::has)) {
      return Optional.empty();
    }
    Map<String, Quantity> consumed = new HashMap<>();
    for (String name : capacities.names()) {
      Quantity total = ResourceList.at(capacities, name).quantity("value");
      ObjectValue policy =
          device.spec().object("capacity", name, "requestPolicy").orElse(ObjectValue.empty());
      Optional<Quantity> amount =
          requested.has(name)
              ? roundUp(requested.quantity(name), policy)
              : Optional.of(quantity(policy, "default").orElse(total));
      if (amount.isEmpty() || amount.get().plus(used.quantity(name)).compareTo(total) > 0) {
        return Optional.empty();
      }
      consumed.put(name, amount.get());
    }
    return Optional.of(ResourceList.of(consumed));
  }

  /// Returns the smallest amount that satisfies a request and that the policy allows.
  private static Optional<Quantity> roundUp(Quantity requested, ObjectValue policy) {
    List<String> values = policy.texts("validValues");
    if (!values.isEmpty()) {
      return values.stream()
          .flatMap(text -> Quantity.parse(text).stream())
          .filter(value -> value.compareTo(requested) >= 0)
          .min(Comparator.naturalOrder());
    }
    ObjectValue range = policy.object("validRange").orElse(ObjectValue.empty());
    Quantity min = quantity(range, "min").orElse(Quantity.ZERO);
    Quantity amount =
        requested.compareTo(min) < 0
            ? min
            : quantity(range, "step")
                .filter(step -> !step.isZero())
                .map(step -> nextStep(requested, min.amount(), step.amount()))
                .orElse(requested);
    return amount.compareTo(quantity(range, "max").orElse(amount)) > 0
        ? Optional.empty()
        : Optional.of(amount);
  }

  private static Quantity nextStep(Quantity requested, BigDecimal min, BigDecimal step) {
    BigDecimal steps = requested.amount().subtract(min).divide(step, 0, RoundingMode.CEILING);
    return new Quantity(min.add(step.multiply(steps)), Quantity.Format.BINARY_SI);
  }

  private static Optional<Quantity> quantity(ObjectValue object, String field) {
    return object.text(field).flatMap(Quantity::parse);
  }
}
