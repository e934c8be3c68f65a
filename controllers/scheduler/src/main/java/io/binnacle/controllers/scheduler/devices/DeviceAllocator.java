package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Searches the devices of one node for the claims of one pod, by backtracking. It returns the
/// first solution in the order of requests, alternatives and devices, as kube-scheduler does.
/// Single-use.
final class DeviceAllocator {
  private static final int MAX_DEVICES_PER_CLAIM = 32;

  static final String TIMED_OUT = "timed out trying to allocate devices";

  private final ParsedNode node;
  private final List<ResourcePool> pools;
  private final List<Device> devices;
  private final DeviceMatcher matcher;
  private final InstantSource clock;
  private final Instant deadline;
  private final KubernetesVersion version;
  private final boolean hasConsumableCapacity;
  private final PartialAllocation chosen;

  /// The alternatives for each request of all claims.
  private final List<List<Demand>> demands = new ArrayList<>();

  /// A request with the number of devices that it needs on this node.
  ///
  /// @param all the devices of a request that wants all of them
  private record Demand(DeviceRequest request, long count, List<Device> all) {}

  /// Ends a search whose timeout only excludes the node.
  static final class SearchTimeoutException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /// @param deadline when the search fails, since its time can grow exponentially
  DeviceAllocator(
      ParsedNode node,
      DeviceInventory inventory,
      DeviceMatcher matcher,
      InstantSource clock,
      Instant deadline,
      KubernetesFeatures features) {
    this.version = features.version();
    this.hasConsumableCapacity = FeatureGate.DRA_CONSUMABLE_CAPACITY.isEnabledIn(features);
    this.node = node;
    this.pools = inventory.poolsOn(node);
    this.devices =
        pools.stream()
            .filter(pool -> isUsable(pool, features.version()))
            .flatMap(pool -> pool.devices().stream())
            .toList();
    this.matcher = matcher;
    this.clock = clock;
    this.deadline = deadline;
    this.chosen = new PartialAllocation(inventory, version);
  }

  private static boolean isUsable(ResourcePool pool, KubernetesVersion version) {
    return switch (pool.state()) {
      case USABLE -> true;
      case INCOMPLETE -> !VersionChange.DRA_COMPLETE_POOLS_ONLY.isIn(version);
      case INVALID -> false;
    };
  }

  /// Returns an allocation for each claim; empty if the node cannot satisfy all of them.
  ///
  /// @throws SchedulingException if a claim is faulty, or the time is over
  Optional<List<ClaimAllocation>> allocate(List<ResourceClaim> claims) {
    for (int i = 0; i < claims.size(); i++) {
      addDemands(claims.get(i), i);
    }
    if (!satisfy(0)) {
      return Optional.empty();
    }
    return Optional.of(
        IntStream.range(0, claims.size())
            .mapToObj(i -> new ClaimAllocation(claims.get(i), chosen.of(i)))
            .toList());
  }

  boolean hasInvalidPools() {
    return pools.stream().anyMatch(pool -> pool.state() == ResourcePool.State.INVALID);
  }

  private void addDemands(ResourceClaim claim, int claimIndex) {
    long least = 0;
    for (List<DeviceRequest> requests : DeviceRequest.allOf(claim, claimIndex)) {
      List<Demand> alternatives = requests.stream().map(this::demandOf).toList();
      demands.add(alternatives);
      long more = alternatives.stream().mapToLong(Demand::count).min().orElse(0);
      if (VersionChange.DRA_DEVICE_LIMIT_BY_REQUEST.isIn(version)
          && more > MAX_DEVICES_PER_CLAIM - least) {
        throw new SchedulingException(
            "claim %s, request %s: adding %d devices exceeds the claim limit of %d, with %d already accounted for"
                .formatted(
                    claim.key(), requests.getFirst().parent(), more, MAX_DEVICES_PER_CLAIM, least));
      }
      least += more;
    }
    if (least > MAX_DEVICES_PER_CLAIM) {
      throw new SchedulingException(
          "claim %s: number of requested devices %d exceeds the claim limit of %d"
              .formatted(claim.key(), least, MAX_DEVICES_PER_CLAIM));
    }
  }

  private Demand demandOf(DeviceRequest request) {
    if (!hasConsumableCapacity && request.spec().capacity().isPresent()) {
      throw request.failure(
          "has capacity requests, but the DRAConsumableCapacity feature is disabled");
    }
    if (!request.wantsAll()) {
      return new Demand(request, request.count(), List.of());
    }
    for (ResourcePool pool : pools) {
      if (pool.state() != ResourcePool.State.USABLE) {
        throw request.failure(
            "asks for all devices, but resource pool %s is currently %s"
                .formatted(
                    pool.id(),
                    pool.state() == ResourcePool.State.INVALID ? "invalid" : "being updated"));
      }
    }
    List<Device> all =
        devices.stream()
            .filter(device -> matcher.matches(request, device))
            .filter(device -> isAmongAll(request, device))
            .toList();
    return new Demand(request, all.size(), all);
  }

