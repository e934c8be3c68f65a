package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Disruption;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
public final class DeviceTaintEvictionController implements Controller {
  private static final GroupVersionResource CLAIMS =
      new GroupVersionResource("resource.k8s.io", "v1", "resourceclaims");
  private static final GroupVersionResource SLICES =
      new GroupVersionResource("resource.k8s.io", "v1", "resourceslices");
  private static final PodEviction EVICTION =
      new PodEviction(
          new Disruption(
              "DeletionByDeviceTaintManager",
              "Device Taint manager: deleting due to NoExecute taint"),
          "DeviceTaintManagerEviction");

  private final Informer pods;
  private final DeviceClaims claims;
  private final DeviceTaints taints;
  private final Clock clock;

  /// The pods that will be deleted, with their uids.
  private final Map<ObjectKey, String> planned = new ConcurrentHashMap<>();

  public DeviceTaintEvictionController(PluginContext context) {
    this.pods = context.informer(Pods.RESOURCE);
    this.claims = new DeviceClaims(context.informer(CLAIMS));
    this.taints = new DeviceTaints(context.informer(SLICES));
    this.clock = context.clock();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(new Trigger(CLAIMS, DeviceClaims::usersOf)),
        new ChangeTrigger(SLICES, this::sliceChanged),
        new ChangeTrigger(Pods.RESOURCE, this::podChanged));
  }

  private Collection<ObjectKey> sliceChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return before.map(DeviceTaints::stateOf).equals(after.map(DeviceTaints::stateOf))
        ? List.of()
        : after.or(() -> before).map(DeviceTaints::poolOf).map(claims::usersOf).orElse(List.of());
  }

  /// The fields of a pod on which its eviction depends.
  private record PodState(String node, List<Value> generatedClaims) {
    static PodState of(ObjectValue pod) {
      return new PodState(Pods.node(pod), pod.items("status", "resourceClaimStatuses"));
    }
  }

  private Collection<ObjectKey> podChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (after.isEmpty()) {
      before.map(ObjectMeta::key).ifPresent(planned::remove);
    }
    return after
        .filter(pod -> !pod.items("spec", "resourceClaims").isEmpty())
        .filter(pod -> !before.map(PodState::of).equals(Optional.of(PodState.of(pod))))
        .map(ObjectMeta::key)
        .stream()
        .toList();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> pod = pods.get(key).filter(found -> !ObjectMeta.isBeingDeleted(found));
    if (pod.isEmpty()) {
      planned.remove(key);
      return new Result.Done();
    }
    Optional<Instant> due =
        Pods.node(pod.get()).isEmpty()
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
      planned.put(key, ObjectMeta.uid(pod.get()));
      return new Result.Again(Duration.between(now, due.get()));
    }
    EVICTION.evict(pod.get(), "Marking for deletion", client, now);
    planned.remove(key);
    return new Result.Done();
  }
}
