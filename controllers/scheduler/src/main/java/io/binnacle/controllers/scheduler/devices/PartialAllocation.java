package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The devices that a search has chosen so far, and the rules for adding another. Not thread-safe.
final class PartialAllocation {
  private final DeviceInventory inventory;
  private final KubernetesVersion version;
  private final List<ChosenDevice> choices = new ArrayList<>();

  PartialAllocation(DeviceInventory inventory, KubernetesVersion version) {
    this.inventory = inventory;
    this.version = version;
  }

  void add(ChosenDevice choice) {
    choices.add(choice);
  }

  int size() {
    return choices.size();
  }

  /// Removes all but the first `size` choices.
  void truncate(int size) {
    choices.subList(size, choices.size()).clear();
  }

  List<ChosenDevice> of(int claimIndex) {
    return choices.stream().filter(choice -> choice.request().claimIndex() == claimIndex).toList();
  }

  /// Whether a device is not in use. Admin access and the use by other claims ignore each other.
  boolean isFree(DeviceRequest request, Device device) {
    if (request.hasAdminAccess()) {
      return device.isShareable()
          || choicesOf(device)
              .noneMatch(other -> other.request().claimIndex() == request.claimIndex());
    }
    return !inventory.usage(device.pool()).isTaken(device)
        && (device.isShareable() || choicesOf(device).noneMatch(other -> blocks(other, request)));
  }

  private static boolean blocks(ChosenDevice choice, DeviceRequest request) {
    return !choice.request().hasAdminAccess()
        || choice.request().claimIndex() == request.claimIndex();
  }

  private Stream<ChosenDevice> choicesOf(Device device) {
    return choices.stream().filter(choice -> choice.device().isSame(device));
  }

  /// Returns the choice of a device; empty if too little of its capacity is left.
  Optional<ChosenDevice> withCapacity(DeviceRequest request, Device device) {
    if (request.hasAdminAccess()
        && VersionChange.DRA_ADMIN_ACCESS_NEEDS_NO_CAPACITY.isIn(version)) {
      return DeviceCapacity.consume(device, request, ResourceList.none(), version)
          .map(_ -> new ChosenDevice(request, device, ResourceList.none()));
    }
    ResourceList used =
        device.isShareable()
            ? choicesOf(device)
                .map(ChosenDevice::consumed)
                .reduce(inventory.usage(device.pool()).consumedCapacity(device), ResourceList::plus)
            : ResourceList.none();
    return DeviceCapacity.consume(device, request, used, version)
        .map(consumed -> new ChosenDevice(request, device, consumed));
  }

  /// Whether the counters of its pool suffice for a device. A shared device consumes them once.
  boolean hasCountersFor(Device device) {
    if (device.counters().isEmpty()) {
      return true;
    }
    PoolUsage usage = inventory.usage(device.pool());
    if (device.isShareable()
        && (usage.isShared(device) || choicesOf(device).findAny().isPresent())) {
      return true;
    }
    Map<String, Device> consumers = new HashMap<>();
    for (ChosenDevice choice : choices) {
      if (choice.device().pool().equals(device.pool()) && !usage.isShared(choice.device())) {
        consumers.put(choice.device().name(), choice.device());
      }
    }
    for (Map.Entry<String, ResourceList> set : device.counters().entrySet()) {
      ResourceList needed =
          consumers.values().stream()
              .map(other -> other.counters().getOrDefault(set.getKey(), ResourceList.none()))
              .reduce(set.getValue(), ResourceList::plus);
      ResourceList free = usage.freeCounters().getOrDefault(set.getKey(), ResourceList.none());
      if (!needed.namesExceeding(free).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  boolean satisfiesConstraints(DeviceRequest request, Device device) {
    return request.constraints().stream()
        .allMatch(constraint -> constraint.allows(device, of(request.claimIndex()), version));
  }
}