  /// Whether a request for all devices must get a device that it selects.
  private boolean isAmongAll(DeviceRequest request, Device device) {
    return VersionChange.DRA_ALL_INCLUDES_EXHAUSTED.isIn(version)
        ? DeviceCapacity.consume(device, request, ResourceList.none(), version).isPresent()
        : chosen.withCapacity(request, device).isPresent();
  }

  /// Chooses devices for the request at an index and for all later ones. Like the methods that it
  /// calls, it leaves [#chosen] unchanged if it fails.
  private boolean satisfy(int index) {
    if (index == demands.size()) {
      return true;
    }
    for (Demand demand : demands.get(index)) {
      long room = (long) MAX_DEVICES_PER_CLAIM - chosen.of(demand.request().claimIndex()).size();
      if (demand.count() > 0
          && demand.count() <= room
          && (demand.request().wantsAll()
              ? takeAll(demand, index)
              : take(demand.request(), demand.count(), 0, index))) {
        return true;
      }
    }
    return false;
  }

  private boolean takeAll(Demand demand, int index) {
    DeviceRequest request = demand.request();
    int before = chosen.size();
    for (Device device : demand.all()) {
      Optional<ChosenDevice> choice = available(request, device);
      if (choice.isEmpty()) {
        chosen.truncate(before);
        return false;
      }
      if (!chosen.satisfiesConstraints(request, device)) {
        throw request.failure(
            "cannot add device %s because a claim constraint would not be satisfied"
                .formatted(device.id()));
      }
      chosen.add(choice.get());
    }
    if (satisfy(index + 1)) {
      return true;
    }
    chosen.truncate(before);
    return false;
  }

  /// Chooses more devices for a request. They are taken in ascending order, so that no set of
  /// devices is tried twice.
  ///
  /// @param from the position of the first device that may be chosen
  private boolean take(DeviceRequest request, long missing, int from, int index) {
    if (missing == 0) {
      return satisfy(index + 1);
    }
    int before = chosen.size();
    for (int i = from; i < devices.size(); i++) {
      Optional<ChosenDevice> choice = candidate(request, devices.get(i));
      if (choice.isPresent()) {
        chosen.add(choice.get());
        if (take(request, missing - 1, i + 1, index)) {
          return true;
        }
        chosen.truncate(before);
        // Otherwise a request for one device too many would try every subset of the devices.
        if (!hasCandidates(request, missing, i + 1)) {
          break;
        }
      }
    }
    failIfAPoolIsInvalid();
    return false;
  }

  /// kube-scheduler 1.34 fails when it gets to an invalid pool, in a random order. Here, that is
  /// when the valid ones have nothing more to offer.
  private void failIfAPoolIsInvalid() {
    if (VersionChange.DRA_INVALID_POOLS_SKIPPED.isIn(version)) {
      return;
    }
    for (ResourcePool pool : pools) {
      Optional<String> duplicate =
          pool.state() == ResourcePool.State.INVALID ? pool.duplicateDevice() : Optional.empty();
      if (duplicate.isPresent()) {
        throw new SchedulingException(
            "pool %s is invalid: duplicate device name %s"
                .formatted(pool.id().name(), duplicate.get()));
      }
    }
  }

  private boolean hasCandidates(DeviceRequest request, long count, int from) {
    return devices.subList(from, devices.size()).stream()
            .filter(device -> candidate(request, device).isPresent())
            .limit(count)
            .count()
        == count;
  }

  private Optional<ChosenDevice> candidate(DeviceRequest request, Device device) {
    return available(request, device).filter(_ -> chosen.satisfiesConstraints(request, device));
  }

  private Optional<ChosenDevice> available(DeviceRequest request, Device device) {
    if (clock.instant().isAfter(deadline)) {
      if (VersionChange.DRA_TIMEOUT_IS_ERROR.isIn(version)) {
        throw new SchedulingException("node %s: %s".formatted(node.name(), TIMED_OUT));
      }
      throw new SearchTimeoutException();
    }
    // Selectors can fail, so devices that are in use are not shown to them.
    boolean isSuitable =
        chosen.isFree(request, device)
            && matcher.matches(request, device)
            && request.tolerates(device)
            && (device.skippedOperations().isEmpty() || Device.skipsOperations(node))
            && chosen.hasCountersFor(device);
    return isSuitable ? chosen.withCapacity(request, device) : Optional.empty();
  }
}
