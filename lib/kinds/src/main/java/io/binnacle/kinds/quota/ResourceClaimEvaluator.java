package io.binnacle.kinds.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Evaluates ResourceClaims: their count, and for each device class the maximum number of devices
/// that they request.
final class ResourceClaimEvaluator implements Evaluator {
  private static final String COUNT =
      ObjectCountEvaluator.countName("resourceclaims.resource.k8s.io");
  private static final String DEVICES = ".deviceclass.resource.k8s.io/devices";

  /// The maximum number of devices of one claim. A request for all devices is counted as this many.
  private static final long MAX_DEVICES = 32;

  /// Empty while `DRAExtendedResource` is disabled.
  private final Optional<ExtendedResourceUsage> extendedResources;

  ResourceClaimEvaluator(Optional<ExtendedResourceUsage> extendedResources) {
    this.extendedResources = extendedResources;
  }

  @Override
  public SortedSet<String> matchingResources(Set<String> names) {
    SortedSet<String> matching = new TreeSet<>();
    for (String name : names) {
      if (name.equals(COUNT)
          || name.endsWith(DEVICES)
          || extendedResources.filter(usage -> usage.isMeasured(name)).isPresent()) {
        matching.add(name);
      }
    }
    return matching;
  }

  @Override
  public ResourceList usage(ObjectValue claim) {
    ResourceList byClass =
        claim.objects("spec", "devices", "requests").stream()
            .map(ResourceClaimEvaluator::devices)
            .reduce(ResourceList.none(), ResourceList::plus);
    ResourceList used =
        extendedResources
            .map(usage -> usage.of(claim, byClass))
            .orElse(ResourceList.none())
            .with(COUNT, Quantity.of(1));
    for (String deviceClass : byClass.names()) {
      used = used.with(deviceClass + DEVICES, byClass.quantity(deviceClass));
    }
    return used;
  }

  /// Returns the devices of a request by the name of their class.
  private static ResourceList devices(ObjectValue request) {
    ResourceList maximum = ResourceList.none();
    for (ObjectValue alternative : request.objects("firstAvailable")) {
      maximum = maximum.max(requestedDevices(alternative));
    }
    return maximum.isEmpty()
        ? request.object("exactly").map(ResourceClaimEvaluator::requestedDevices).orElse(maximum)
        : maximum;
  }

  private static ResourceList requestedDevices(ObjectValue request) {
    String mode = request.text("allocationMode").orElse("");
    long devices =
        switch (mode) {
          case "ExactCount" -> request.integer("count").orElse(0L);
          case "All" -> MAX_DEVICES;
          default -> 0;
        };
    Optional<String> deviceClass = request.text("deviceClassName");
    return ResourceList.none().with(deviceClass.orElse(""), Quantity.of(devices));
  }
}
