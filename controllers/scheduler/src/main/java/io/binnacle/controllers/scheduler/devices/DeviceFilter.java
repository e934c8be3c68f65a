package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.common.node.NodeMatcher;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.framework.Diagnosis;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks whether nodes have the devices for a pod.
final class DeviceFilter implements NodeFilter {
  private static final Rejection NO_DEVICES = Rejection.unresolvable("cannot allocate all claims");
  private static final Rejection INVALID_POOLS =
      Rejection.unresolvable("invalid resource pools were encountered");
  private static final Rejection TIMED_OUT = Rejection.unresolvable(DeviceAllocator.TIMED_OUT);
  private static final Rejection LEFTOVER =
      Rejection.unresolvable("cannot schedule extended resource claim");
  private static final Rejection NOT_AVAILABLE =
      Rejection.unresolvable("resourceclaim not available on the node");

  private final PodDevices needs;
  private final DeviceInventory inventory;
  private final DeviceMatcher matcher;
  private final BindingConditions binding;
  private final Duration timeout;
  private final KubernetesFeatures features;

  /// @param timeout the time limit of the search on each node; zero for none
  DeviceFilter(
      PodDevices needs,
      DeviceInventory inventory,
      DeviceMatcher matcher,
      BindingConditions binding,
      Duration timeout,
      KubernetesFeatures features) {
    this.needs = needs;
    this.inventory = inventory;
    this.matcher = matcher;
    this.binding = binding;
    this.timeout = timeout;
    this.features = features;
  }

  DeviceMatcher matcher() {
    return matcher;
  }

  PodDevices needs() {
    return needs;
  }

  @Override
  public Optional<Rejection> check(NodeInfo info) {
    if (needs.leftover().isPresent()) {
      return Optional.of(LEFTOVER);
    }
    ParsedNode node = info.node();
    List<ResourceClaim> claims = claimsToAllocate(node);
    if (!claims.isEmpty()) {
      DeviceAllocator allocator = allocator(node);
      try {
        if (run(allocator, claims).isEmpty()) {
          return Optional.of(allocator.hasInvalidPools() ? INVALID_POOLS : NO_DEVICES);
        }
      } catch (DeviceAllocator.SearchTimeoutException _) {
        return Optional.of(TIMED_OUT);
      }
    }
    return needs.allocated().stream().allMatch(claim -> isAvailable(claim, node))
        ? Optional.empty()
        : Optional.of(NOT_AVAILABLE);
  }

  /// The inventory and the matcher cache what they have computed.
  @Override
  public boolean isThreadSafe() {
    return false;
  }

  /// Returns the new allocations on a node; empty if the node lacks devices.
  Optional<List<ClaimAllocation>> allocate(ParsedNode node) {
    try {
      return run(allocator(node), claimsToAllocate(node));
    } catch (DeviceAllocator.SearchTimeoutException _) {
      return Optional.empty();
    }
  }

  private List<ResourceClaim> claimsToAllocate(ParsedNode node) {
    List<ResourceClaim> claims = new ArrayList<>(needs.unallocated());
    needs.extendedClaimOn(node).ifPresent(extended -> claims.add(extended.claim()));
    return claims;
  }

  private DeviceAllocator allocator(ParsedNode node) {
    InstantSource clock = binding.clock();
    Instant deadline = timeout.isPositive() ? clock.instant().plus(timeout) : Instant.MAX;
    return new DeviceAllocator(node, inventory, matcher, clock, deadline, features);
  }

  private static Optional<List<ClaimAllocation>> run(
      DeviceAllocator allocator, List<ResourceClaim> claims) {
    try {
      return allocator.allocate(claims);
    } catch (SchedulingException e) {
      throw new SchedulingException(
          "running \"DynamicResources\" filter plugin: " + e.getMessage(), e);
    }
  }

  private boolean isAvailable(ResourceClaim claim, ParsedNode node) {
    NodeSelector selector = claim.status().allocation().nodeSelector();
    boolean skipsOperations =
        claim.status().allocation().devices().results().stream()
            .anyMatch(result -> !result.skipNodeOperations().isEmpty());
    return binding.failure(claim).isEmpty()
        && (!skipsOperations || Device.skipsOperations(node))
        && (!selector.isPresent() || NodeMatcher.of(selector).selects(node));
  }

  /// Returns a claim that no other pod uses and whose allocation has excluded a node.
  Optional<ResourceClaim> claimToDeallocate(Diagnosis diagnosis, Cluster cluster) {
    List<ParsedNode> excluded =
        diagnosis.rejectionsByNode().entrySet().stream()
            .filter(rejection -> rejection.getValue().equals(NOT_AVAILABLE))
            .flatMap(rejection -> cluster.node(rejection.getKey()).stream())
            .map(NodeInfo::node)
            .toList();
    return needs.allocated().stream()
        .filter(
            claim ->
                claim.status().reservedFor().stream()
                    .allMatch(consumer -> consumer.uid().equals(needs.pod().uid())))
        .filter(claim -> excluded.stream().anyMatch(node -> !isAvailable(claim, node)))
        .findFirst();
  }
}
