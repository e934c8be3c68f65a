package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.resource.v1.AllocationResult;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The allocations that are decided but not yet known to be written, by the uid of the claim, or of
/// the pod if the claim is not created yet. Not thread-safe.
///
/// The pods of a PodGroup get their nodes before anything is written, so they share an allocation.
/// Each of them writes it unless another was faster, and it is pending until all have released it.
final class PendingAllocations {
  /// @param pods the uids of the pods that use the allocation
  private record Entry(AllocationResult allocation, Optional<ObjectKey> group, Set<String> pods) {}

  private final Map<String, Entry> entries = new HashMap<>();

  boolean contains(String uid) {
    return entries.containsKey(uid);
  }

  List<AllocationResult> all() {
    return entries.values().stream().map(Entry::allocation).toList();
  }

  /// Returns the allocation that a pod of a group has made for a claim that has none yet.
  ///
  /// @param group empty for a pod without one, which shares nothing
  Optional<AllocationResult> sharedIn(Optional<ObjectKey> group, ResourceClaim claim) {
    return Optional.ofNullable(entries.get(claim.uid()))
        .filter(entry -> group.isPresent() && entry.group().equals(group))
        .filter(_ -> !ResourceClaims.isAllocated(claim))
        .map(Entry::allocation);
  }

  /// Adds the allocations that a pod makes or shares.
  ///
  /// @return what releases them
  Runnable add(Map<String, AllocationResult> allocations, String pod, Optional<ObjectKey> group) {
    allocations.forEach(
        (uid, allocation) ->
            entries
                .computeIfAbsent(uid, _ -> new Entry(allocation, group, new HashSet<>()))
                .pods()
                .add(pod));
    return () -> allocations.keySet().forEach(uid -> release(uid, pod));
  }

  private void release(String uid, String pod) {
    Entry entry = entries.get(uid);
    if (entry != null && entry.pods().remove(pod) && entry.pods().isEmpty()) {
      entries.remove(uid);
    }
  }
}
