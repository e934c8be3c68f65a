package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.resource.v1.CapacityRequestPolicy;
import io.binnacle.views.resource.v1.CapacityRequestPolicyRange;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// Computes what a request consumes of the `capacity` of a device.
final class DeviceCapacity {
  private DeviceCapacity() {}

  /// Returns the amount of each capacity that a request consumes; empty if the device cannot
  /// provide it.
  ///
  /// @param used what other requests consume
  static Optional<ResourceList> consume(
      Device device, DeviceRequest request, ResourceList used, KubernetesVersion version) {
    ResourceList requested =
        VersionChange.DRA_QUALIFIED_CAPACITY_NAMES.isIn(version)
            ? namedAsIn(device, request.capacity())
            : request.capacity();
    var capacities = device.spec().capacity();
    if (!requested.names().stream().allMatch(capacities::containsKey)) {
      return Optional.empty();
    }
    Map<String, Quantity> consumed = new HashMap<>();
    for (var capacity : capacities.entrySet()) {
      String name = capacity.getKey();
      Quantity total = capacity.getValue().value();
      CapacityRequestPolicy policy = capacity.getValue().requestPolicy();
      Optional<Quantity> amount =
          requested.has(name)
              ? roundUp(requested.quantity(name), policy, version)
              : Optional.of(policy.defaultValue().orElse(total));
      if (amount.filter(found -> found.amount().signum() < 0).isPresent()
          && VersionChange.DRA_NEGATIVE_CAPACITY_FAILS.isIn(version)) {
        throw request.failure(
            "checking capacity for device %s: capacity \"%s\": capacity value is negative"
                .formatted(device.id(), name));
      }
      if (amount.isEmpty() || amount.get().plus(used.quantity(name)).compareTo(total) > 0) {
        return Optional.empty();
      }
      consumed.put(name, amount.get());
    }
    return Optional.of(ResourceList.of(consumed));
  }

  private static ResourceList namedAsIn(Device device, ResourceList requested) {
    Map<String, Quantity> amounts = new HashMap<>();
    requested
        .byName()
        .forEach(
            (name, amount) ->
                amounts.merge(
                    device.capacityName(name),
                    amount,
                    BinaryOperator.maxBy(Comparator.naturalOrder())));
    return ResourceList.of(amounts);
  }

  /// Returns the smallest amount that satisfies a request and that the policy allows.
  private static Optional<Quantity> roundUp(
      Quantity requested, CapacityRequestPolicy policy, KubernetesVersion version) {
    List<Quantity> values = policy.validValues();
    if (!values.isEmpty()) {
      return values.stream()
          .filter(value -> value.compareTo(requested) >= 0)
          .min(Comparator.naturalOrder());
    }
    CapacityRequestPolicyRange range = policy.validRange();
    if (range.min().isEmpty() && VersionChange.DRA_NEGATIVE_CAPACITY_FAILS.isIn(version)) {
      return Optional.of(requested);
    }
    // Earlier versions of kube-scheduler let a negative request add to the capacity.
    Quantity min = range.min().orElse(Quantity.ZERO);
    Quantity amount =
        requested.compareTo(min) < 0
            ? min
            : range
                .step()
                .filter(step -> !step.isZero())
                .map(step -> nextStep(requested, min.amount(), step, version))
                .orElse(requested);
    return amount.compareTo(range.max().orElse(amount)) > 0
        ? Optional.empty()
        : Optional.of(amount);
  }

  private static Quantity nextStep(
      Quantity requested, BigDecimal min, Quantity step, KubernetesVersion version) {
    BigDecimal size = step.amount();
    BigDecimal steps = requested.amount().subtract(min).divide(size, 0, RoundingMode.CEILING);
    return new Quantity(
        min.add(size.multiply(steps)),
        VersionChange.DRA_STEP_FORMAT_KEPT.isIn(version)
            ? step.format()
            : Quantity.Format.BINARY_SI);
  }
}
