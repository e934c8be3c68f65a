package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.common.pod.Disruption;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodResourceClaimStatus;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Deletes the pods that use a device with a `NoExecute` taint that their claim does not tolerate,
/// or tolerates only for a time.
public final class DeviceTaintEvictionController implements TypedController {

  private static final PodEviction EVICTION =
      new PodEviction(
          new Disruption(
              "DeletionByDeviceTaintManager",
              "Device Taint manager: deleting due to NoExecute taint"),
          "DeviceTaintManagerEviction");

  private final TypedInformer<Pod> pods;
  private final DeviceClaims claims;
  private final DeviceTaints taints;
  private final Clock clock;

  /// The pods that will be deleted, with their uids.
  private final Map<ObjectKey, String> planned = new ConcurrentHashMap<>();

  public DeviceTaintEvictionController(PluginContext context) {
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.claims = new DeviceClaims(TypedInformer.of(context, ResourceClaim.TYPE));
    this.taints = new DeviceTaints(TypedInformer.of(context, ResourceSlice.TYPE));
    this.clock = context.clock();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        Triggers.of(ResourceClaim.TYPE, DeviceClaims::usersOf),
        Triggers.onChange(ResourceSlice.TYPE, this::sliceChanged),
        Triggers.onChange(Pod.TYPE, this::podChanged));
  }

  private Collection<ObjectKey> sliceChanged(
      Optional<ResourceSlice> before, Optional<ResourceSlice> after) {
    return before.map(DeviceTaints::stateOf).equals(after.map(DeviceTaints::stateOf))
        ? List.of()
        : after.or(() -> before).map(DeviceTaints::poolOf).map(claims::usersOf).orElse(List.of());
  }

  /// The fields of a pod on which its eviction depends.
  private record PodState(String node, List<PodResourceClaimStatus> generatedClaims) {
    static PodState of(Pod pod) {
      return new PodState(pod.spec().nodeName(), pod.status().resourceClaimStatuses());
    }
  }

  private Collection<ObjectKey> podChanged(Optional<Pod> before, Optional<Pod> after) {
    if (after.isEmpty()) {
      before.map(Pod::key).ifPresent(planned::remove);
    }
    return after
        .filter(pod -> !pod.spec().resourceClaims().isEmpty())
        .filter(pod -> !before.map(PodState::of).equals(Optional.of(PodState.of(pod))))
        .map(Pod::key)
        .stream()
        .toList();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Pod> pod = pods.get(key).filter(found -> !found.isBeingDeleted());
    if (pod.isEmpty()) {
      planned.remove(key);
      return new Result.Done();
    }
    Optional<Instant> due =
        pod.get().spec().nodeName().isEmpty()
            ? Optional.empty()
            : claims.claimsOf(pod.get()).stream()
                .flatMap(claim -> taints.evictionOf(claim).stream())
                .min(Instant::compareTo);
    if (due.isEmpty()) {
      String uid = planned.remove(key);
      if (uid != null) {
        EVICTION.record(key, uid, "Cancelling deletion", client);
      }
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (due.get().isAfter(now)) {
      planned.put(key, pod.get().uid());
      return new Result.Again(Duration.between(now, due.get()));
    }
    EVICTION.evict(pod.get(), "Marking for deletion", client, now);
    planned.remove(key);
    return new Result.Done();
  }
}
